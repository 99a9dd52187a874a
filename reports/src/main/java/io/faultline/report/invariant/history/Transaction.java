package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A list-append transaction of a client history, such as `transaction db append x 1, read y`,
/// parsed into its appends and reads for the isolation checker.
///
/// @param steps without the reads if the call has no response
record Transaction(Call call, List<Step> steps) {

    private static final Pattern STEP_PATTERN =
            Pattern.compile("append \\S+ [^\\s\\[\\]]+|read \\S+");
    private static final Pattern LIST_PATTERN = Pattern.compile("\\[([^\\[\\]]*)]");

    /// @param items the one that it appends, or all that it has read
    record Step(boolean isAppend, String key, List<String> items) {}

    private static Stream<String> splitAtCommas(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip);
    }

    static boolean isWellFormed(String text) {
        return splitAtCommas(text).allMatch(STEP_PATTERN.asMatchPredicate());
    }

    /// Whether the response has one list for each read.
    static boolean hasMatchingResponse(Call call) {
        return parseReadResults(call).size()
                == splitAtCommas(call.values().getFirst())
                        .filter(it -> it.startsWith("read "))
                        .count();
    }

    private static List<List<String>> parseReadResults(Call call) {
        return LIST_PATTERN
                .matcher(call.result())
                .results()
                .map(list ->
                        Stream.of(list.group(1).split("[\\s,]+"))
                                .filter(it -> !it.isEmpty())
                                .toList())
                .toList();
    }

    static Transaction of(Call call) {
        var results = parseReadResults(call).iterator();
        var steps = new ArrayList<Step>();
        for (var part : splitAtCommas(call.values().getFirst()).toList()) {
            var words = part.split(" ");
            if (words[0].equals("append")) {
                steps.add(new Step(true, words[1], List.of(words[2])));
            } else if (!call.hasNoResponse()) {
                steps.add(new Step(false, words[1], results.next()));
            }
        }
        return new Transaction(call, steps);
    }

    /// The history of each list of a database, as that of a set. In the lists that are read
    /// afterwards, the first read that shows an append acknowledges a transaction without a
    /// response.
    static List<ObjectHistory> listHistories(ObjectHistory database) {
        var lists = new LinkedHashMap<String, List<Call>>();
        var transactions = database.calls().stream().map(Transaction::of).toList();
        var seen = firstObservingReads(transactions);
        var lastReads = new HashMap<String, Integer>(); // looked up, never iterated
        for (var transaction : transactions) {
            transaction.steps.stream()
                    .filter(step -> !step.isAppend)
                    .forEach(step -> lastReads.put(step.key, transaction.call.invocationIndex()));
        }
        for (var transaction : transactions) {
            int known = seen.getOrDefault(transaction.call.invocationIndex(), Call.NEVER);
            for (var step : transaction.steps) {
                var call =
                        known < lastReads.getOrDefault(step.key, 0)
                                ? transaction.call.withResponse(known, "")
                                : transaction.call;
                var name = "list %s of %s".formatted(step.key, database.object());
                var items = String.join(" ", step.items);
                lists.computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(
                                step.isAppend
                                        ? call.asOperation(Operation.ADD, name, items, "")
                                        : call.asOperation(Operation.LIST, name, name, items));
            }
        }
        return lists.entrySet().stream()
                .map(it -> new ObjectHistory(it.getKey(), ObjectHistory.Type.SET, it.getValue()))
                .toList();
    }

    /// For each transaction without a response whose append a read shows, by the trace index of its
    /// invocation, that of the first such read's response.
    private static Map<Integer, Integer> firstObservingReads(List<Transaction> transactions) {
        var open = new HashMap<List<String>, Integer>(); // looked up, never iterated
        var appended = new HashSet<List<String>>(); // looked up, never iterated
        for (var transaction : transactions) {
            for (var step : transaction.steps) {
                if (step.isAppend) {
                    var item = List.of(step.key, step.items.getFirst());
                    if (!appended.add(item)) {
                        open.remove(item); // it identifies no writer
                    } else if (transaction.call.hasNoResponse()) {
                        open.put(item, transaction.call.invocationIndex());
                    }
                }
            }
        }
        var seen = new HashMap<Integer, Integer>(); // looked up, never iterated
        for (var transaction : transactions) {
            int response = transaction.call.responseIndex();
            transaction.steps.stream()
                    .filter(step -> !step.isAppend && !open.isEmpty())
                    .flatMap(step -> step.items.stream().map(it -> open.get(List.of(step.key, it))))
                    .filter(invocation -> invocation != null && invocation < response)
                    .forEach(invocation -> seen.merge(invocation, response, Math::min));
        }
        return seen;
    }

    boolean appendsTo(String key) {
        return steps.stream().anyMatch(step -> step.isAppend && step.key.equals(key));
    }
}
