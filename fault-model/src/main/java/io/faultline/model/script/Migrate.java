package io.faultline.model.script;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;

/// A scripted action that asks a shard to migrate a bucket of keys to another shard.
@Definition("a shard is asked to transfer a bucket to another shard")
public record Migrate(
        @Setting("the index of the bucket, starting at 0") int bucket,
        @Setting("the source shard") PartitionId from,
        @Setting("the destination shard") PartitionId to)
        implements Action {

    public Migrate {
        Require.notNegative("bucket", bucket);
        if (from.equals(to)) {
            throw new IllegalArgumentException(
                    "a bucket must migrate to a different shard; got "
                            + from
                            + " as both source and destination");
        }
    }

    @Override
    public void perform(World world) {
        world.migrate(bucket, from, to);
    }
}
