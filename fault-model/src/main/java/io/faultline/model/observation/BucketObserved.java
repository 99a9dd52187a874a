package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;
import static io.faultline.model.observation.Sentence.Topic.TRUTH;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.ByAuthority;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;
import java.util.List;

/// Trace events about buckets: the coordinator's assignments, and which shards actually store and
/// serve each bucket. The two differ while messages are in transit or a shard is unreachable.
public sealed interface BucketObserved extends OfPart {

    /// @param replicas the shards other than the owner that have a copy
    @Definition(
            "the initial placement of a bucket; recorded once per bucket at the start, in order of"
                    + " bucket number")
    record BucketPlaced(int bucket, PartitionId owner, List<PartitionId> replicas, int entities)
            implements BucketObserved {}

    /// @param epoch the sequence number of the bucket's assignments
    @Definition("a controller assigns a bucket to an owner and its replicas")
    @Sentence(
            about = RECOVERY,
            value = "bucket {bucket} is assigned to {owner} in epoch {epoch}, {with}{replicas}")
    record BucketAssigned(int bucket, long epoch, PartitionId owner, List<PartitionId> replicas)
            implements BucketObserved, ByAuthority {

        /// The words that precede the replicas in the sentence.
        String with() {
            return switch (replicas.size()) {
                case 0 -> "with no replicas";
                case 1 -> "with a replica on ";
                default -> "with replicas on ";
            };
        }
    }

    /// A shard serves a bucket until it is told otherwise or its node goes down.
    ///
    /// @param epoch the epoch of the assignment
    /// @param behind how stale the shard's copy may be; 0 if it has every acknowledged write
    @Definition("a shard starts serving a bucket")
    @Sentence(
            about = TRUTH,
            value =
                    "{partition} serves bucket {bucket} in epoch {epoch}[behind?, from a copy that"
                            + " is {behind} out of date]")
    record BucketTaken(int bucket, PartitionId partition, long epoch, Duration behind)
            implements BucketObserved {}

    /// @param epoch the epoch in which the shard served the bucket
    @Definition("a shard learns that it no longer owns a bucket")
    @Sentence(about = TRUTH, value = "{partition} no longer serves bucket {bucket}")
    record BucketReleased(int bucket, PartitionId partition, long epoch)
            implements BucketObserved {}

    @Definition("a shard obtains a complete copy of a bucket")
    record BucketCopied(int bucket, PartitionId partition) implements BucketObserved {}

    @Definition("the last copy of a bucket is lost (ground truth)")
    @Sentence(about = TRUTH, value = "the last copy of bucket {bucket} is lost")
    record BucketLost(int bucket) implements BucketObserved {}
}
