package io.faultline.model.script;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;

/// An operator asks for another recovery of a failed partition.
@Definition("an operator requests another recovery of a failed shard")
public record OperatorRetry(@Setting("the shard that is recovered") PartitionId partition)
        implements Action {

    @Override
    public void perform(World world) {
        world.coordinator().operatorRetry(partition);
    }
}
