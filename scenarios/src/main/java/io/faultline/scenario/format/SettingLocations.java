package io.faultline.scenario.format;

import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// An index from setting paths, as in [Bindings], to their YAML nodes and source positions in a
/// scenario file, so that messages can point at a setting. Defaulted settings have no entry.
public final class SettingLocations {
    private final Map<String, Yaml> nodesByPath = new HashMap<>(); // has no order

    /// Indexes all nodes of a tree.
    public static SettingLocations of(Mapping root) {
        var places = new SettingLocations();
        root.walk("", places.nodesByPath::put);
        return places;
    }

    /// Where a setting is written; nothing if it is left to its default.
    public Optional<Place> of(String path) {
        return Optional.ofNullable(nodesByPath.get(path)).map(Yaml::place);
    }

    /// A setting as it is written.
    public Optional<Yaml> nodeAt(String path) {
        return Optional.ofNullable(nodesByPath.get(path));
    }

    /// A setting's value, on one line.
    public Optional<String> value(String path) {
        return Optional.ofNullable(nodesByPath.get(path))
                .map(node -> node instanceof Scalar scalar ? scalar.text() : YamlWriter.flow(node));
    }

    /// All string scalars, in no particular order.
    public Stream<String> allStringScalars() {
        return nodesByPath.values().stream()
                .filter(Scalar.class::isInstance)
                .map(Scalar.class::cast)
                .filter(scalar -> scalar.type() == Yaml.Type.TEXT)
                .map(Scalar::text);
    }

    /// The preset that some of the settings come from, if there is one.
    public Optional<String> presetName() {
        return nodesByPath.values().stream()
                .flatMap(node -> node.place().preset().stream())
                .findAny();
    }

    /// The position of a setting, or else of its nearest ancestor that the file has.
    public Place nearestPosition(String path) {
        int end = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
        return of(path).orElseGet(() -> nearestPosition(path.substring(0, Math.max(0, end))));
    }
}
