package io.faultline.report.invariant.history;

import io.faultline.report.text.Quantity;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A consistency violation that a checker found in a client history: a response that a correct
/// service cannot give, together with the operations that contradict it.
///
/// @param entry the index of the response in the trace
/// @param sentence names the operations involved
/// @param calls the trace indices of the invocations of these operations
/// @param values the values or items that they disagree about
/// @param hosts the servers that these operations asked, or else their clients
/// @param summary the sentence without its details
public record Anomaly(
        int entry,
        String sentence,
        List<Integer> calls,
        List<String> values,
        Set<String> hosts,
        String summary) {

    /// An anomaly whose sentence is short enough to be its summary.
    public Anomaly(
            int entry,
            String sentence,
            List<Integer> calls,
            List<String> values,
            Set<String> hosts) {
        this(entry, sentence, calls, values, hosts, sentence);
    }

    Anomaly withSummary(String other) {
        return new Anomaly(entry, sentence, calls, values, hosts, other);
    }

    /// A response that contradicts other calls.
    static Anomaly of(Call call, List<Call> others, String sentence) {
        var calls = Stream.concat(Stream.of(call), others.stream()).toList();
        return new Anomaly(
                call.responseIndex(),
                sentence,
                calls.stream().map(Call::invocationIndex).distinct().toList(),
                calls.stream().flatMap(it -> it.value().stream()).distinct().toList(),
                hosts(calls));
    }

    private static Set<String> hosts(List<Call> calls) {
        var servers = calls.stream().flatMap(Call::namesInAddress).collect(Collectors.toSet());
        return servers.isEmpty()
                ? calls.stream().map(Call::client).collect(Collectors.toSet())
                : servers;
    }

    /// A call that no order of the other calls explains.
    static Anomaly noValidOrder(Call call, List<Call> others) {
        var names =
                others.stream()
                        .sorted(Comparator.comparingInt(Call::invocationIndex))
                        .map(Call::describe)
                        .toList();
        if (names.isEmpty()) {
            return unwrittenValue(call);
        }
        var head = String.join(", ", names.subList(0, names.size() - 1));
        return of(
                        call,
                        others,
                        "%s cannot be linearized with %s"
                                .formatted(
                                        call.describe(),
                                        head.isEmpty()
                                                ? names.getLast()
                                                : head + " and " + names.getLast()))
                .withSummary(
                        "%s cannot be linearized with %s"
                                .formatted(call.quote(), summarize(others, call)));
    }

    /// A read of a value that had been replaced before the read began.
    ///
    /// @param newer the first call to complete that wrote or saw a later value
    static Anomaly staleRead(Call read, Call newer, List<Call> others) {
        return of(read, others, noValidOrder(read, others).sentence() + ": the read is stale")
                .withSummary(
                        "stale read: %s returned an old value after %s had completed"
                                .formatted(read.quote(), newer.quote()));
    }

    /// Quotes the last write, or else the last call, and counts the rest.
    private static String summarize(List<Call> calls, Call failing) {
        var last =
                Collections.max(
                        calls,
                        Comparator.comparing((Call it) -> !it.observesState())
                                .thenComparingInt(Call::invocationIndex));
        var quoted =
                (last.responseIndex() < failing.invocationIndex() ? "the earlier " : "")
                        + last.quote();
        return calls.size() == 1
                ? quoted
                : quoted + " and " + Quantity.count(calls.size() - 1, "other call");
    }

    /// A call that saw something before any call wrote it.
    static Anomaly unwrittenValue(Call call) {
        return of(call, List.of(), call.describe() + " saw a value that no call had written");
    }
}
