package io.faultline.report.course;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// Replays a trace to determine when all shards of a given set are both healthy in the controller's
/// view and actually up.
public final class ShardHealthTracker {

    private final Predicate<PartitionId> shardFilter;
    private final BiConsumer<SimTime, Boolean> listener;
    private final Set<PartitionId> unhealthyShards = new HashSet<>();
    private final Set<PartitionId> downShards = new HashSet<>();
    private Optional<SimTime> healthySince = Optional.of(SimTime.ZERO);

    private ShardHealthTracker(
            Predicate<PartitionId> shardFilter, BiConsumer<SimTime, Boolean> listener) {
        this.shardFilter = shardFilter;
        this.listener = listener;
    }

    /// The time from which the selected shards stay healthy until the run ends, if any.
    public static Optional<SimTime> healthySince(Trace trace, Predicate<PartitionId> core) {
        var health = new ShardHealthTracker(core, (_, _) -> {});
        health.read(trace);
        return health.healthySince;
    }

    /// Reports whether all selected shards are healthy, after each change to any shard.
    public static void replay(
            Trace trace, Predicate<PartitionId> core, BiConsumer<SimTime, Boolean> listener) {
        new ShardHealthTracker(core, listener).read(trace);
    }

    private void read(Trace trace) {
        var course = new Course(trace);
        course.on(StatusChanged.class)
                .then((at, it) ->
                        setMembership(
                                unhealthyShards,
                                it.partition(),
                                it.to() != PartitionStatus.HEALTHY,
                                at));
        course.on(PartitionDown.class)
                .then((at, it) -> setMembership(downShards, it.partition(), true, at));
        course.on(PartitionUp.class)
                .then((at, it) -> setMembership(downShards, it.partition(), false, at));
        course.read();
    }

    private void setMembership(
            Set<PartitionId> those, PartitionId partition, boolean isIn, Trace.Entry at) {
        if (isIn && shardFilter.test(partition)) {
            those.add(partition);
        } else {
            those.remove(partition);
        }
        boolean isHealthy = unhealthyShards.isEmpty() && downShards.isEmpty();
        if (!isHealthy) {
            healthySince = Optional.empty();
        } else if (healthySince.isEmpty()) {
            healthySince = Optional.of(at.time());
        }
        listener.accept(at.time(), isHealthy);
    }
}
