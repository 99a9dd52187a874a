package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Course;

import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/// The quality of service of a failure detector for one or more (controller, shard) pairs:
/// detection time, mistake duration, mistake rate and query accuracy, as in Chen, Toueg & Aguilera,
/// _On the quality of service of failure detectors_, 2002. Intervals that are cut short, for
/// example by the end of the run, are kept as censored samples.
public final class DetectorQuality {

    /// T_D: the time from the start of a fault to the permanent suspicion.
    private final CensoredDurations detectionTimes = new CensoredDurations();

    /// T_M: the time from a false suspicion to its withdrawal.
    private final CensoredDurations mistakeDurations = new CensoredDurations();

    private long uptimeNanos;
    private long trustedNanos;
    private int falseSuspicionCount;

    /// Computes, per shard, the quality of the coordinator whose view the trace records.
    ///
    /// @param end when the run ended, in nanoseconds
    public static SortedMap<PartitionId, DetectorQuality> of(Trace trace, long end) {
        var pairs = new TreeMap<PartitionId, Pair>();
        var course = new Course(trace);
        var truth = course.truth();
        course.on(PartitionPlaced.class)
                .then((at, it) -> pairs.put(it.partition(), new Pair(at.time().nanos())));
        course.on(PartitionDown.class)
                .then((at, it) -> pairFor(pairs, it.partition()).onShardDown(at.time().nanos()));
        course.on(PartitionUp.class)
                .then((at, it) -> pairFor(pairs, it.partition()).onShardUp(at.time().nanos()));
        course.on(StatusChanged.class)
                .then((at, change) -> {
                    long now = at.time().nanos();
                    pairFor(pairs, change.partition())
                            .onStatusChanged(change, now, truth.onset(change).orElse(now));
                });
        course.read();
        var qualities = new TreeMap<PartitionId, DetectorQuality>();
        pairs.forEach((partition, pair) -> qualities.put(partition, pair.finish(end)));
        return qualities;
    }

    private static Pair pairFor(SortedMap<PartitionId, Pair> pairs, PartitionId partition) {
        return pairs.computeIfAbsent(partition, _ -> new Pair(0));
    }

    /// Pools the measurements of several pairs.
    public static DetectorQuality merge(Collection<DetectorQuality> parts) {
        var all = new DetectorQuality();
        for (var part : parts) {
            all.detectionTimes.add(part.detectionTimes);
            all.mistakeDurations.add(part.mistakeDurations);
            all.uptimeNanos += part.uptimeNanos;
            all.trustedNanos += part.trustedNanos;
            all.falseSuspicionCount += part.falseSuspicionCount;
        }
        return all;
    }

    public CensoredDurations detectionTimes() {
        return detectionTimes;
    }

    public CensoredDurations mistakeDurations() {
        return mistakeDurations;
    }

    /// Whether there was a fault or a suspicion.
    public boolean hasFaultOrSuspicion() {
        return falseSuspicionCount > 0
                || trustedNanos < uptimeNanos
                || detectionTimes.completeCount() + detectionTimes.cut() > 0;
    }

    /// The number of false suspicions.
    public int falseSuspicionCount() {
        return falseSuspicionCount;
    }

    /// The total shard uptime, in nanoseconds.
    public long uptimeNanos() {
        return uptimeNanos;
    }

    /// P_A: the fraction of the uptime in which shards were considered healthy.
    public double queryAccuracy() {
        return uptimeNanos == 0 ? 1 : (double) trustedNanos / uptimeNanos;
    }

    /// λ_M: the rate of false suspicions per shard uptime.
    public Frequency mistakeRate() {
        return new Frequency(falseSuspicionCount, uptimeNanos / 1000);
    }

    /// The state of one (controller, shard) pair while the trace is replayed.
    private static final class Pair {

        private static final long NEVER = -1;

        private final DetectorQuality quality = new DetectorQuality();
        private long since;
        private boolean isDown;
        private boolean isSuspected;
        private long faultOnsetNanos = NEVER;
        private long detectionNanos = NEVER;
        private long mistakeSince = NEVER;

        Pair(long since) {
            this.since = since;
        }

        private void advanceTo(long now) {
            if (!isDown) {
                quality.uptimeNanos += now - since;
                quality.trustedNanos += isSuspected ? 0 : now - since;
            }
            since = now;
        }

        void onShardDown(long now) {
            advanceTo(now);
            if (isDown) {
                return;
            }
            isDown = true;
            if (mistakeSince != NEVER) {
                quality.mistakeDurations.cut(now - mistakeSince);
                mistakeSince = NEVER;
            }
            faultOnsetNanos = now;
            detectionNanos = isSuspected ? 0 : NEVER;
        }

        void onShardUp(long now) {
            advanceTo(now);
            recordDetection(now);
            isDown = false;
        }

        private void recordDetection(long now) {
            if (faultOnsetNanos != NEVER) {
                if (detectionNanos == NEVER) {
                    quality.detectionTimes.cut(now - faultOnsetNanos);
                } else {
                    quality.detectionTimes.addComplete(detectionNanos);
                }
                faultOnsetNanos = NEVER;
                detectionNanos = NEVER;
            }
        }

        /// @param began the start of the fault behind the change, or `now` for a false suspicion
        void onStatusChanged(StatusChanged change, long now, long began) {
            advanceTo(now);
            isSuspected = change.to() != PartitionStatus.HEALTHY;
            switch (change.to()) {
                case SUSPECTED -> onSuspected(now, began);
                case FAILED -> {}
                case HEALTHY -> onTrusted(change, now);
            }
        }

        private void onSuspected(long now, long began) {
            if (isDown) {
                detectionNanos = now - faultOnsetNanos;
            } else if (began < now) {
                // A scripted fault.
                faultOnsetNanos = began;
                detectionNanos = now - began;
            } else {
                mistakeSince = now;
                quality.falseSuspicionCount++;
            }
        }

        private void onTrusted(StatusChanged change, long now) {
            if (mistakeSince != NEVER) {
                quality.mistakeDurations.addComplete(now - mistakeSince);
                mistakeSince = NEVER;
            } else if (!isDown) {
                recordDetection(now);
            } else if (change.reason() == StatusReason.RECOVERED
                    || change.reason() == StatusReason.OPERATOR) {
                recordDetection(now);
                faultOnsetNanos = now;
            } else {
                detectionNanos = NEVER;
            }
        }

        DetectorQuality finish(long end) {
            advanceTo(end);
            recordDetection(end);
            if (mistakeSince != NEVER) {
                quality.mistakeDurations.cut(end - mistakeSince);
            }
            return quality;
        }
    }
}
