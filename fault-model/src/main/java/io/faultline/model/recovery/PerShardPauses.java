package io.faultline.model.recovery;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.Message;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/// A pause policy in which a recovery pauses only the recovering shard. That shard has failed, so
/// the coordinator awaits no acknowledgement. If the shard is in fact up, or restarts, it rejects
/// operations until its recovery ends.
final class PerShardPauses implements Pauses {

    private final CoordinatorContext context;
    private final long[] pauseNumbers;
    private final Set<PartitionId> pausedShards = new HashSet<>(); // never iterated

    /// @param earlier an upper bound on the pause numbers of earlier terms
    PerShardPauses(int partitions, CoordinatorContext context, long earlier) {
        this.context = context;
        this.pauseNumbers = new long[partitions];
        Arrays.fill(pauseNumbers, earlier);
    }

    @Override
    public boolean enter(PartitionId recovered) {
        if (pausedShards.add(recovered)) {
            pauseNumbers[recovered.rank()]++;
        }
        tell(recovered);
        return true;
    }

    @Override
    public void tell(PartitionId partition) {
        long pause = pauseNumbers[partition.rank()];
        context.send(
                partition,
                pausedShards.contains(partition)
                        ? new Message.Pause(partition, pause)
                        : new Message.Resume(partition, pause));
    }

    @Override
    public void leave(PartitionId recovered) {
        if (pausedShards.remove(recovered)) {
            tell(recovered);
        }
    }

    @Override
    public boolean isOver() {
        return pausedShards.isEmpty();
    }
}
