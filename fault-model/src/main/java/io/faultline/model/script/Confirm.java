package io.faultline.model.script;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;

import java.util.List;
import java.util.Optional;

/// Partitions are taken to be failed, as if a failure detector had said so.
@Definition("shards are declared failed, as if by a failure detector")
public record Confirm(
        @Setting("the shards that are declared failed") List<PartitionId> partitions,
        @Setting("the handler that declares them failed; default: the coordinator")
                Optional<String> by)
        implements Action {

    public Confirm {
        Require.notEmpty("confirm", "shards in 'partitions'", partitions);
    }

    @Override
    public void perform(World world) {
        var handler = world.handler(by);
        for (var partition : partitions) {
            Kronos.after(0, Turn.FAULT.of(partition), () -> handler.confirm(partition));
        }
    }
}
