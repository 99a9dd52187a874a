package io.faultline.scenario.format;

import io.faultline.model.Setting;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Maps the old keys of renamed scenario settings to the current ones, so that existing files and
/// setting paths keep working; see [Setting#formerly].
///
/// Paths are followed through nested records, but not into lists, maps or sealed families.
///
/// @param rootType the record at which paths begin
public record FormerKeys(Class<? extends Record> rootType) {

    /// The path with the setting's current key. Any other path is returned unchanged.
    public String currentPath(String path) {
        return equivalentPaths(path).getFirst();
    }

    /// All paths that mean the same setting, the current one first.
    public List<String> equivalentPaths(String path) {
        var parent = path.substring(0, path.lastIndexOf('.') + 1);
        return findComponent(rootType, path)
                .filter(it -> !it.formerly().isEmpty())
                .map(it -> List.of(parent + it.name(), parent + it.formerly()))
                .orElse(List.of(path));
    }

    private static Optional<Component> findComponent(Class<?> type, String path) {
        if (!type.isRecord()) {
            return Optional.empty();
        }
        var keys = path.split("\\.", 2);
        var first = Component.of(type).stream().filter(it -> it.hasKey(keys[0])).findFirst();
        return keys.length == 1
                ? first
                : first.flatMap(it -> findComponent(it.presentType(), keys[1]));
    }

    /// Replaces the former keys of a mapping with the current ones, keeping their positions.
    /// Reports a setting that is given under both keys.
    static Mapping renameFormerKeys(
            Mapping mapping, List<Component> components, Problems problems) {
        var renamed = mapping;
        for (var component : components) {
            if (!component.formerly().isEmpty()) {
                renamed = renameFormerKeys(renamed, component, problems);
            }
        }
        return renamed;
    }

    private static Mapping renameFormerKeys(
            Mapping mapping, Component component, Problems problems) {
        var entries = new ArrayList<Entry>();
        for (var entry : mapping.entries()) {
            if (!entry.name().equals(component.formerly())) {
                entries.add(entry);
            } else if (mapping.get(component.name()).isEmpty()) {
                var key = new Scalar(entry.key().place(), component.name(), Yaml.Type.TEXT);
                entries.add(new Entry(key, entry.value()));
            } else {
                problems.add(
                        entry.key().place(),
                        "'%1$s' is the former name of '%2$s', and both are set; remove '%1$s'"
                                .formatted(component.formerly(), component.name()));
            }
        }
        return new Mapping(mapping.place(), entries);
    }
}
