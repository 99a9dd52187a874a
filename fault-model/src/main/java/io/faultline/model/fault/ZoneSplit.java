package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MessageType;

import java.util.List;

/// The zones fall apart: no message crosses from one to another. Zones that are not named form one
/// more together.
@Definition("zones cannot reach each other; unlisted zones form one additional group")
@Impacts(ImpactCategory.LOSS)
public record ZoneSplit(
        @Setting("the zones that are cut off from all others; default: every zone")
                List<String> zones,
        @Setting("the kinds of messages affected; default: all")
                List<? extends MessageType> messages)
        implements Fault, NetworkPartitionFault {

    @Override
    public Cut cut(World world, Effect effect) {
        return Cut.between(world, Domain.ZONE, zones);
    }

    @Override
    public List<PartitionId> targets(World world, Effect effect) {
        return Cut.targets(world, Domain.ZONE, zones);
    }

    @Override
    public String toString() {
        return Cut.said("ZoneSplit[zones=" + zones, messages);
    }
}
