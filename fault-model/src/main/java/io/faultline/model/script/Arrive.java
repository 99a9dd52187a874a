package io.faultline.model.script;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;

import java.util.List;

/// Partitions reach the barrier.
@Definition("shards reach the barrier")
public record Arrive(@Setting("the shards that arrive") List<PartitionId> partitions)
        implements Action {

    public Arrive {
        Require.notEmpty("arrive", "shards in 'partitions'", partitions);
    }

    @Override
    public void perform(World world) {
        partitions.forEach(id -> after(id, () -> world.partition(id).arrive()));
    }

    private static void after(PartitionId id, Runnable call) {
        Kronos.after(0, Turn.DELIVERY.of(id), call);
    }
}
