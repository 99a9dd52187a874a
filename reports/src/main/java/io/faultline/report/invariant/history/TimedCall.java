package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.time.Duration;

/// A call with its times and outcome. Metrics, checks, diagnoses and the impact table all use this
/// timing.
///
/// @param toNanos when the client stopped waiting, or else the end of the run
/// @param hasClientFailed whether the client exited with an error during the call
public record TimedCall(
        ClientCall call, long fromNanos, long toNanos, Ending ending, boolean hasClientFailed) {

    /// A call that is cut off after waiting this long has failed; a younger one may be healthy.
    public static final Duration HANG_THRESHOLD = Duration.ofSeconds(10);

    /// How a call ended.
    public enum Ending {
        SUCCEEDED,
        /// The service refused the call, as it may for a conflicting update.
        DECLINED,
        FAILED,
        /// The client or the run ended first, or the client reported no outcome.
        UNKNOWN;

        public boolean isResponse() {
            return this == SUCCEEDED || this == DECLINED;
        }
    }

    public String client() {
        return call.client();
    }

    public int invocationIndex() {
        return call.invocationIndex();
    }

    public long durationNanos() {
        return toNanos - fromNanos;
    }

    public boolean isWrite() {
        return call.requestsChange();
    }

    public boolean isSuccess() {
        return ending == Ending.SUCCEEDED;
    }

    public boolean isUnfinished() {
        return ending == Ending.UNKNOWN;
    }

    /// Whether only the service determines its latency, unlike that of a call on a lock or a queue.
    public boolean isRequest() {
        return !call.kind().isOfLocks() && call.kind() != Operation.TAKE;
    }

    /// The same call, of which only a part counts as waiting.
    public TimedCall between(long from, long to) {
        return new TimedCall(call, from, to, ending, hasClientFailed);
    }
}
