package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Finds the failovers of live nodes: a shard is declared failed, or a leader is replaced, although
/// its node runs. If the node is paused or cut off at that time, it counts once the node returns. A
/// leader that succeeds itself is not replaced.
public final class NeedlessFailovers {

    // The maps are looked up, never iterated.
    private final Map<PartitionId, DownCause> outages = new HashMap<>();
    private final Map<PartitionId, List<Trace.Entry>> pending = new HashMap<>();
    private final Map<NodeId, PartitionId> shardsByNode = new HashMap<>();

    private final List<Trace.Entry> found = new ArrayList<>();

    /// Null if there has been none, or its node has crashed or stopped since.
    private NodeId leader;

    private NeedlessFailovers(TagFilter filter) {
        var course = filter.course();
        var truth = course.truth();
        course.on(PartitionPlaced.class)
                .then((_, it) -> shardsByNode.putIfAbsent(it.node(), it.partition()));
        course.on(PartitionDown.class).then((_, it) -> outages.put(it.partition(), it.cause()));
        course.on(PartitionUp.class).then((_, it) -> onReturn(it.partition()));
        course.on(NodeCrashed.class).then((_, it) -> onDeath(it.node()));
        course.on(NodeStopped.class).then((_, it) -> onDeath(it.node()));
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    boolean isScripted =
                            truth.onset(change).isPresent()
                                    && !outages.containsKey(change.partition());
                    if (change.to() == PartitionStatus.FAILED
                            && !isScripted
                            && filter.takes(entry, change.partition())) {
                        onFailover(change.partition(), entry);
                    }
                });
        course.on(LeaderElected.class)
                .then((entry, elected) -> {
                    if (leader != null
                            && !leader.equals(elected.node())
                            && shardsByNode.containsKey(leader)
                            && filter.takes(entry, shardsByNode.get(leader))) {
                        onFailover(shardsByNode.get(leader), entry);
                    }
                    leader = elected.node();
                });
    }

    /// The declarations and elections of a model, or of entities as shards.
    public static List<Trace.Entry> in(Trace trace) {
        var filter = TagFilter.all(trace);
        var failovers = new NeedlessFailovers(filter);
        filter.course().read();
        return failovers.found;
    }

    static Supplier<Tally> count(TagFilter filter) {
        var failovers = new NeedlessFailovers(filter);
        return () -> new Tally(failovers.found.size());
    }

    private void onFailover(PartitionId shard, Trace.Entry entry) {
        var cause = outages.get(shard);
        if (cause == null) {
            found.add(entry);
        } else if (cause == DownCause.PAUSED || cause == DownCause.CUT_OFF) {
            pending.computeIfAbsent(shard, _ -> new ArrayList<>()).add(entry);
        }
    }

    private void onReturn(PartitionId shard) {
        outages.remove(shard);
        var waiting = pending.remove(shard);
        if (waiting != null) {
            found.addAll(waiting);
        }
    }

    private void onDeath(NodeId node) {
        if (node.equals(leader)) {
            leader = null;
        }
    }
}
