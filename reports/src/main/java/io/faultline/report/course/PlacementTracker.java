package io.faultline.report.course;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.PartitionPlaced;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tracks, while a trace is replayed, which node hosts each shard and which fault is to blame for
/// the shard's latest outage (see [FaultBlameTracker]).
public final class PlacementTracker {

    private final Map<PartitionId, PartitionPlaced> placements = new HashMap<>();
    private final Map<NodeId, List<PartitionId>> shardsByNode = new HashMap<>();
    private final FaultBlameTracker blame;

    PlacementTracker(Course course) {
        course.on(PartitionPlaced.class)
                .then((_, placed) -> {
                    placements.put(placed.partition(), placed);
                    shardsByNode
                            .computeIfAbsent(placed.node(), _ -> new ArrayList<>())
                            .add(placed.partition());
                });
        blame = new FaultBlameTracker(course, node -> shardsByNode.getOrDefault(node, List.of()));
    }

    /// The placement of a shard; empty if the trace covers only a part of the system.
    public Optional<PartitionPlaced> placementOf(PartitionId partition) {
        return Optional.ofNullable(placements.get(partition));
    }

    /// The kind of the fault that kept a shard down when it was declared failed, until its next
    /// outage; otherwise the kind of the fault that last kept it down, if any.
    public Optional<String> responsibleFaultKind(PartitionId partition) {
        return blame.faultKind(partition);
    }

    /// The entry at which a later fault took over from the fault that took a shard down; empty if
    /// the shard is up or no fault has taken over.
    public Optional<Trace.Entry> blameTransferEntry(PartitionId partition) {
        return blame.blameTransferEntry(partition);
    }
}
