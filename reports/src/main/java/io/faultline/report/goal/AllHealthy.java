package io.faultline.report.goal;

import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Course;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Every partition is believed to be healthy, and is up in truth.
@Definition("every shard is considered healthy and is actually up")
public record AllHealthy() implements Goal {

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        return reach(trace, aftermath.core()::contains);
    }

    /// When it was reached.
    ///
    /// @param core who has to be well
    public static Reach reach(Trace trace, Predicate<PartitionId> core) {
        var unwell = new Unwell(core, new HashSet<>(), new HashSet<>(), new Reach.Progress(true));
        var course = new Course(trace);
        course.on(StatusChanged.class)
                .then((at, it) -> {
                    boolean isHealthy = it.to() == PartitionStatus.HEALTHY;
                    unwell.put(unwell.unhealthy, it.partition(), !isHealthy, at);
                });
        course.on(PartitionDown.class)
                .then((at, it) -> unwell.put(unwell.down, it.partition(), true, at));
        course.on(PartitionUp.class)
                .then((at, it) -> unwell.put(unwell.down, it.partition(), false, at));
        course.read();
        return unwell.progress.reach();
    }

    private record Unwell(
            Predicate<PartitionId> core,
            Set<PartitionId> unhealthy,
            Set<PartitionId> down,
            Reach.Progress progress) {

        void put(Set<PartitionId> those, PartitionId partition, boolean isIn, Trace.Entry at) {
            if (isIn && core.test(partition)) {
                those.add(partition);
            } else {
                those.remove(partition);
            }
            progress.now(at.time(), unhealthy.isEmpty() && down.isEmpty());
        }
    }
}
