package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.invariant.history.TimedCall.Ending;
import io.faultline.report.timeline.Interval;

import java.util.List;
import java.util.Optional;

/// Requires positive evidence that a run's clients recovered: successful calls after the last
/// fault, and no call left hanging. The absence of a long wait is not enough for the liveness
/// check, since a client may be stuck between calls, or be refused every time.
///
/// @param faultFreePeriods the fault-free periods; not empty if there are series
/// @param series grouped [by kind][CallSeries#regroupByCallKind]
/// @param allowedWaitNanos the allowed wait
/// @param maxPendingNanos how long a call may be pending when the run ends
record RecoveryEvidence(
        Trace trace,
        Disruptions disruptions,
        List<Interval> faultFreePeriods,
        List<CallSeries> series,
        long allowedWaitNanos,
        long maxPendingNanos) {

    /// Describes the missing evidence; empty if every client has recovered.
    Optional<String> describeMissingEvidence() {
        return describeMissingSuccess().or(this::describeHangingCall);
    }

    private Optional<String> describeMissingSuccess() {
        if (series.stream().map(CallSeries::attempts).noneMatch(this::hasRecovered)) {
            return Optional.of("no call succeeded after the last fault");
        }
        return series.stream()
                .filter(it -> !hasRecovered(it.attempts()) && !hasCompletedWork(it.attempts()))
                .map(it ->
                        "%s had no successful %s after the last fault, or was only refused later"
                                .formatted(it.client(), it.noun()))
                .findFirst();
    }

    private boolean hasRecovered(List<TimedCall> attempts) {
        var last = faultFreePeriods.getLast();
        long success =
                attempts.stream()
                        .filter(it -> it.ending() == Ending.SUCCEEDED)
                        .mapToLong(TimedCall::toNanos)
                        .max()
                        .orElse(-1);
        return success >= last.from()
                && attempts.stream()
                        .filter(it -> it.ending() == Ending.DECLINED && it.toNanos() <= last.to())
                        .noneMatch(it -> it.toNanos() - success > allowedWaitNanos);
    }

    /// Whether the client completed its work, as opposed to giving up.
    private boolean hasCompletedWork(List<TimedCall> attempts) {
        var last = attempts.getLast();
        return last.ending() == Ending.SUCCEEDED
                && disruptions.hasExitedCleanly(last.call().client());
    }

    private Optional<String> describeHangingCall() {
        return series.stream()
                .flatMap(it -> it.attempts().stream())
                .filter(it -> it.ending() == Ending.UNKNOWN)
                .map(TimedCall::call)
                .filter(this::mayBeHanging)
                .map(it -> "%s reported no outcome of '%s'".formatted(it.client(), it))
                .findFirst();
    }

    private boolean mayBeHanging(ClientCall call) {
        long end = faultFreePeriods.getLast().to();
        var open =
                new Interval(
                        nanosOfEntry(call.invocationIndex()),
                        call.endIndex().map(this::nanosOfEntry).orElse(end));
        long longest = faultFreePeriods.stream().mapToLong(open::overlapLength).max().orElseThrow();
        boolean isPending = call.endIndex().isEmpty();
        if (call.kind() == Operation.TAKE) {
            return isPending
                    && longest > allowedWaitNanos
                    && hasBacklog(call.object(), end - allowedWaitNanos);
        }
        return call.kind() == Operation.ACQUIRE
                ? isPending && longest > allowedWaitNanos
                : longest > (isPending ? maxPendingNanos : allowedWaitNanos);
    }

    /// Whether a queue acknowledged more items before a given time than can have been taken.
    private boolean hasBacklog(String queue, long until) {
        var attempts =
                series.stream()
                        .flatMap(it -> it.attempts().stream())
                        .filter(it -> it.call().object().equals(queue))
                        .toList();
        long added =
                attempts.stream()
                        .filter(it -> it.call().kind() == Operation.ADD)
                        .filter(it -> it.ending() == Ending.SUCCEEDED && it.toNanos() < until)
                        .count();
        return added
                > attempts.stream()
                        .map(TimedCall::call)
                        .filter(RecoveryEvidence::mayHaveDequeued)
                        .count();
    }

    private static boolean mayHaveDequeued(ClientCall call) {
        return call.kind() == Operation.TAKE
                && (call.status() == Status.OK
                        ? !call.result().isEmpty()
                        : call.status() == Status.NO_RESPONSE && call.endIndex().isPresent());
    }

    private long nanosOfEntry(int entry) {
        return trace.get(entry).time().nanos();
    }
}
