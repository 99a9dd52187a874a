package io.faultline.report.baseline;

import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.TimedCall;

import org.apache.commons.math3.stat.regression.SimpleRegression;

import java.util.List;

/// How one client's calls of one operation fared before any fault had harmed them.
public final class Baseline {

    /// A call is slow if it takes this many times the usual latency.
    public static final int SLOW_LATENCY_FACTOR = 10;

    /// Later calls may already suffer from a peak of load.
    private static final int FIRST_CALLS = 50;

    private static final int MIN_TREND_CALLS = 6;

    private final long latencyLimit;

    /// By how many nanoseconds latency grew per nanosecond, as it may with the data.
    private final double growth;

    private final long startNanos;

    /// @param series finished calls, in the order in which they ended
    /// @param sloNanos a call that takes no longer is never slow
    public Baseline(List<TimedCall> series, long firstFaultNanos, long sloNanos) {

        startNanos =
                series.stream()
                        .filter(TimedCall::isSuccess)
                        .mapToLong(TimedCall::fromNanos)
                        .min()
                        .orElse(0);
        latencyLimit =
                Math.max(
                        sloNanos, SLOW_LATENCY_FACTOR * usualLatencyNanos(series, firstFaultNanos));
        growth =
                latencyGrowth(
                        series.stream()
                                .filter(it -> it.isSuccess() && it.toNanos() < firstFaultNanos)
                                .toList());
    }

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

    private static double latencyGrowth(List<TimedCall> successes) {
        var trend = new SimpleRegression();
        successes.forEach(it -> trend.addData(it.fromNanos(), it.durationNanos()));
        return successes.size() >= MIN_TREND_CALLS && trend.getSlope() > 2 * trend.getSlopeStdErr()
                ? trend.getSlope()
                : 0;
    }

    /// Whether a call failed or was slow. One that returns all data is never slow.
    public boolean isBad(TimedCall call) {
        return call.ending() == TimedCall.Ending.FAILED
                || call.call().kind() != Operation.LIST
                        && call.durationNanos()
                                > latencyLimit
                                        + 2 * growth * Math.max(0, call.fromNanos() - startNanos);
    }
}
