package io.faultline.scenario.format;

import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.Map;

/// Renames the keys that stored scenarios have for two settings of programs, when they are loaded.
public final class FormerKeys {

    /// By the former path.
    public static final Map<String, String> CURRENT_PATHS =
            Map.of(
                    "programs.interruptEvery", "programs.preemptEvery",
                    "programs.stepsTake", "programs.stepTime");

    private static final String SECTION = "programs";

    private FormerKeys() {}

    public static String currentPath(String path) {
        return CURRENT_PATHS.getOrDefault(path, path);
    }

    /// A key stays if the current one is there too, so that the parser reports it.
    public static Mapping rename(Mapping scenario) {
        return scenario.updateMapping(
                SECTION,
                all ->
                        new Mapping(
                                all.place(),
                                all.entries().stream().map(it -> rename(it, all)).toList()));
    }

    private static Entry rename(Entry entry, Mapping section) {
        var key = currentPath(SECTION + "." + entry.name()).substring(SECTION.length() + 1);
        return section.get(key).isPresent()
                ? entry
                : new Entry(new Scalar(entry.key().place(), key), entry.value());
    }
}
