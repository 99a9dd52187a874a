package io.faultline.model.script;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;

import java.util.List;

/// Partitions are heard from, which speaks for them: what was reported of them so far counts no
/// more, and suspicion ends.
@Definition(
        "a sign of life arrives from shards: earlier reports are discarded, and any suspicion is"
                + " cleared")
public record SignOfLife(@Setting("the shards that are heard from") List<PartitionId> partitions)
        implements Action {

    public SignOfLife {
        Require.notEmpty("sign-of-life", "shards in 'partitions'", partitions);
    }

    @Override
    public void perform(World world) {
        for (var partition : partitions) {
            Kronos.after(0, Turn.FAULT.of(partition), () -> world.coordinator().alive(partition));
        }
    }
}
