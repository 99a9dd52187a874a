package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MessageType;

import java.util.List;

/// A network partition along rack boundaries. Each listed rack is isolated, and the unlisted racks
/// together form one more group.
@Definition(
        "racks cannot reach each other, even within a zone; unlisted racks form one additional"
                + " group")
@Impacts(ImpactCategory.LOSS)
public record RackSplit(
        @Setting("the racks that are cut off from all others; default: every rack")
                List<String> racks,
        @Setting("the kinds of messages affected; default: all")
                List<? extends MessageType> messages)
        implements Fault, NetworkPartitionFault {

    @Override
    public Cut cut(World world, Effect effect) {
        return Cut.between(world, Domain.RACK, racks);
    }

    @Override
    public List<PartitionId> targets(World world, Effect effect) {
        return Cut.targets(world, Domain.RACK, racks);
    }

    @Override
    public String toString() {
        return Cut.said("RackSplit[racks=" + racks, messages);
    }
}
