package io.faultline.scenario.campaign;

import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;
import io.faultline.scenario.format.YamlReader;
import io.faultline.scenario.format.YamlWriter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A scenario file as a tree in which anything can be changed, whatever it means.
///
/// @param root the top level
public record Draft(Mapping root) {

    private static final Place NOWHERE = Place.whole("");

    /// A place in the tree: keys, and positions in lists.
    public record Path(List<Object> steps) {

        public Path {
            steps = List.copyOf(steps);
        }

        public static Path of(Object... steps) {
            return new Path(List.of(steps));
        }

        /// Reads a path as [#toString] writes it: `faults[2].crash`.
        public static Path parse(String text) {
            return new Path(
                    Arrays.stream(text.replace("[", ".[").split("\\."))
                            .filter(step -> !step.isEmpty())
                            .<Object>map(step ->
                                    step.matches("\\[\\d{1,9}]")
                                            ? Integer.valueOf(step.substring(1, step.length() - 1))
                                            : step)
                            .toList());
        }

        public Path then(Object step) {
            var longer = new ArrayList<>(steps);
            longer.add(step);
            return new Path(longer);
        }

        public boolean isBelow(String key) {
            return !steps.isEmpty() && steps.getFirst().equals(key);
        }

        @Override
        public String toString() {
            return steps.stream()
                    .map(step -> step instanceof Integer ? "[" + step + "]" : "." + step)
                    .collect(Collectors.joining())
                    .replaceFirst("^\\.", "");
        }
    }

    /// Reads a file that is known to be right.
    public static Draft of(String text) {
        return new Draft((Mapping) YamlReader.read("", text, new Problems()).orElseThrow());
    }

    public String yaml() {
        return YamlWriter.write(root);
    }

    /// What is at a place.
    public Optional<Yaml> at(Path path) {
        Optional<Yaml> at = Optional.of(root);
        for (var step : path.steps()) {
            at = at.flatMap(node -> child(node, step));
        }
        return at;
    }

    private static Optional<Yaml> child(Yaml node, Object step) {
        return switch (node) {
            case Mapping mapping when step instanceof String key -> mapping.get(key);
            case Sequence(_, var items) when step instanceof Integer i && i < items.size() ->
                    Optional.of(items.get(i));
            default -> Optional.empty();
        };
    }

    /// The text at a place, if it is a scalar.
    public Optional<String> text(Path path) {
        return at(path).flatMap(Yaml::textAt);
    }

    /// How many entries the list at a place has; 0 if there is none.
    public int size(Path path) {
        return at(path).filter(Sequence.class::isInstance)
                .map(list -> ((Sequence) list).items().size())
                .orElse(0);
    }

    /// Every place that has something, those that contain others before them.
    public List<Path> paths() {
        var paths = new ArrayList<Path>();
        collect(root, Path.of(), paths);
        return paths;
    }

    private static void collect(Yaml node, Path path, List<Path> paths) {
        switch (node) {
            case Scalar _ -> {}
            case Mapping mapping ->
                    mapping.entries()
                            .forEach(entry -> {
                                var below = path.then(entry.name());
                                paths.add(below);
                                collect(entry.value(), below, paths);
                            });
            case Sequence(_, var items) -> {
                for (int i = 0; i < items.size(); i++) {
                    paths.add(path.then(i));
                    collect(items.get(i), path.then(i), paths);
                }
            }
        }
    }

    /// The same with another text at a place where there is a scalar.
    public Draft with(Path path, String text) {
        return changed(path, old -> new Scalar(NOWHERE, text, ((Scalar) old).type()));
    }

    /// The same with a list of texts at a place where there is something else.
    public Draft withList(Path path, List<String> texts) {
        var items = texts.stream().<Yaml>map(text -> new Scalar(NOWHERE, text)).toList();
        return changed(path, _ -> new Sequence(NOWHERE, items));
    }

    /// The same with an entry first in a mapping, in place of some others.
    public Draft withEntry(Path path, String key, String text, Set<String> instead) {
        return changed(
                path,
                node -> {
                    var rest = ((Mapping) node).filter(e -> !instead.contains(e.name()));
                    var entries = new ArrayList<>(rest.entries());
                    entries.addFirst(
                            new Entry(new Scalar(NOWHERE, key), new Scalar(NOWHERE, text)));
                    return new Mapping(node.place(), entries);
                });
    }

    /// The same without what is at a place.
    public Draft without(Path path) {
        var last = path.steps().getLast();
        var parent = new Path(path.steps().subList(0, path.steps().size() - 1));
        if (last instanceof Integer index) {
            return without(parent, index, index + 1);
        }
        return changed(parent, node -> ((Mapping) node).with((String) last, null));
    }

    /// The same without some entries of a list.
    public Draft without(Path path, int from, int to) {
        return changed(
                path,
                node -> {
                    var list = (Sequence) node;
                    return new Sequence(
                            list.place(),
                            IntStream.range(0, list.items().size())
                                    .filter(i -> i < from || i >= to)
                                    .mapToObj(list.items()::get)
                                    .toList());
                });
    }

    /// The same with every scalar's text changed. Of several in a list that become the same one,
    /// the first stays.
    public Draft renamed(UnaryOperator<String> change) {
        return new Draft((Mapping) renamed(root, change));
    }

    private static Yaml renamed(Yaml node, UnaryOperator<String> change) {
        return switch (node) {
            case Scalar scalar -> scalar.withText(change.apply(scalar.text()));
            case Sequence(var place, var items) -> new Sequence(place, renamed(items, change));
            case Mapping mapping -> mapping.mapValues(e -> renamed(e.value(), change));
        };
    }

    private static List<Yaml> renamed(List<Yaml> items, UnaryOperator<String> change) {
        var before = new HashMap<String, String>();
        var renamed = new ArrayList<Yaml>();
        for (var item : items) {
            var other = renamed(item, change);
            if (!(item instanceof Scalar was && other instanceof Scalar is)
                    || before.merge(is.text(), was.text(), (first, _) -> first)
                            .equals(was.text())) {
                renamed.add(other);
            }
        }
        return renamed;
    }

    private Draft changed(Path path, UnaryOperator<Yaml> change) {
        return new Draft((Mapping) changed(root, path.steps(), change));
    }

    private static Yaml changed(Yaml node, List<Object> steps, UnaryOperator<Yaml> change) {
        if (steps.isEmpty()) {
            return change.apply(node);
        }
        var rest = steps.subList(1, steps.size());
        return switch (node) {
            case Mapping mapping ->
                    mapping.update(steps.getFirst().toString(), it -> changed(it, rest, change));
            case Sequence list -> {
                var items = new ArrayList<>(list.items());
                int index = (Integer) steps.getFirst();
                items.set(index, changed(items.get(index), rest, change));
                yield new Sequence(list.place(), items);
            }
            case Scalar _ -> throw new IllegalArgumentException("a scalar has no children");
        };
    }
}
