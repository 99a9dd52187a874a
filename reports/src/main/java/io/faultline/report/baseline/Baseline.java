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
    private final boolean countsRefusals;
    private final List<TimedCall> calls;

    /// @param series finished calls, in the order in which they ended
    /// @param sloNanos a call that takes no longer is never slow
    public Baseline(List<TimedCall> series, long firstFaultNanos, long sloNanos) {
        this(series, firstFaultNanos, sloNanos, false);
    }

    private Baseline(
            List<TimedCall> series, long firstFaultNanos, long sloNanos, boolean countsRefusals) {
        this.countsRefusals = countsRefusals;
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
        // Until the first success, the service may be starting.
        calls =
                series.stream()
                        .dropWhile(it -> !it.isSuccess() && it.toNanos() < firstFaultNanos)
                        .takeWhile(it -> it.toNanos() < firstFaultNanos || !isBad(it))
                        .toList();
    }

    /// A baseline for which a call that the service has refused is also bad.
    public static Baseline countingRefusals(
            List<TimedCall> series, long firstFaultNanos, long sloNanos) {
        return new Baseline(series, firstFaultNanos, sloNanos, true);
    }

    public boolean countsRefusals() {
        return countsRefusals;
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

    /// False if no baseline with this objective finds a call [bad][#isBad].
    public static boolean mayBeBad(TimedCall call, long sloNanos) {
        return !call.isSuccess() || call.durationNanos() > sloNanos;
    }

    /// Whether a call failed or was slow. One that returns all data is never slow.
    public boolean isBad(TimedCall call) {
        return call.ending() == TimedCall.Ending.FAILED
                || countsRefusals && call.ending() == TimedCall.Ending.DECLINED
                || call.call().kind() != Operation.LIST
                        && call.durationNanos()
                                > latencyLimit
                                        + 2 * growth * Math.max(0, call.fromNanos() - startNanos);
    }

    public List<TimedCall> calls() {
        return calls;
    }

    public int countBad(List<TimedCall> some) {
        int count = 0;
        for (var call : some) {
            count += isBad(call) ? 1 : 0;
        }
        return count;
    }

    double badShare(List<TimedCall> some) {
        return (double) countBad(some) / Math.max(1, some.size());
    }
}
