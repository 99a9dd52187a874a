package io.faultline.model.recovery;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.PartitionId;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/// A pending change of bucket ownership, for a recovery or for load balancing. The target shard
/// becomes the owner once it has received copies of all the buckets.
final class BucketPlan {

    final PartitionId to;
    final Optional<IntConsumer> gift;
    final long since = Kronos.currentTime();
    final SortedSet<Integer> buckets = new TreeSet<>();
    final SortedSet<Integer> missing = new TreeSet<>();
    boolean hasBegun;
    boolean isComplete;
    Optional<Runnable> whenComplete = Optional.empty();

    /// @param gift for load balancing, receives the number of entities moved; empty for a recovery
    BucketPlan(PartitionId to, Optional<IntConsumer> gift) {
        this.to = to;
        this.gift = gift;
    }

    void withdraw(int bucket) {
        buckets.remove(bucket);
        missing.remove(bucket);
    }
}
