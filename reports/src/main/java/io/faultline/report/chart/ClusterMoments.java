package io.faultline.report.chart;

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

/// The instants that the cluster diagram of a large system must show exactly, although it skips
/// most changes.
///
/// @param worst the first instant with the most unhealthy shards; empty if there never are any
/// @param beforeCalm the changes after which nothing changes for a while
record ClusterMoments(Optional<SimTime> worst, Set<SimTime> beforeCalm) {

    /// @param calm how many nanoseconds without a change count as a while
    static ClusterMoments of(Trace trace, long calm) {
        var down = new HashSet<PartitionId>(); // counted, never iterated
        var unhealthy = new HashSet<PartitionId>(); // counted, never iterated
        var beforeCalm = new HashSet<SimTime>(); // asked for members, never iterated
        Optional<SimTime> worst = Optional.empty();
        int most = 0;
        var changes =
                trace.only(PartitionDown.class, PartitionUp.class, StatusChanged.class).iterator();
        var next = changes.hasNext() ? changes.next() : null;
        while (next != null) {
            var now = next.time();
            switch (next.what()) {
                case PartitionDown it -> down.add(it.partition());
                case PartitionUp it -> down.remove(it.partition());
                case StatusChanged it when it.to() == PartitionStatus.HEALTHY ->
                        unhealthy.remove(it.partition());
                case StatusChanged it -> unhealthy.add(it.partition());
                default -> throw new AssertionError(next);
            }
            next = changes.hasNext() ? changes.next() : null;
            long quiet = next == null ? Long.MAX_VALUE : next.time().nanos() - now.nanos();
            if (quiet > 0 && down.size() + unhealthy.size() > most) {
                most = down.size() + unhealthy.size();
                worst = Optional.of(now);
            }
            if (quiet > calm) {
                beforeCalm.add(now);
            }
        }
        return new ClusterMoments(worst, beforeCalm);
    }

    boolean mustShow(SimTime time) {
        return beforeCalm.contains(time) || worst.equals(Optional.of(time));
    }
}
