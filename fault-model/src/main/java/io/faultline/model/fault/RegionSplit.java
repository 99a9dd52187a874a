package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MessageType;

import java.util.List;

/// The regions fall apart: no message crosses from one to another. Regions that are not named form
/// one more together.
@Definition("regions cannot reach each other; unlisted regions form one additional group")
@Impacts(ImpactCategory.LOSS)
public record RegionSplit(
        @Setting("the regions that are cut off from all others; default: every region")
                List<String> regions,
        @Setting("the kinds of messages affected; default: all")
                List<? extends MessageType> messages)
        implements Fault, NetworkPartitionFault {

    @Override
    public Cut cut(World world, Effect effect) {
        return Cut.between(world, Domain.REGION, regions);
    }

    @Override
    public List<PartitionId> targets(World world, Effect effect) {
        return Cut.targets(world, Domain.REGION, regions);
    }

    @Override
    public String toString() {
        return Cut.said("RegionSplit[regions=" + regions, messages);
    }
}
