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

/// Partitions come to be suspected, as if a failure detector had said so.
@Definition("shards are suspected, as if by a failure detector")
public record Suspect(
        @Setting("the shards that are suspected") List<PartitionId> partitions,
        @Setting("the handler that suspects them; default: the coordinator") Optional<String> by)
        implements Action {

    public Suspect {
        Require.notEmpty("suspect", "shards in 'partitions'", partitions);
    }

    @Override
    public void perform(World world) {
        var handler = world.handler(by);
        for (var partition : partitions) {
            Kronos.after(0, Turn.FAULT.of(partition), () -> handler.suspect(partition));
        }
    }
}
