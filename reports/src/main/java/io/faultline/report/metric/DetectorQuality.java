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
    private final CensoredDurations detection = new CensoredDurations();

    /// T_M: the time from a false suspicion to its withdrawal.
    private final CensoredDurations mistakes = new CensoredDurations();

    private long up;
    private long trusted;
    private int begun;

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
                .then((at, it) -> pair(pairs, it.partition()).down(at.time().nanos()));
        course.on(PartitionUp.class)
                .then((at, it) -> pair(pairs, it.partition()).up(at.time().nanos()));
        course.on(StatusChanged.class)
                .then((at, change) -> {
                    long now = at.time().nanos();
                    pair(pairs, change.partition())
                            .believed(change, now, truth.onset(change).orElse(now));
                });
        course.read();
        var qualities = new TreeMap<PartitionId, DetectorQuality>();
        pairs.forEach((partition, pair) -> qualities.put(partition, pair.over(end)));
        return qualities;
    }

    private static Pair pair(SortedMap<PartitionId, Pair> pairs, PartitionId partition) {
        return pairs.computeIfAbsent(partition, _ -> new Pair(0));
    }

    /// Pools the measurements of several pairs.
    public static DetectorQuality merge(Collection<DetectorQuality> parts) {
        var all = new DetectorQuality();
        for (var part : parts) {
            all.detection.add(part.detection);
            all.mistakes.add(part.mistakes);
            all.up += part.up;
            all.trusted += part.trusted;
            all.begun += part.begun;
        }
        return all;
    }

    public CensoredDurations detection() {
        return detection;
    }

    public CensoredDurations mistakes() {
        return mistakes;
    }

    /// Whether there was a fault or a suspicion.
    public boolean hasChanged() {
        return begun > 0 || trusted < up || detection.count() + detection.cut() > 0;
    }

    /// The number of false suspicions.
    public int begun() {
        return begun;
    }

    /// The total shard uptime, in nanoseconds.
    public long up() {
        return up;
    }

    /// P_A: the fraction of the uptime in which shards were considered healthy.
    public double accuracy() {
        return up == 0 ? 1 : (double) trusted / up;
    }

    /// λ_M: the rate of false suspicions per shard uptime.
    public Frequency rate() {
        return new Frequency(begun, up / 1000);
    }

    /// The state of one (controller, shard) pair while the trace is replayed.
    private static final class Pair {

        private static final long NEVER = -1;

        private final DetectorQuality quality = new DetectorQuality();
        private long since;
        private boolean isDown;
        private boolean isSuspected;
        private long onset = NEVER;
        private long detected = NEVER;
        private long mistaken = NEVER;

        Pair(long since) {
            this.since = since;
        }

        private void pass(long now) {
            if (!isDown) {
                quality.up += now - since;
                quality.trusted += isSuspected ? 0 : now - since;
            }
            since = now;
        }

        void down(long now) {
            pass(now);
            if (isDown) {
                return;
            }
            isDown = true;
            if (mistaken != NEVER) {
                quality.mistakes.cut(now - mistaken);
                mistaken = NEVER;
            }
            onset = now;
            detected = isSuspected ? 0 : NEVER;
        }

        void up(long now) {
            pass(now);
            settle(now);
            isDown = false;
        }

        private void settle(long now) {
            if (onset != NEVER) {
                if (detected == NEVER) {
                    quality.detection.cut(now - onset);
                } else {
                    quality.detection.whole(detected);
                }
                onset = NEVER;
                detected = NEVER;
            }
        }

        /// @param began the start of the fault behind the change, or `now` for a false suspicion
        void believed(StatusChanged change, long now, long began) {
            pass(now);
            isSuspected = change.to() != PartitionStatus.HEALTHY;
            switch (change.to()) {
                case SUSPECTED -> suspected(now, began);
                case FAILED -> {}
                case HEALTHY -> trusted(change, now);
            }
        }

        private void suspected(long now, long began) {
            if (isDown) {
                detected = now - onset;
            } else if (began < now) {
                // A scripted fault.
                onset = began;
                detected = now - began;
            } else {
                mistaken = now;
                quality.begun++;
            }
        }

        private void trusted(StatusChanged change, long now) {
            if (mistaken != NEVER) {
                quality.mistakes.whole(now - mistaken);
                mistaken = NEVER;
            } else if (!isDown) {
                settle(now);
            } else if (change.reason() == StatusReason.RECOVERED
                    || change.reason() == StatusReason.OPERATOR) {
                settle(now);
                onset = now;
            } else {
                detected = NEVER;
            }
        }

        DetectorQuality over(long end) {
            pass(end);
            settle(end);
            if (mistaken != NEVER) {
                quality.mistakes.cut(end - mistaken);
            }
            return quality;
        }
    }
}
