package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MessageType;

import java.util.HashSet;
import java.util.List;

/// Some nodes are cut off from the rest, but not from each other. If only one direction is cut, the
/// connection is half open: they still hear what the others say, or are still heard.
@Definition(
        "the selected nodes can reach each other but not the rest of the cluster. `direction` is"
            + " `both`, `in` (incoming messages are lost) or `out` (outgoing messages are lost)")
@Impacts(ImpactCategory.LOSS)
public record Isolation(
        @Setting("the nodes that are isolated") Selector nodes,
        @Setting(value = "which messages are lost", byDefault = "both") Direction direction,
        @Setting("the kinds of messages affected; default: all")
                List<? extends MessageType> messages)
        implements Fault, NetworkPartitionFault {

    /// Which messages between some nodes and the rest are meant.
    public enum Direction {
        @Definition("messages to and from the nodes")
        BOTH,
        @Definition("messages to the nodes")
        IN,
        @Definition("messages from the nodes")
        OUT
    }

    private static final int REST = 0;
    private static final int CUT_OFF = 1;

    public Isolation {
        nodes.neededBy("isolation");
    }

    @Override
    public Cut cut(World world, Effect effect) {
        var chosen = new HashSet<>(effect.choose("nodes", nodes, world));
        return Cut.of(
                world,
                node -> chosen.contains(node) ? CUT_OFF : REST,
                (from, _) ->
                        switch (direction) {
                            case BOTH -> false;
                            case IN -> from == CUT_OFF;
                            case OUT -> from == REST;
                        });
    }

    @Override
    public List<PartitionId> targets(World world, Effect effect) {
        return effect.partitions("nodes", nodes, world);
    }

    @Override
    public String toString() {
        return Cut.said("Isolation[nodes=" + nodes + ", direction=" + direction, messages);
    }
}
