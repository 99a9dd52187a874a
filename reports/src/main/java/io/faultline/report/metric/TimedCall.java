package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientCall.Status;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// One call of a client program, with the interval in which the client had no successful response.
/// The client latency and outage metrics are computed from these.
///
/// Omitting failed calls, or counting only the instant that a refusal takes, would make an outage
/// look fast. So a failed call lasts until a retry would have returned.
///
/// @param until the response to the call or to its retry; without one, when the client gave up
record TimedCall(String client, String operation, SimTime from, SimTime until, Ending ending) {

    /// A call that is cut off after waiting this long has failed; a younger one may be healthy.
    private static final Duration HANG_THRESHOLD = Duration.ofSeconds(10);

    /// How a call ended.
    enum Ending {
        ANSWERED,
        FAILED,
        /// The client or the run ended first.
        CUT_OFF
    }

    /// Times the calls of a run, in order of invocation.
    ///
    /// @param now the current simulated time
    /// @param isOver whether the run has ended; otherwise no duration exceeds its final value
    static List<TimedCall> in(List<ClientCall> calls, Trace trace, SimTime now, boolean isOver) {
        var timer = new CallTimer(trace, now, isOver);
        calls.forEach(timer::add);
        return calls.stream().map(timer::toTimedCall).toList();
    }

    /// One client's calls of one operation, which stand in for each other's retries.
    private static final class Series {

        private final NavigableMap<Integer, SimTime> responseTimes =
                new TreeMap<>(); // by invocation
        private SimTime lastAttemptAt = SimTime.ZERO;
    }

    private static final class CallTimer {

        private final Trace trace;
        private final SimTime now;
        private final boolean isRunOver;
        private final Map<List<String>, Series> series = new HashMap<>(); // never iterated
        private SimTime lastResponseAt = SimTime.ZERO;

        CallTimer(Trace trace, SimTime now, boolean isRunOver) {
            this.trace = trace;
            this.now = now;
            this.isRunOver = isRunOver;
        }

        void add(ClientCall call) {
            var own = series(call);
            own.lastAttemptAt = later(own.lastAttemptAt, endTime(call));
            if (call.status() == Status.OK) {
                own.responseTimes.put(call.invocationIndex(), endTime(call));
                lastResponseAt = later(lastResponseAt, endTime(call));
            }
        }

        TimedCall toTimedCall(ClientCall call) {
            var from = trace.get(call.invocationIndex()).time();
            var until = endTime(call);
            var ending = Ending.ANSWERED;
            if (call.status() != Status.OK) {
                ending = Ending.FAILED;
                if (!isCutOff(call)) {
                    until = endOfRetries(call);
                } else if (until.isBefore(from.plus(HANG_THRESHOLD))
                        || call.endIndex().isEmpty() && !isRunOver) {
                    ending = Ending.CUT_OFF;
                }
            }
            return new TimedCall(call.client(), call.operationName(), from, until, ending);
        }

        /// A client that exits with an error during a call has given up on it.
        private boolean isCutOff(ClientCall call) {
            return call.endIndex()
                    .map(entry -> trace.get(entry).what())
                    .map(what ->
                            what instanceof NodeCrashed
                                    || what instanceof ProgramExited(int code) && code == 0)
                    .orElse(true);
        }

        /// Without a successful retry, the wait lasts to the end of the run, unless the operation
        /// worked earlier and the client merely stopped calling it while the service went on.
        private SimTime endOfRetries(ClientCall failed) {
            var own = series(failed);
            var retry = own.responseTimes.higherEntry(failed.endIndex().orElseThrow());
            if (retry != null) {
                return retry.getValue();
            }
            boolean hasStopped =
                    !own.responseTimes.isEmpty() && lastResponseAt.isAfter(own.lastAttemptAt);
            return hasStopped || !isRunOver ? own.lastAttemptAt : now;
        }

        private Series series(ClientCall call) {
            return series.computeIfAbsent(
                    List.of(call.client(), call.operationName()), _ -> new Series());
        }

        private SimTime endTime(ClientCall call) {
            return call.endIndex().map(entry -> trace.get(entry).time()).orElse(now);
        }

        private static SimTime later(SimTime one, SimTime other) {
            return other.isAfter(one) ? other : one;
        }
    }
}
