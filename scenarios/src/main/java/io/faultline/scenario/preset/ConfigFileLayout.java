package io.faultline.scenario.preset;

import io.faultline.model.Setting;
import io.faultline.scenario.preset.config.ConfigEntry;
import io.faultline.scenario.preset.config.ConfigFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Describes the configuration files of a real system, such as ZooKeeper's `zoo.cfg`: their format,
/// and the keys and environment variables that set each parameter of the system's preset. Loaded
/// from `settings-files.yaml`.
public record ConfigFileLayout(
        @Setting("the format of the system's main configuration file") ConfigFormat format,
        @Setting("key prefixes that identify a configuration file of this system")
                List<String> typical,
        @Setting("prefixes that turn the name of a parameter into an environment variable")
                List<String> variables,
        @Setting("the full key paths of each parameter, in order of precedence; default: *.NAME")
                Map<String, List<String>> keys) {

    /// Loads the layout for a preset. Called only when a scenario names a configuration file.
    static ConfigFileLayout of(String preset) {
        return Presets.bind(
                ConfigFileLayout.class,
                Presets.readResource("/settings-files.yaml").get(preset).orElseThrow(),
                preset);
    }

    /// Whether the entries look like a configuration file of this system.
    boolean recognises(List<ConfigEntry> entries) {
        return entries.stream()
                .map(ConfigEntry::key)
                .anyMatch(key ->
                        typical.stream()
                                        .anyMatch(start ->
                                                key.regionMatches(
                                                        true, 0, start, 0, start.length()))
                                || variables.stream()
                                        .anyMatch(prefix -> ("." + key).contains("." + prefix)));
    }

    /// The key paths of a parameter, in order of precedence.
    List<KeyPath> keyPathsOf(String parameter) {
        return Stream.concat(
                        keys.getOrDefault(parameter, List.of("*." + parameter)).stream(),
                        variables.stream().map(prefix -> "*." + prefix + parameter))
                .map(KeyPath::of)
                .toList();
    }

    /// Further key paths that are accepted in a file without the system's typical keys: the
    /// parameter's paths nested under other keys, suffixes of those paths, and its names in
    /// scenarios.
    List<KeyPath> fallbackPaths(String name, Parameter parameter) {
        var names = new ArrayList<String>();
        for (var key : keys.getOrDefault(name, List.of())) {
            if (key.contains(".")) {
                names.add("*." + key);
            }
            for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
                names.add(key.substring(dot + 1));
            }
        }
        names.add(name);
        names.addAll(parameter.or());
        return names.stream().map(KeyPath::of).toList();
    }
}
