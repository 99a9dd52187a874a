package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.invariant.history.TimedCall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One call of a client program, with the interval in which the client had no successful response.
/// The client latency and outage metrics are computed from these.
///
/// Omitting failed calls, or counting only the instant that a refusal takes, would make an outage
/// look fast. So a failed call lasts until a retry would have returned.
///
/// @param until the response to the call or to its retry; without one, when the client gave up
/// @param endedAt when the call itself ended, in nanoseconds
record ResponseWait(
        String client, String operation, SimTime from, SimTime until, long endedAt, Ending ending) {

    /// How a call ended.
    enum Ending {
        ANSWERED,
        FAILED,
        /// The client or the run ended first.
        CUT_OFF
    }

    /// How the call would have ended if the run had ended at a time.
    Ending endingBy(long end) {
        if (endedAt <= end) {
            return ending;
        }
        return end - from.nanos() < TimedCall.HANG_THRESHOLD.toNanos()
                ? Ending.CUT_OFF
                : Ending.FAILED;
    }

    /// The waits for the calls of a run, in order of invocation.
    ///
    /// @param now the current simulated time
    /// @param isOver whether the run has ended; otherwise no duration exceeds its final value
    static List<ResponseWait> in(List<TimedCall> calls, SimTime now, boolean isOver) {
        var retries = new Retries(now, isOver);
        var series = new Series[calls.size()];
        for (int i = 0; i < series.length; i++) {
            series[i] = retries.add(calls.get(i));
        }
        var waits = new ArrayList<ResponseWait>(series.length);
        for (int i = 0; i < series.length; i++) {
            waits.add(retries.waitOf(calls.get(i), series[i]));
        }
        return waits;
    }

    /// One client's calls of one operation, which stand in for each other's retries.
    private static final class Series {
        private final String operation;

        /// In order of invocation.
        private final List<TimedCall> answered = new ArrayList<>();

        /// The first of these that was invoked after the last failed call that was looked up.
        private int cursor;

        private SimTime lastAttemptAt = SimTime.ZERO;

        Series(String operation) {
            this.operation = operation;
        }

        /// The first answered call that was invoked after an entry; null if there is none.
        TimedCall answeredAfter(int entry) {
            while (cursor > 0 && answered.get(cursor - 1).invocationIndex() > entry) {
                cursor--;
            }
            while (cursor < answered.size() && answered.get(cursor).invocationIndex() <= entry) {
                cursor++;
            }
            return cursor < answered.size() ? answered.get(cursor) : null;
        }
    }

    private static final class Retries {

        private final SimTime now;
        private final boolean isRunOver;
        private final Map<String, List<Series>> seriesByClient = new HashMap<>(); // never iterated
        private SimTime lastResponseAt = SimTime.ZERO;

        Retries(SimTime now, boolean isRunOver) {
            this.now = now;
            this.isRunOver = isRunOver;
        }

        Series add(TimedCall call) {
            var own = series(call);
            own.lastAttemptAt = later(own.lastAttemptAt, endTime(call));
            if (call.call().status() == Status.OK) {
                own.answered.add(call);
                lastResponseAt = later(lastResponseAt, endTime(call));
            }
            return own;
        }

        ResponseWait waitOf(TimedCall call, Series own) {
            var from = new SimTime(call.fromNanos());
            var until = endTime(call);
            var ending = Ending.ANSWERED;
            if (call.call().status() != Status.OK) {
                ending = Ending.FAILED;
                if (!isCutOff(call)) {
                    until = endOfRetries(call, own);
                } else if (until.isBefore(from.plus(TimedCall.HANG_THRESHOLD))
                        || call.call().endIndex().isEmpty() && !isRunOver) {
                    ending = Ending.CUT_OFF;
                }
            }
            return new ResponseWait(
                    call.client(), own.operation, from, until, call.toNanos(), ending);
        }

        /// A client that exits with an error during a call has given up on it.
        private static boolean isCutOff(TimedCall call) {
            return call.isUnfinished() && !call.hasClientFailed();
        }

        /// Without a successful retry, the wait lasts to the end of the run, unless the operation
        /// worked earlier and the client merely stopped calling it while the service went on.
        private SimTime endOfRetries(TimedCall failed, Series own) {
            var retry = own.answeredAfter(failed.call().endIndex().orElseThrow());
            if (retry != null) {
                return endTime(retry);
            }
            boolean hasStopped =
                    !own.answered.isEmpty() && lastResponseAt.isAfter(own.lastAttemptAt);
            return hasStopped || !isRunOver ? own.lastAttemptAt : now;
        }

        private Series series(TimedCall call) {
            var operation = call.call().operationName();
            var own = seriesByClient.computeIfAbsent(call.client(), _ -> new ArrayList<>());
            for (var series : own) {
                if (series.operation.equals(operation)) {
                    return series;
                }
            }
            own.add(new Series(operation));
            return own.getLast();
        }

        private static SimTime endTime(TimedCall call) {
            return new SimTime(call.toNanos());
        }

        private static SimTime later(SimTime one, SimTime other) {
            return other.isAfter(one) ? other : one;
        }
    }
}
