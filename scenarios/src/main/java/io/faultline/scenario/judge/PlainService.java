package io.faultline.scenario.judge;

import static io.faultline.scenario.judge.ClientProgressCheck.BOUND_DIVISOR;
import static io.faultline.scenario.judge.ClientProgressCheck.ENOUGH_CALLS;
import static io.faultline.scenario.judge.ClientProgressCheck.ENOUGH_OWN_CALLS;

import io.faultline.report.baseline.Baseline;
import io.faultline.report.baseline.Degradation;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.timeline.Interval;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.OptionalLimit;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A sufficient condition that the [ClientProgressCheck] of entities holds and awaits nothing.
///
/// No series of calls has a gap as long as the bound. Each has a recent success, at most one
/// failure after it, and too few bad calls since the faults for a degradation. Each client has made
/// enough calls since it was served again.
final class PlainService {

    /// The count of a run that does not meet the condition.
    static final int NOT_PLAIN = -1;

    private final List<TimedCall> calls;
    private final Interval finalPeriod;
    private final long boundNanos;
    private final long sloNanos;
    private final int callsPerClient;

    /// The reads and the other calls of each client; null if it has made none of the kind.
    private final Map<String, Series[]> clients = new LinkedHashMap<>();

    private int successes;

    private static final class Series {
        long lastSuccess;
        long servedAgainAt = RunTimeline.NEVER;
        int failuresSinceSuccess;
        int badCalls;

        Series(long firstCall) {
            lastSuccess = firstCall;
        }
    }

    /// @param calls in order of invocation
    PlainService(Scenario scenario, List<TimedCall> calls, Interval finalPeriod) {
        this.calls = calls;
        this.finalPeriod = finalPeriod;
        boundNanos =
                scenario.expect()
                        .progress()
                        .flatMap(OptionalLimit::limit)
                        .map(Duration::toNanos)
                        .orElse(DefaultProgressBound.MIN_BOUND_NANOS);
        sloNanos = scenario.expect().slo().toNanos();
        callsPerClient = scenario.clients().isEmpty() ? ENOUGH_OWN_CALLS : ENOUGH_CALLS;
    }

    /// The number of successes in the final period, or [#NOT_PLAIN].
    int countSuccesses() {
        long patience = Math.min(boundNanos / BOUND_DIVISOR, ClientStall.MIN_FINAL_WAIT_NANOS);
        for (var call : calls) {
            if (!call.isRequest()
                    || call.isUnfinished() && call.durationNanos() > patience
                    || !add(call)) {
                return NOT_PLAIN;
            }
        }
        int all = 0;
        for (var client : clients.entrySet()) {
            long since = servedAgainAt(client.getValue());
            int own = countCalls(client.getKey(), Math.max(since, finalPeriod.from()));
            if (own < callsPerClient) {
                return NOT_PLAIN;
            }
            all += own;
        }
        return all >= ENOUGH_CALLS ? successes : NOT_PLAIN;
    }

    /// @return false if the call ends a gap that is longer than the bound
    private boolean add(TimedCall call) {
        var both = clients.computeIfAbsent(call.client(), _ -> new Series[2]);
        int kind = CallSeries.READ_NOUN.equals(CallSeries.noun(call.call())) ? 0 : 1;
        if (both[kind] == null) {
            both[kind] = new Series(call.fromNanos());
        }
        var series = both[kind];
        if (call.isUnfinished()) {
            return true;
        }
        if (call.fromNanos() >= finalPeriod.from() && Baseline.mayBeBad(call, sloNanos)) {
            series.badCalls++;
        }
        if (!call.isSuccess()) {
            series.failuresSinceSuccess++;
            return true;
        }
        long gap = call.toNanos() - series.lastSuccess;
        series.lastSuccess = Math.max(series.lastSuccess, call.toNanos());
        series.failuresSinceSuccess = 0;
        if (call.toNanos() > finalPeriod.from()) {
            series.servedAgainAt = Math.min(series.servedAgainAt, call.fromNanos());
            successes++;
        }
        return gap <= boundNanos;
    }

    /// [RunTimeline#NEVER] unless every series of the client is well at the end.
    private long servedAgainAt(Series... ofClient) {
        long earliest = RunTimeline.NEVER;
        for (var series : ofClient) {
            if (series == null) {
                continue;
            }
            if (series.servedAgainAt == RunTimeline.NEVER
                    || finalPeriod.to() - series.lastSuccess >= boundNanos / BOUND_DIVISOR
                    || series.failuresSinceSuccess > 1
                    || series.badCalls >= Degradation.MIN_BAD_CALLS) {
                return RunTimeline.NEVER;
            }
            earliest = Math.min(earliest, series.servedAgainAt);
        }
        return earliest;
    }

    /// The finished calls of a client since a time, as far as they are needed.
    private int countCalls(String client, long sinceNanos) {
        int count = 0;
        for (var call : calls.reversed()) {
            if (call.fromNanos() < sinceNanos || count == ENOUGH_CALLS) {
                break;
            }
            if (!call.isUnfinished() && call.client().equals(client)) {
                count++;
            }
        }
        return count;
    }
}
