package io.faultline.model.script;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;

import java.time.Duration;

/// A client asks a partition for one operation.
@Definition(
        "a client sends one operation to a shard; it is an operation of the workload, if there is"
                + " one")
public record Operation(
        @Setting("the shard that receives the operation") PartitionId partition,
        @Setting("how long the operation takes") Duration service)
        implements Action {

    @Override
    public void perform(World world) {
        world.partition(partition).beAskedFor(service.toNanos());
    }
}
