package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.Drained;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.Queued;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Truth;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/// Computes shard availability metrics from a run's trace: time-weighted fractions of shards that
/// were serving or considered healthy, and peak counts of unhealthy shards and deferred recoveries.
final class AvailabilityMetrics {

    private AvailabilityMetrics() {}

    /// Measures the fraction of shards considered healthy, averaged over the time from the first
    /// observation to the last.
    static Supplier<Ratio> healthyFraction(TagFilter filter) {
        var time = new WeightedTime(filter);
        var placed = new HashSet<PartitionId>();
        var unhealthy = new HashSet<PartitionId>();
        var course = filter.course();
        course.on(PartitionPlaced.class)
                .then((entry, placing) -> {
                    if (filter.isAt(placing.partition())) {
                        placed.add(placing.partition());
                    }
                    time.be(entry, placed.size() - unhealthy.size(), placed.size());
                });
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    var partition = change.partition();
                    boolean isHealthy = change.to() == PartitionStatus.HEALTHY;
                    setMembership(unhealthy, partition, !isHealthy && placed.contains(partition));
                    time.be(entry, placed.size() - unhealthy.size(), placed.size());
                });
        return time::share;
    }

    private static void setMembership(Set<PartitionId> set, PartitionId partition, boolean isIn) {
        if (isIn) {
            set.add(partition);
        } else {
            set.remove(partition);
        }
    }

    /// Measures the probability that a shard which is up is also considered healthy (P_A of Chen,
    /// Toueg and Aguilera, 2002), from the first observation to the last. False suspicions that are
    /// still open count up to the end of the run. A shard that is up again but still awaits its
    /// recovery also counts as a mistake of the coordinator.
    static Supplier<Ratio> measureQueryAccuracy(TagFilter filter) {
        var accuracy = new Accuracy(filter);
        var course = filter.course();
        course.on(PartitionPlaced.class).then(accuracy::placed);
        course.on(PartitionDown.class)
                .then((entry, it) -> accuracy.updateShard(entry, it.partition()));
        course.on(PartitionUp.class)
                .then((entry, it) -> accuracy.updateShard(entry, it.partition()));
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    setMembership(
                            accuracy.consideredUnhealthy,
                            change.partition(),
                            change.to() != PartitionStatus.HEALTHY);
                    accuracy.updateShard(entry, change.partition());
                });
        return accuracy.time::share;
    }

    private static final class Accuracy {
        private final Set<PartitionId> placed = new HashSet<>();
        private final Set<PartitionId> downShards = new HashSet<>();
        private final Set<PartitionId> falselySuspected = new HashSet<>();
        private final Set<PartitionId> consideredUnhealthy = new HashSet<>();
        private final TagFilter filter;
        private final Truth truth;
        private final WeightedTime time;

        Accuracy(TagFilter filter) {
            this.filter = filter;
            truth = filter.course().truth();
            time = new WeightedTime(filter);
        }

        void placed(Trace.Entry entry, PartitionPlaced placing) {
            if (filter.isAt(placing.partition())) {
                placed.add(placing.partition());
            }
            recordLevel(entry);
        }

        void updateShard(Trace.Entry entry, PartitionId partition) {
            if (placed.contains(partition)) {
                boolean isOut = truth.isOut(partition);
                setMembership(downShards, partition, isOut);
                setMembership(
                        falselySuspected,
                        partition,
                        !isOut && consideredUnhealthy.contains(partition));
            }
            recordLevel(entry);
        }

        private void recordLevel(Trace.Entry entry) {
            int up = placed.size() - downShards.size();
            time.be(entry, up - falselySuspected.size(), up);
        }
    }

    /// Measures the fraction of time in which shards serve no client: they are down, cut off,
    /// declared failed or paused for a recovery. Both slow and overeager detectors increase it.
    static Supplier<Ratio> unavailableFraction(TagFilter filter) {
        var out = new Out(filter);
        var course = filter.course();
        course.on(PartitionPlaced.class, (entry, it) -> filter.isAt(it.partition()))
                .then((entry, it) ->
                        out.updateMembership(entry, out.placedShards, it.partition(), true));
        course.on(PartitionDown.class)
                .then((at, it) -> out.updateMembership(at, out.down, it.partition(), true));
        course.on(PartitionUp.class)
                .then((at, it) -> out.updateMembership(at, out.down, it.partition(), false));
        course.on(StatusChanged.class)
                .then((at, it) ->
                        out.updateMembership(
                                at,
                                out.failedShards,
                                it.partition(),
                                it.to() == PartitionStatus.FAILED));
        course.on(Paused.class).then((entry, _) -> out.setPaused(entry, true));
        course.on(Resumed.class).then((entry, _) -> out.setPaused(entry, false));
        return out.time::share;
    }

    /// Tracks the shards that currently serve no client.
    private static final class Out {
        private final Set<PartitionId> placedShards = new HashSet<>();
        private final Set<PartitionId> down = new HashSet<>();
        private final Set<PartitionId> failedShards = new HashSet<>();
        private final Set<PartitionId> downOrFailed = new HashSet<>();
        private final WeightedTime time;
        private boolean areOperationsPaused;

        Out(TagFilter filter) {
            time = new WeightedTime(filter);
        }

        void updateMembership(
                Trace.Entry at, Set<PartitionId> set, PartitionId partition, boolean isIn) {
            setMembership(set, partition, isIn);
            boolean isOut = down.contains(partition) || failedShards.contains(partition);
            setMembership(downOrFailed, partition, isOut && placedShards.contains(partition));
            recordLevel(at);
        }

        void setPaused(Trace.Entry at, boolean isPause) {
            areOperationsPaused = isPause;
            recordLevel(at);
        }

        private void recordLevel(Trace.Entry at) {
            time.be(
                    at,
                    areOperationsPaused ? placedShards.size() : downOrFailed.size(),
                    placedShards.size());
        }
    }

    /// Measures the peak number of deferred recoveries.
    static Supplier<Most> peakQueued(TagFilter filter) {
        var queue = new HashSet<PartitionId>();
        var peak = new PeakTracker(filter);
        var course = filter.course();
        course.on(Queued.class)
                .then((entry, it) -> {
                    if (filter.isAt(it.partition())) {
                        queue.add(it.partition());
                    }
                    peak.reach(entry, queue.size());
                });
        course.on(Drained.class)
                .then((entry, _) -> {
                    queue.clear();
                    peak.reach(entry, 0);
                });
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    if (change.from() == PartitionStatus.FAILED) {
                        queue.remove(change.partition());
                    }
                    peak.reach(entry, queue.size());
                });
        return peak::most;
    }

    /// Measures the peak number of suspected or failed shards.
    static Supplier<Most> peakUnhealthy(TagFilter filter) {
        var unhealthy = new HashSet<PartitionId>();
        var peak = new PeakTracker(filter);
        var course = filter.course();
        course.on(StatusChanged.class, (entry, change) -> filter.isAt(change.partition()))
                .then((entry, change) -> {
                    setMembership(
                            unhealthy, change.partition(), change.to() != PartitionStatus.HEALTHY);
                    peak.reach(entry, unhealthy.size());
                });
        return peak::most;
    }
}
