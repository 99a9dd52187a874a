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

    final PartitionId targetShard;
    final Optional<IntConsumer> balancingCallback;
    final long startedAt = Kronos.currentTime();
    final SortedSet<Integer> buckets = new TreeSet<>();
    final SortedSet<Integer> missingBuckets = new TreeSet<>();
    boolean hasBegun;
    boolean isComplete;
    Optional<Runnable> whenComplete = Optional.empty();

    /// @param balancingCallback for load balancing, receives the number of entities moved; empty
    ///   for a recovery
    BucketPlan(PartitionId targetShard, Optional<IntConsumer> balancingCallback) {
        this.targetShard = targetShard;
        this.balancingCallback = balancingCallback;
    }

    void removeBucket(int bucket) {
        buckets.remove(bucket);
        missingBuckets.remove(bucket);
    }
}
