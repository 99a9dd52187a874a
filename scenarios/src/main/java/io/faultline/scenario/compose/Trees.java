package io.faultline.scenario.compose;

import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Small operations on YAML trees. A null value counts as absent.
final class Trees {

    private Trees() {}

    static Scalar textScalar(Place place, String text) {
        return new Scalar(place, text, Yaml.Type.TEXT);
    }

    static Mapping emptyMapping(Place place) {
        return new Mapping(place, List.of());
    }

    static boolean isNull(Yaml node) {
        return node instanceof Scalar scalar && scalar.type() == Yaml.Type.NULL;
    }

    static Optional<Yaml> find(Yaml node, String... path) {
        var found = Optional.of(node);
        for (var key : path) {
            found =
                    found.flatMap(
                            it -> it instanceof Mapping all ? all.get(key) : Optional.empty());
        }
        return found.filter(it -> !isNull(it));
    }

    /// The entries of the mapping at a path; none if something else is there.
    static List<Entry> entries(Yaml node, String... path) {
        return find(node, path).orElse(null) instanceof Mapping all ? all.entries() : List.of();
    }

    /// The items of a list, or else the value itself.
    static List<Yaml> items(Yaml node) {
        if (node instanceof Sequence list) {
            return list.items();
        }
        return isNull(node) ? List.of() : List.of(node);
    }

    /// Replaces the entry with the same key, or adds it at the end.
    static Mapping put(Mapping mapping, Entry entry) {
        var all = new ArrayList<>(mapping.entries());
        mapping.entry(entry.name())
                .ifPresentOrElse(old -> all.set(all.indexOf(old), entry), () -> all.add(entry));
        return new Mapping(mapping.place(), List.copyOf(all));
    }

    static Mapping updateValue(Mapping mapping, String key, UnaryOperator<Yaml> change) {
        return find(mapping, key).map(it -> mapping.with(key, change.apply(it))).orElse(mapping);
    }

    /// Changes each value of a mapping; anything else stays as it is.
    static Yaml mapValues(Yaml node, Function<Entry, Yaml> change) {
        return node instanceof Mapping(var place, var entries)
                ? new Mapping(
                        place,
                        entries.stream().map(it -> new Entry(it.key(), change.apply(it))).toList())
                : node;
    }

    static Mapping remove(Mapping mapping, List<String> path) {
        if (path.size() == 1) {
            return mapping.with(path.getFirst(), null);
        }
        return updateValue(
                mapping,
                path.getFirst(),
                it ->
                        it instanceof Mapping inner
                                ? remove(inner, path.subList(1, path.size()))
                                : it);
    }

    /// The positions of a value and of all its parts.
    static Stream<Place> sourcePositions(Yaml node) {
        var parts =
                node instanceof Sequence list
                        ? list.items().stream()
                        : entries(node).stream().map(Entry::value);
        return Stream.concat(Stream.of(node.place()), parts.flatMap(Trees::sourcePositions));
    }

    /// Changes each scalar of a tree, but not its keys.
    static Yaml mapScalars(Yaml node, UnaryOperator<Scalar> change) {
        return switch (node) {
            case Scalar scalar -> change.apply(scalar);
            case Sequence(var place, var items) ->
                    new Sequence(place, items.stream().map(it -> mapScalars(it, change)).toList());
            case Mapping _ -> mapValues(node, it -> mapScalars(it.value(), change));
        };
    }
}
