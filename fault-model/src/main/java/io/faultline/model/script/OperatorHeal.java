package io.faultline.model.script;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;

/// An operator repairs a partition by hand, starting its node again if it is down, and declares it
/// healthy. Nothing comes of it while the node is wiped or in an outage of stated length, since it
/// cannot be started.
@Definition("an operator starts the node if it is down, and declares the shard healthy")
public record OperatorHeal(@Setting("the shard that is healed") PartitionId partition)
        implements Action {

    @Override
    public void perform(World world) {
        world.partition(partition).host().restart();
        world.coordinator().operatorHeal(partition);
    }
}
