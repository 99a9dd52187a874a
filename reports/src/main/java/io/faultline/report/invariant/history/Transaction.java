package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A call such as `transaction db append x 1, read y`, taken apart.
///
/// @param steps without the reads if the call has no response
record Transaction(Call call, List<Step> steps) {

    private static final Pattern STEP = Pattern.compile("append \\S+ [^\\s\\[\\]]+|read \\S+");
    private static final Pattern LIST = Pattern.compile("\\[([^\\[\\]]*)]");

    /// @param items the one that it appends, or all that it has read
    record Step(boolean isAppend, String key, List<String> items) {}

    private static Stream<String> parts(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip);
    }

    static boolean isWellFormed(String text) {
        return parts(text).allMatch(STEP.asMatchPredicate());
    }

    /// Whether the response has one list for each read.
    static boolean fits(Call call) {
        return results(call).size()
                == parts(call.values().getFirst()).filter(it -> it.startsWith("read ")).count();
    }

    private static List<List<String>> results(Call call) {
        return LIST.matcher(call.result())
                .results()
                .map(list ->
                        Stream.of(list.group(1).split("[\\s,]+"))
                                .filter(it -> !it.isEmpty())
                                .toList())
                .toList();
    }

    static Transaction of(Call call) {
        var results = results(call).iterator();
        var steps = new ArrayList<Step>();
        for (var part : parts(call.values().getFirst()).toList()) {
            var words = part.split(" ");
            if (words[0].equals("append")) {
                steps.add(new Step(true, words[1], List.of(words[2])));
            } else if (!call.isOpen()) {
                steps.add(new Step(false, words[1], results.next()));
            }
        }
        return new Transaction(call, steps);
    }

    /// The history of each list of a database, as that of a set.
    static List<History> lists(History database) {
        var lists = new LinkedHashMap<String, List<Call>>();
        for (var call : database.calls()) {
            for (var step : of(call).steps) {
                var name = "list %s of %s".formatted(step.key, database.object());
                var items = String.join(" ", step.items);
                lists.computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(
                                step.isAppend
                                        ? call.as(Operation.ADD, name, items, "")
                                        : call.as(Operation.LIST, name, name, items));
            }
        }
        return lists.entrySet().stream()
                .map(it -> new History(it.getKey(), History.Type.SET, it.getValue()))
                .toList();
    }

    /// The items that it appends to a list in its first steps.
    List<String> appended(String key, int before) {
        return steps.subList(0, before).stream()
                .filter(step -> step.isAppend && step.key.equals(key))
                .map(step -> step.items.getFirst())
                .toList();
    }

    List<String> appended(String key) {
        return appended(key, steps.size());
    }
}
