package io.faultline.report.baseline;

import io.faultline.report.invariant.history.TimedCall;

import java.util.List;

/// How long calls took before any fault had harmed them.
public final class Baseline {

    /// A call is slow if it takes this many times the usual latency.
    public static final int SLOW_LATENCY_FACTOR = 10;

    /// Later calls may already suffer from a peak of load.
    private static final int FIRST_CALLS = 50;

    private Baseline() {}

    /// The median of the first successes before the first fault. Without any, it is the first
    /// decile of all successes.
    public static long usualLatencyNanos(List<TimedCall> calls, long firstFaultNanos) {
        var early =
                calls.stream()
                        .filter(it -> it.isSuccess() && it.toNanos() < firstFaultNanos)
                        .limit(FIRST_CALLS)
                        .toList();
        return early.isEmpty()
                ? Latencies.of(calls.stream().filter(TimedCall::isSuccess).toList()).quantile(0.1)
                : Latencies.of(early).median();
    }
}
