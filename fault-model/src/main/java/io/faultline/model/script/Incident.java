package io.faultline.model.script;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.PeerObserved.Trouble;

import java.util.List;

/// A scripted action that reports to one peer that other peers have a problem of the given kind, so
/// that the peer starts to remedy the problem.
@Definition("a peer is notified of a problem with other peers")
public record Incident(
        @Setting("the node that is notified") NodeId by,
        @Setting("the kind of problem") Trouble trouble,
        @Setting("the affected nodes") List<NodeId> nodes,
        @Setting(value = "whether every remedy hangs instead of completing", byDefault = "false")
                boolean stuck)
        implements Action {

    public Incident {
        if (nodes.isEmpty() || nodes.contains(by)) {
            throw new IllegalArgumentException(
                    "an incident must list one or more nodes, not including " + by);
        }
    }

    @Override
    public void perform(World world) {
        var peers = nodes.stream().map(node -> world.node(node).index()).toList();
        world.peer(by).report(trouble, peers, stuck);
    }
}
