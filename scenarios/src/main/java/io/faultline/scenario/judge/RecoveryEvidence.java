package io.faultline.scenario.judge;

import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.invariant.history.TimedCall.Ending;
import io.faultline.report.timeline.Interval;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Requires positive evidence that a run's clients are served at its end: successful calls after
/// the last fault, and none that fail or hang since. The absence of a long wait is not enough,
/// since a client may have given up, be stuck between calls, or be refused every time.
///
/// @param series grouped [by kind][CallSeries#regroupByCallKind]
/// @param allowedWaitNanos the allowed wait
/// @param maxPendingNanos how long a call may be pending when the run ends
record RecoveryEvidence(
        StallDescriptions descriptions,
        Disruptions disruptions,
        List<CallSeries> series,
        long allowedWaitNanos,
        long maxPendingNanos) {

    /// Less likely refusals in a row are not those that the client has always had.
    private static final double MIN_CHANCE = 0.001;

    /// Describes a series whose last calls fail, hang or are refused.
    Optional<String> describeFailingCalls() {
        for (var calls : series) {
            var failed = lastFailures(calls);
            // A single failure after a success is the system's error rate, which has a baseline.
            if (failed.size() > (hasSucceeded(calls) ? 1 : 0) && !areUsualRefusals(failed, calls)) {
                return Optional.of(
                        "the last %s of %s failed, at %s with '%s'"
                                .formatted(
                                        failed.size() == 1
                                                ? calls.noun()
                                                : failed.size() + " calls",
                                        calls.client(),
                                        StallDescriptions.formatInstant(failed.getLast().toNanos()),
                                        descriptions.quoteEntry(
                                                failed.getLast().call().endIndex().orElseThrow())));
            }
            if (isOnlyRefused(calls) && !isServedElsewhere(calls)) {
                return Optional.of(missingSuccess(calls) + ", or was only refused later");
            }
        }
        return describeHangingCall();
    }

    /// Describes a series without a success after the last fault.
    ///
    /// @param hasFinished whether a series needs none, if another has one
    Optional<String> describeMissingSuccess(Predicate<CallSeries> hasFinished) {
        if (series.stream().noneMatch(this::hasSucceeded)) {
            return Optional.of("no call succeeded after " + start());
        }
        return series.stream()
                .filter(it -> !hasSucceeded(it) && !hasFinished.test(it) && !isServedElsewhere(it))
                .map(this::missingSuccess)
                .findFirst();
    }

    private String missingSuccess(CallSeries calls) {
        return "%s had no successful %s after %s".formatted(calls.client(), calls.noun(), start());
    }

    private String start() {
        return disruptions.finalPeriod().from() > disruptions.watchedSince()
                        || disruptions.firstFaultTime() < disruptions.finalPeriod().to()
                ? "the last fault"
                : "the warm-up";
    }

    /// The failed calls that began after the last one that got a response.
    private static List<TimedCall> lastFailures(CallSeries calls) {
        return calls.attempts().reversed().stream()
                .takeWhile(it -> !it.ending().isResponse())
                .filter(it -> it.ending() == Ending.FAILED)
                .toList()
                .reversed();
    }

    /// A client that picks its server at random is refused by every follower, often in a row.
    private boolean areUsualRefusals(List<TimedCall> last, CallSeries calls) {
        if (!hasSucceeded(calls) || !last.stream().allMatch(RecoveryEvidence::isRefused)) {
            return false;
        }
        long until = Math.min(disruptions.firstFaultTime(), lastSuccess(calls));
        var earlier =
                calls.attempts().stream()
                        .dropWhile(it -> !it.isSuccess())
                        .filter(it -> it.toNanos() <= until)
                        .toList();
        long refused = earlier.stream().filter(RecoveryEvidence::isRefused).count();
        return Math.pow((double) refused / Math.max(1, earlier.size()), last.size()) >= MIN_CHANCE;
    }

    private static boolean isRefused(TimedCall call) {
        return call.call().status() == Status.REFUSED;
    }

    private long lastSuccess(CallSeries calls) {
        return calls.lastEndNanos(Ending.SUCCEEDED);
    }

    private boolean hasSucceeded(CallSeries calls) {
        return lastSuccess(calls) >= disruptions.finalPeriod().from();
    }

    private boolean isOnlyRefused(CallSeries calls) {
        long refusal = calls.lastEndNanos(Ending.DECLINED);
        long success = lastSuccess(calls);
        return refusal > success && (!hasSucceeded(calls) || refusal - success > allowedWaitNanos);
    }

    /// A standby refuses the calls that its leader serves, and a lock is denied to all but its
    /// holder.
    private boolean isServedElsewhere(CallSeries calls) {
        var last = calls.attempts().getLast();
        if (last.ending() != Ending.DECLINED && last.call().kind() != Operation.ACQUIRE) {
            return false;
        }
        return series.stream()
                .anyMatch(it ->
                        it != calls
                                && it.noun().equals(calls.noun())
                                && !isOnlyRefused(it)
                                && (hasSucceeded(it)
                                        || last.call().kind().isOfLocks()
                                                && it.attempts().getLast().isSuccess()));
    }

    private Optional<String> describeHangingCall() {
        for (var calls : series) {
            for (var it : calls.attempts()) {
                if (it.isUnfinished() && mayBeHanging(it.call())) {
                    return Optional.of(
                            "%s reported no outcome of '%s'".formatted(it.client(), it.call()));
                }
            }
        }
        return Optional.empty();
    }

    private boolean mayBeHanging(ClientCall call) {
        long end = disruptions.finalPeriod().to();
        var open =
                new Interval(
                        nanosOfEntry(call.invocationIndex()),
                        call.endIndex().map(this::nanosOfEntry).orElse(end));
        long longest =
                disruptions.watchedPeriods().stream()
                        .mapToLong(open::overlapLength)
                        .max()
                        .orElseThrow();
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
        return descriptions.trace().get(entry).time().nanos();
    }
}
