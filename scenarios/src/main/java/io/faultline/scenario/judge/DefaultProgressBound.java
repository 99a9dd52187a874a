package io.faultline.scenario.judge;

import io.faultline.model.fault.AddressChange;
import io.faultline.model.fault.ErrorReply;
import io.faultline.model.fault.Fault;
import io.faultline.report.baseline.Degradation;
import io.faultline.report.diagnosis.ProgramHistory;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.invariant.history.TimedCall.Ending;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.Interval;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.scenario.PlannedFault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Computes how long a client may wait for a response after faults have healed, if the scenario
/// sets no `expect.progress` bound. The bound is at least 30 s, and grows to allow for exponential
/// backoff, the system's usual slowness and the after-effects of faults.
final class DefaultProgressBound {

    static final long MIN_BOUND_NANOS = ProgramHistory.DEFAULT_RECOVERY_BOUND.toNanos();

    /// Fits into the 30 s that the default phases of declared clients leave after chaos.
    private static final long MIN_WRITE_BOUND_NANOS = Duration.ofSeconds(25).toNanos();

    /// TCP's `TCP_RTO_MAX`, which is also gRPC's longest backoff.
    private static final long MAX_BACKOFF_NANOS = Duration.ofSeconds(120).toNanos();

    /// The time to recover after the retry that gets through.
    private static final long RECOVERY_AFTER_BACKOFF_NANOS = Duration.ofSeconds(10).toNanos();

    /// A client that waits this long for one call has no effective timeout.
    private static final long BLOCKED_CALL_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long DNS_CACHE_TTL_NANOS = Duration.ofSeconds(30).toNanos();
    private static final double HIGH_QUANTILE = 0.999;

    private final List<PlannedFault> faults;
    private final RunTimeline timeline;
    private final List<Interval> disruptions;
    private final OptionalLong longestFaultFreeWait;

    DefaultProgressBound(
            List<PlannedFault> faults,
            RunTimeline timeline,
            Disruptions disruptions,
            List<CallSeries> series) {
        this.faults = faults;
        this.timeline = timeline;
        this.disruptions = disruptions.mergedIntervals();
        longestFaultFreeWait =
                longestFaultFreeWait(
                        series.stream().flatMap(it -> it.attempts().stream()).toList(),
                        disruptions);
    }

    /// The longest wait that needed no fault: the start of the system, or a slow call. Empty if no
    /// call ever succeeded.
    private OptionalLong longestFaultFreeWait(List<TimedCall> attempts, Disruptions disruptions) {
        var succeeded = attempts.stream().filter(it -> it.ending() == Ending.SUCCEEDED).toList();
        if (succeeded.isEmpty()) {
            return OptionalLong.empty();
        }
        long firstCall = attempts.stream().mapToLong(TimedCall::fromNanos).min().orElseThrow();
        long firstSuccess = succeeded.stream().mapToLong(TimedCall::toNanos).min().orElseThrow();
        long slowestCall =
                succeeded.stream()
                        .filter(it -> it.toNanos() < disruptions.firstFaultTime())
                        .filter(it -> !it.call().kind().isOfLocks())
                        .mapToLong(TimedCall::durationNanos)
                        .max()
                        .orElse(0);
        long start = Math.max(firstSuccess - firstCall, timeline.slowestStartupNanos(firstSuccess));
        return OptionalLong.of(Math.max(start, slowestCall));
    }

    /// Whether the system ever worked, so that it can be expected to work again.
    boolean hasSystemEverWorked() {
        return longestFaultFreeWait.isPresent();
    }

    /// The bound for a wait in nanoseconds.
    long boundFor(ClientStall stall) {
        return boundFrom(stall.span().from(), nextRetryDelay(stall));
    }

    /// For how long a degradation may outlast the last disruption.
    long boundFor(Degradation degradation) {
        if (disruptions.isEmpty()) {
            return boundAfterOutage(0, 0);
        }
        var last = disruptions.getLast();
        var healthy = degradation.baseline().calls();
        return boundAfterOutage(
                Math.min(
                        last.from(), healthy.isEmpty() ? last.from() : healthy.getLast().toNanos()),
                last.to());
    }

    /// For how long failures may outlast a disruption.
    ///
    /// @param from when the system last worked
    /// @param to when the disruption ended
    long boundAfterOutage(long from, long to) {
        return boundFrom(to, to + Math.clamp(to - from, 0, MAX_BACKOFF_NANOS));
    }

    private long boundFrom(long since, long nextRetry) {
        long lingering =
                timeline.injections().stream()
                        .filter(it -> it.healedAt() <= since)
                        .mapToLong(it ->
                                it.healedAt()
                                        + afterEffectNanos(
                                                faults.get(it.injection().fault()).fault())
                                        - since)
                        .reduce(0, Math::max);
        long backoff = nextRetry - since + RECOVERY_AFTER_BACKOFF_NANOS;
        return Math.max(MIN_BOUND_NANOS, backoff)
                + longestFaultFreeWait.orElse(0)
                + lingering
                + retryAfterNanos();
    }

    /// For how long writes may fail after the last outage while reads succeed.
    long writeBound() {
        long outage =
                disruptions.isEmpty() || disruptions.getLast().from() == 0
                        ? 0
                        : disruptions.getLast().length();
        return Math.max(
                        MIN_WRITE_BOUND_NANOS,
                        Math.min(outage, MAX_BACKOFF_NANOS) + RECOVERY_AFTER_BACKOFF_NANOS)
                + retryAfterNanos();
    }

    /// The longest pause that an error response has asked its caller for.
    private long retryAfterNanos() {
        long longest = 0;
        for (var it : timeline.injections()) {
            if (it.tookEffect()
                    && faults.get(it.injection().fault()).fault() instanceof ErrorReply error) {
                longest = Math.max(longest, error.retryAfter().orElse(Duration.ZERO).toNanos());
            }
        }
        return longest;
    }

    /// The first fault that had damaged stored data by a given time.
    Optional<FaultPeriod> damageBefore(long time) {
        return timeline.faults().stream()
                .filter(it -> it.from() <= time && it.damagesData())
                .findFirst();
    }

    /// How long delayed packets, clock steps and cached addresses outlast a fault.
    private static long afterEffectNanos(Fault fault) {
        var aftermath = fault.aftermath();
        return (long) aftermath.late().quantile(HIGH_QUANTILE)
                + aftermath.clockStep().toNanos()
                + (fault instanceof AddressChange ? DNS_CACHE_TTL_NANOS : 0);
    }

    /// With exponential backoff, the next retry comes up to the length of an outage after its end.
    /// A blocked call may be on a connection that backed off while the client used others.
    private long nextRetryDelay(ClientStall stall) {
        long since = stall.span().from();
        long response = stall.series().lastResponseNanos(since);
        boolean isBlocked = stall.longestAttempt().durationNanos() >= BLOCKED_CALL_NANOS;
        long outage = Long.MAX_VALUE;
        long retry = 0;
        for (var disruption : disruptions) {
            if (disruption.to() > since) {
                break;
            }
            if (disruption.to() > response) {
                outage = Math.min(outage, Math.max(disruption.from(), response));
            }
            long from = Math.min(outage, isBlocked ? disruption.from() : disruption.to());
            retry =
                    Math.max(
                            retry,
                            disruption.to() + Math.min(disruption.to() - from, MAX_BACKOFF_NANOS));
        }
        return retry;
    }
}
