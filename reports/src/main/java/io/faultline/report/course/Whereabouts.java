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

/// Where partitions are, and what has happened to them.
public final class Whereabouts {

    private final Map<PartitionId, PartitionPlaced> places = new HashMap<>();
    private final Map<NodeId, List<PartitionId>> hosted = new HashMap<>();
    private final Blame blame;

    Whereabouts(Course course) {
        course.on(PartitionPlaced.class)
                .then((_, placed) -> {
                    places.put(placed.partition(), placed);
                    hosted.computeIfAbsent(placed.node(), _ -> new ArrayList<>())
                            .add(placed.partition());
                });
        blame = new Blame(course, node -> hosted.getOrDefault(node, List.of()));
    }

    /// Where a partition is; nothing in a trace of a part of the system.
    public Optional<PartitionPlaced> of(PartitionId partition) {
        return Optional.ofNullable(places.get(partition));
    }

    /// The kind of the fault that kept a partition out when it was declared failed, until its next
    /// trouble; otherwise of the one that last kept it out, if one has.
    public Optional<String> fault(PartitionId partition) {
        return blame.kind(partition);
    }

    /// The entry with which a later fault took over from the one that took a partition out, if the
    /// partition is out and one has.
    public Optional<Trace.Entry> takeover(PartitionId partition) {
        return blame.takeover(partition);
    }
}
