package io.faultline.scenario.format;

import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;

import java.util.ArrayList;
import java.util.List;

/// Settings from the command line, put into the tree of a file before anything is made of it, so
/// that they meet the same errors: `--set protocol.detector.suspect=3s`, `--set faults[0].at=4s`.
///
/// A key that is not there yet is added. A key with dots of its own is found if it is there;
/// otherwise it has to be in quotes.
public final class Overrides {

    /// A step of a path: a key, or the index of a list's entry.
    private sealed interface Step {
        record Key(String name) implements Step {}

        record Index(int index) implements Step {}
    }

    private final Place place;

    private final Problems problems;

    private Overrides(Place place, Problems problems) {
        this.place = place;
        this.problems = problems;
    }

    /// Reads the text behind the equals sign; null if it is malformed, which is reported.
    public static Yaml value(String text, Place place, Problems problems) {
        return new Overrides(place, problems).value(text);
    }

    /// Removes a setting whose path consists of plain keys.
    public static Mapping remove(Mapping root, String path) {
        var keys = path.split("\\.", 2);
        return keys.length == 1
                ? root.with(path, null)
                : root.updateMapping(keys[0], below -> remove(below, keys[1]));
    }

    /// Puts one value into a tree.
    ///
    /// @param value nothing is done if this is null
    /// @param place what to call the whole in complaints

    public static Mapping put(
            Mapping root, String path, Yaml value, Place place, Problems problems) {

        var overrides = new Overrides(place, problems);
        var steps = overrides.steps(path);
        return steps.isEmpty() || value == null
                ? root
                : (Mapping) overrides.put(root, steps, value, "");
    }

    /// What stands behind the equals sign is YAML too; null if it is not.
    private Yaml value(String text) {
        if (text.isBlank()) {
            return new Scalar(place, "", Yaml.Type.NULL);
        }
        var own = new Problems();
        var read = YamlReader.read(place.file(), text, own);
        own.sorted().forEach(problem -> problems.add(place, problem.message()));
        return read.map(this::placed).orElse(null);
    }

    /// Lines and columns within an option are of no use.
    private Yaml placed(Yaml node) {
        return switch (node) {
            case Scalar(_, var text, var type) -> new Scalar(place, text, type);
            case Sequence(_, var items) ->
                    new Sequence(place, items.stream().map(this::placed).toList());
            case Mapping(_, var entries) ->
                    new Mapping(
                            place,
                            entries.stream()
                                    .map(e -> new Entry(key(e.name()), placed(e.value())))
                                    .toList());
        };
    }

    private Yaml put(Yaml node, List<Step> steps, Yaml value, String path) {
        if (steps.isEmpty()) {
            return value;
        }
        return switch (node) {
            case Mapping mapping when steps.getFirst() instanceof Step.Key ->
                    putInto(mapping, steps, value, path);
            case Sequence list when steps.getFirst() instanceof Step.Index(int index) ->
                    putInto(list, index, steps, value, path);
            case Scalar scalar
                    when scalar.type() == Yaml.Type.NULL && steps.getFirst() instanceof Step.Key ->
                    putInto(Mapping.empty(place), steps, value, path);
            // `detector: probe` is short for `detector: { kind: probe }`.
            case Scalar kind
                    when steps.getFirst() instanceof Step.Key
                            && path.contains(".")
                            && kind.text().matches("[a-z]+(-[a-z]+)*")
                            && kind.type() == Yaml.Type.TEXT ->
                    putInto(
                            new Mapping(kind.place(), List.of(new Entry(key("kind"), kind))),
                            steps,
                            value,
                            path);
            case Sequence list ->
                    refuse(
                            node,
                            "'%s' is a list and requires an index: %s"
                                    .formatted(
                                            path,
                                            list.items().isEmpty()
                                                    ? "the list is empty"
                                                    : path + "[0]"));
            case Mapping _ ->
                    refuse(node, "'%s' is a mapping and cannot be indexed".formatted(path));
            case Scalar _ ->
                    refuse(
                            node,
                            "'%s' is a single value and has no nested settings".formatted(path));
        };
    }

    private Yaml putInto(Mapping mapping, List<Step> steps, Yaml value, String path) {
        int taken = 1;
        var joined = ((Step.Key) steps.getFirst()).name();
        var name = joined;
        for (int i = 1; i < steps.size() && steps.get(i) instanceof Step.Key(var next); i++) {
            joined += "." + next;
            if (mapping.get(joined).isPresent()) {
                name = joined;
                taken = i + 1;
            }
        }
        var rest = steps.subList(taken, steps.size());
        var below = path.isEmpty() ? name : path + "." + name;
        return mapping.completed(name, Mapping.empty(place))
                .update(name, it -> put(it, rest, value, below));
    }

    private Yaml putInto(Sequence list, int index, List<Step> steps, Yaml value, String path) {
        int size = list.items().size();
        if (index >= size) {
            return refuse(
                    list,
                    "'%s' has %s %s, indexed from 0; there is no [%s]"
                            .formatted(path, size, size == 1 ? "entry" : "entries", index));
        }
        var items = new ArrayList<>(list.items());
        var below = path + "[" + index + "]";
        items.set(index, put(items.get(index), steps.subList(1, steps.size()), value, below));
        return new Sequence(list.place(), items);
    }

    private Yaml refuse(Yaml node, String message) {
        problems.add(place, message);
        return node;
    }

    private Scalar key(String name) {
        return new Scalar(place, name);
    }

    /// The steps of a path; none if it is not well formed, which is said.
    private List<Step> steps(String path) {
        var steps = new ArrayList<Step>();
        int at = 0;
        while (at < path.length()) {
            char c = path.charAt(at);
            int end = c == '[' ? path.indexOf(']', at) : c == '"' ? path.indexOf('"', at + 1) : at;
            if (c == '[' && isIndex(path, at + 1, end)) {
                steps.add(new Step.Index(Integer.parseInt(path.substring(at + 1, end))));
                at = end + 1;
            } else if (c == '"' && end > at) {
                steps.add(new Step.Key(path.substring(at + 1, end)));
                at = end + 1;
            } else {
                while (end < path.length() && ".[]\"".indexOf(path.charAt(end)) < 0) {
                    end++;
                }
                if (end <= at) {
                    return malformed(path);
                }
                steps.add(new Step.Key(path.substring(at, end)));
                at = end;
            }
            if (at < path.length() && path.charAt(at) == '.') {
                at++;
                if (at == path.length()) {
                    return malformed(path);
                }
            } else if (at < path.length() && path.charAt(at) != '[') {
                return malformed(path);
            }
        }
        return steps.isEmpty() ? malformed(path) : steps;
    }

    private static boolean isIndex(String path, int from, int to) {
        return to > from
                && to - from < 7
                && path.substring(from, to).chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private List<Step> malformed(String path) {
        problems.add(
                place,
                "'%s' is not a valid path; separate keys with dots and put indices in brackets: faults[0].at"
                        .formatted(path));
        return List.of();
    }
}
