package io.faultline.model.detector.watch;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.cluster.PartitionId;

import java.util.List;

/// The first partition of each block of ranks watches the others of its block, and the coordinator
/// watches those first ones.
@Definition(
        "the first shard in each block of `fanOut` ranks watches that block; the coordinator"
                + " watches these first shards")
public record Tree(
        @Setting(value = "the number of shards per block, including the watcher", byDefault = "100")
                int fanOut)
        implements Watch {

    public Tree {
        Require.atLeast(2, "fanOut", fanOut);
    }

    @Override
    public List<PartitionId> watchersOf(PartitionId partition, int total) {
        int place = partition.rank() % fanOut;
        return place == 0 ? List.of() : List.of(new PartitionId(partition.rank() - place));
    }

    @Override
    public int accusers(int total) {
        return 1;
    }

    /// The head of a block may have failed with others of it.
    @Override
    public int waves(int atOnce) {
        return Math.min(2, Math.max(1, atOnce));
    }
}
