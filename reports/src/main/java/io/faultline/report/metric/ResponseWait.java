package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.invariant.history.TimedCall;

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
record ResponseWait(String client, String operation, SimTime from, SimTime until, Ending ending) {

    /// How a call ended.
    enum Ending {
        ANSWERED,
        FAILED,
        /// The client or the run ended first.
        CUT_OFF
    }

    /// The waits for the calls of a run, in order of invocation.
    ///
    /// @param now the current simulated time
    /// @param isOver whether the run has ended; otherwise no duration exceeds its final value
    static List<ResponseWait> in(List<TimedCall> calls, SimTime now, boolean isOver) {
        var retries = new Retries(now, isOver);
        calls.forEach(retries::add);
        return calls.stream().map(retries::waitOf).toList();
    }

    /// One client's calls of one operation, which stand in for each other's retries.
    private static final class Series {

        private final NavigableMap<Integer, SimTime> responseTimes =
                new TreeMap<>(); // by invocation
        private SimTime lastAttemptAt = SimTime.ZERO;
    }

    private static final class Retries {

        private final SimTime now;
        private final boolean isRunOver;
        private final Map<List<String>, Series> series = new HashMap<>(); // never iterated
        private SimTime lastResponseAt = SimTime.ZERO;

        Retries(SimTime now, boolean isRunOver) {
            this.now = now;
            this.isRunOver = isRunOver;
        }

        void add(TimedCall call) {
            var own = series(call);
            own.lastAttemptAt = later(own.lastAttemptAt, endTime(call));
            if (call.call().status() == Status.OK) {
                own.responseTimes.put(call.invocationIndex(), endTime(call));
                lastResponseAt = later(lastResponseAt, endTime(call));
            }
        }

        ResponseWait waitOf(TimedCall call) {
            var from = new SimTime(call.fromNanos());
            var until = endTime(call);
            var ending = Ending.ANSWERED;
            if (call.call().status() != Status.OK) {
                ending = Ending.FAILED;
                if (!isCutOff(call)) {
                    until = endOfRetries(call);
                } else if (until.isBefore(from.plus(TimedCall.HANG_THRESHOLD))
                        || call.call().endIndex().isEmpty() && !isRunOver) {
                    ending = Ending.CUT_OFF;
                }
            }
            return new ResponseWait(
                    call.client(), call.call().operationName(), from, until, ending);
        }

        /// A client that exits with an error during a call has given up on it.
        private static boolean isCutOff(TimedCall call) {
            return call.isUnfinished() && !call.hasClientFailed();
        }

        /// Without a successful retry, the wait lasts to the end of the run, unless the operation
        /// worked earlier and the client merely stopped calling it while the service went on.
        private SimTime endOfRetries(TimedCall failed) {
            var own = series(failed);
            var retry = own.responseTimes.higherEntry(failed.call().endIndex().orElseThrow());
            if (retry != null) {
                return retry.getValue();
            }
            boolean hasStopped =
                    !own.responseTimes.isEmpty() && lastResponseAt.isAfter(own.lastAttemptAt);
            return hasStopped || !isRunOver ? own.lastAttemptAt : now;
        }

        private Series series(TimedCall call) {
            return series.computeIfAbsent(
                    List.of(call.client(), call.call().operationName()), _ -> new Series());
        }

        private static SimTime endTime(TimedCall call) {
            return new SimTime(call.toNanos());
        }

        private static SimTime later(SimTime one, SimTime other) {
            return other.isAfter(one) ? other : one;
        }
    }
}
