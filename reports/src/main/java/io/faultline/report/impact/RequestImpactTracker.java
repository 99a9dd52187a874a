package io.faultline.report.impact;

import static io.faultline.report.impact.Injection.NOT_YET;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationLost;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.Observed.RetryAdmitted;
import io.faultline.model.observation.ReplicaObserved.KeyRead;
import io.faultline.model.observation.ReplicaObserved.KeyWritten;
import io.faultline.model.observation.ReplicaObserved.ReadFailed;
import io.faultline.model.observation.ReplicaObserved.WriteFailed;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.report.course.Course;

import java.time.Duration;

/// Counts client requests for the impact report and attributes the failed ones to faults. Also
/// finds the outages that only clients see: a shard that is up, but fails every request or answers
/// it later than the SLO.
final class RequestImpactTracker {

    /// Fewer bad requests in a row are bad luck, not an outage.
    private static final int MIN_OUTAGE_STREAK = 3;

    private final ShardStates states;
    private final Attribution attribution;
    private final Outages outages;
    private final long sloNanos;
    private long totalRequests;
    private long failed;
    private long lastKeyServedAt = NOT_YET;

    RequestImpactTracker(
            Course course,
            ShardStates states,
            Attribution attribution,
            Outages outages,
            Duration sloNanos) {
        this.states = states;
        this.attribution = attribution;
        this.outages = outages;
        this.sloNanos = sloNanos.toNanos();
        if (course.has(RequestAnswered.class) || course.has(RequestFailed.class)) {
            course.on(RequestAnswered.class)
                    .then((at, it) -> onResponse(at, it.partition(), it.latency()));
            course.on(RequestFailed.class).then((at, it) -> failed(at, it.partition(), it.after()));
        } else {
            subscribeToOperations(course);
        }
        subscribeToKeys(course);
    }

    /// Clients without a timeout have operations in place of requests.
    private void subscribeToOperations(Course course) {
        course.on(OperationCompleted.class)
                .then((at, it) -> onResponse(at, it.partition(), it.latency()));
        course.on(OperationLost.class).then((at, it) -> failed(at, it.partition(), Duration.ZERO));
        boolean areRetried = course.has(RetryAdmitted.class);
        course.on(OperationRejected.class)
                .then((at, it) -> {
                    if (areRetried) {
                        states.findShard(it.partition())
                                .ifPresent(
                                        shard -> recordUnserved(shard, at, at.time().nanos(), 0));
                    } else {
                        failed(at, it.partition(), Duration.ZERO);
                    }
                });
    }

    /// Replicated keys belong to no shard. If they are all that clients ask for, a shard that is
    /// down is an outage only if some of these requests fail meanwhile.
    private void subscribeToKeys(Course course) {
        boolean areAll = !course.has(OperationCompleted.class) && !course.has(OperationLost.class);
        course.on(KeyWritten.class).then((at, _) -> onKeyServed(at, areAll));
        course.on(KeyRead.class).then((at, _) -> onKeyServed(at, areAll));
        course.on(WriteFailed.class).then((at, _) -> onKeyFailed(at));
        course.on(ReadFailed.class).then((at, _) -> onKeyFailed(at));
    }

    private void onKeyServed(Trace.Entry at, boolean refutes) {
        totalRequests++;
        long now = at.time().nanos();
        if (refutes && outages.lastOutageStart() >= lastKeyServedAt) {
            states.allShards().stream()
                    .filter(shard -> shard.isUnavailable)
                    .forEach(shard -> shard.latestOutage.isMaskedByReplicas = true);
        }
        lastKeyServedAt = now;
    }

    private void onKeyFailed(Trace.Entry at) {
        totalRequests++;
        failed++;
        var fault = attribution.latestFault(at.time().nanos());
        fault.failedRequests++;
        boolean isCounted = false;
        for (var shard : states.allShards()) {
            if (shard.isUnavailable) {
                shard.latestOutage.hasKeyRequestFailed = true;
                shard.latestOutage.failedRequests += isCounted ? 0 : 1;
                isCounted = true;
            }
        }
    }

    private void onResponse(Trace.Entry at, PartitionId id, Duration latency) {
        totalRequests++;
        var shard = states.findShard(id).orElse(null);
        if (shard == null) {
            return;
        }
        long now = at.time().nanos();
        long asked = now - latency.toNanos();
        if (now - asked > sloNanos) {
            recordUnserved(shard, at, asked, 0);
            return;
        }
        shard.failureStreak = 0;
        shard.lastServedAt = now;
        var outage = shard.latestOutage;
        if (shard.isUnavailable) {
            outage.servedAnyClient |= asked > outage.from;
        } else if (outage != null && outage.servingConfirmedAt == NOT_YET) {
            outage.servingConfirmedAt = now;
        }
    }

    private void failed(Trace.Entry at, PartitionId id, Duration after) {
        totalRequests++;
        failed++;
        long asked = at.time().nanos() - after.toNanos();
        states.findShard(id)
                .ifPresent(shard -> recordUnserved(shard, at, asked, 1).failedRequests++);
    }

    /// A request has failed, or was late.
    ///
    /// @param failures 1 if it failed, else 0
    /// @return the fault that is charged with it
    private Injection recordUnserved(Shard shard, Trace.Entry at, long asked, int failures) {
        var outage = shard.latestOutage;
        boolean isOngoing = outage != null && outage.servingConfirmedAt == NOT_YET;
        if (shard.isUnavailable || isOngoing || outage != null && asked <= outage.to) {
            outage.failedRequests += failures;
            if (!shard.isUnavailable && isOngoing) {
                outage.to = Math.max(outage.to, asked);
            }
            return outage.fault();
        }
        var fault = states.responsibleFault(shard, at.time().nanos());
        if (!fault.isActive()) {
            fault.lastActiveAt = at.time().nanos(); // its aftermath continues
        }
        if (!shard.hasReleasedAllData && shard.downCause == null) {
            extendStreak(shard, at, asked, failures, fault);
        }
        return fault;
    }

    private void extendStreak(
            Shard shard, Trace.Entry at, long asked, int failures, Injection fault) {
        if (shard.failureStreak++ == 0) {
            shard.failureStreakStart = asked;
            shard.failureStreakEntry = at.index();
            shard.failureStreakLength = 0;
        }
        shard.failureStreakStart = Math.min(shard.failureStreakStart, asked);
        shard.failureStreakLength += failures;
        if (shard.failureStreak == MIN_OUTAGE_STREAK) {
            var before = shard.latestOutage;
            boolean continues =
                    before != null
                            && shard.lastServedAt < before.to
                            && shard.failureStreakStart - before.to <= sloNanos;
            var outage =
                    outages.addRetroactively(
                            shard,
                            shard.failureStreakStart,
                            shard.failureStreakEntry,
                            fault,
                            continues);
            outage.to = Math.max(outage.to, asked);
            outage.servingConfirmedAt = NOT_YET;
            outage.failedRequests += shard.failureStreakLength;
            shard.failureStreak = 0;
        }
    }

    long totalRequests() {
        return totalRequests;
    }

    long failed() {
        return failed;
    }
}
