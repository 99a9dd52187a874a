package io.faultline.model.detector.watch;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.cluster.PartitionId;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Each partition is watched by those that follow it by rank, the first ones following the last.
@Definition("the next `neighbours` shards by rank, wrapping around at the end")
public record Ring(
        @Setting(value = "the number of successors that watch each shard", byDefault = "3")
                int neighbours,
        @Setting(
                        value =
                                "the number of watchers that must accuse a shard before the"
                                        + " coordinator accepts the accusation",
                        byDefault = "1")
                int accusers,
        @Setting("how watchers vote; default: a watcher's vote stands until the watcher changes it")
                Optional<Votes> votes)
        implements Watch {

    public Ring {
        Require.atLeast(1, "neighbours", neighbours);
        if (accusers < 1 || accusers > neighbours) {
            throw new IllegalArgumentException(
                    "accusers must be from 1 to the number of watchers; got %s for %s watchers"
                            .formatted(accusers, neighbours));
        }
    }

    @Override
    public int accusers(int total) {
        return accusers;
    }

    @Override
    public List<PartitionId> watchersOf(PartitionId partition, int total) {
        return IntStream.rangeClosed(1, Math.min(neighbours, total - 1))
                .mapToObj(i -> new PartitionId((partition.rank() + i) % total))
                .toList();
    }

    /// Of a row of partitions that fail together, the last few are found by those behind it, and
    /// when they have recovered they find the ones before.
    @Override
    public int waves(int atOnce) {
        return Math.max(1, Math.ceilDiv(atOnce, neighbours - accusers + 1));
    }
}
