package io.faultline.scenario.judge;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.timeline.Interval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// How long the calls of one operation took, or writes until they were visible.
///
/// @param all in order of their start
record Delays(List<Delays.One> all) {

    /// The name of those of writes.
    static final String VISIBILITY = "visibility";

    /// A list bounds the delay of a write from both sides.
    record One(long startedAt, long atLeast, long atMost) {}

    /// By operation.
    static SortedMap<String, Delays> in(FinishedRun run, List<WriteVisibility> visibility) {
        var byName = new TreeMap<String, Delays>();
        for (var call : run.timedCalls()) {
            if (call.isSuccess() && call.isRequest() && !run.isFinalRead(call)) {
                add(
                        byName,
                        call.call().operationName(),
                        new One(call.fromNanos(), call.durationNanos(), call.durationNanos()));
            }
        }
        visibility.stream()
                .flatMap(it -> it.load().stream())
                .sorted(Comparator.comparingLong(Write::acknowledgedAt))
                .forEach(it ->
                        add(
                                byName,
                                VISIBILITY,
                                new One(it.acknowledgedAt(), it.minDelayNanos(), it.delayNanos())));
        return byName;
    }

    private static void add(Map<String, Delays> byName, String name, One one) {
        byName.computeIfAbsent(name, _ -> new Delays(new ArrayList<>())).all.add(one);
    }

    /// The median of a period; empty if that has too few.
    OptionalLong median(Interval period, ToLongFunction<One> bound) {
        var values = new long[all.size()];
        int count = 0;
        for (var it : all) {
            if (period.contains(it.startedAt())) {
                values[count++] = bound.applyAsLong(it);
            }
        }
        Arrays.sort(values, 0, count);
        return count < Answers.STREAK ? OptionalLong.empty() : OptionalLong.of(values[count / 2]);
    }
}
