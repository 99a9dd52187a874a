package io.faultline.scenario.format;

import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// An index from setting paths, as in [Bindings], to their YAML nodes and source positions in a
/// scenario file, so that messages can point at a setting. Defaulted settings have no entry.
public final class SettingLocations {
    private final Map<String, Yaml> byPath = new HashMap<>(); // has no order

    /// Indexes all nodes of a tree.
    public static SettingLocations of(Mapping root) {
        var places = new SettingLocations();
        places.add("", root);
        return places;
    }

    private void add(String path, Yaml node) {
        byPath.put(path, node);
        switch (node) {
            case Mapping(_, var entries) ->
                    entries.forEach(entry ->
                            add(
                                    path.isEmpty() ? entry.name() : path + "." + entry.name(),
                                    entry.value()));
            case Sequence(_, var items) -> {
                for (int i = 0; i < items.size(); i++) {
                    add(path + "[" + i + "]", items.get(i));
                }
            }
            case Scalar _ -> {}
        }
    }

    /// Where a setting is written; nothing if it is left to its default.
    public Optional<Place> of(String path) {
        return Optional.ofNullable(byPath.get(path)).map(Yaml::place);
    }

    /// A setting as it is written.
    public Optional<Yaml> node(String path) {
        return Optional.ofNullable(byPath.get(path));
    }

    /// A setting's value, on one line.
    public Optional<String> value(String path) {
        return Optional.ofNullable(byPath.get(path))
                .map(node -> node instanceof Scalar scalar ? scalar.text() : YamlWriter.flow(node));
    }

    /// All string scalars, in no particular order.
    public Stream<String> texts() {
        return byPath.values().stream()
                .filter(Scalar.class::isInstance)
                .map(Scalar.class::cast)
                .filter(scalar -> scalar.type() == Yaml.Type.TEXT)
                .map(Scalar::text);
    }

    /// The preset that some of the settings come from, if there is one.
    public Optional<String> preset() {
        return byPath.values().stream().flatMap(node -> node.place().preset().stream()).findAny();
    }

    /// The position of a setting, or else of its nearest ancestor that the file has.
    public Place nearestPosition(String path) {
        int end = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
        return of(path).orElseGet(() -> nearestPosition(path.substring(0, Math.max(0, end))));
    }
}
