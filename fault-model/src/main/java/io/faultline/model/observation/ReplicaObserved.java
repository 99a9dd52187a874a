package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.TRUTH;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;
import io.faultline.model.observation.Observed.Traffic;

import java.time.Duration;

/// What is observed of keys that several partitions store alike, and of clients that write and read
/// them.
public sealed interface ReplicaObserved extends OfPart {

    /// @param version counts what was written to the key
    @Definition("enough replicas have acknowledged a write")
    record KeyWritten(int key, long version, Duration latency)
            implements ReplicaObserved, Traffic {}

    /// @param version the newest that they had
    /// @param missed how many newer ones had been confirmed when the read began
    /// @param stale since when, at that time, the version was no longer the newest that was
    ///   confirmed; 0 if it was
    @Definition("enough replicas have responded to a read")
    @Sentence(
            about = TRUTH,
            value =
                    "[missed?a client reads a stale value of key {key}, {missed write} and {stale}"
                            + " out of date]")
    record KeyRead(int key, long version, int missed, Duration stale, Duration latency)
            implements ReplicaObserved {}

    /// Too few replicas have confirmed a write in time. It is not undone where they have.
    @Definition("too few replicas acknowledge a write in time")
    @Sentence(
            about = TRUTH,
            value = "a write to key {key} fails: {confirmed acknowledgement}, {needed} needed")
    record WriteFailed(int key, long version, int confirmed, int needed)
            implements ReplicaObserved {}

    @Definition("too few replicas respond to a read in time")
    @Sentence(
            about = TRUTH,
            value = "a read of key {key} fails: {answered response}, {needed} needed")
    record ReadFailed(int key, int answered, int needed) implements ReplicaObserved {}

    /// @param lag since it was written
    @Definition("a replica stores a newer version of a key")
    record VersionStored(PartitionId partition, int key, long version, Duration lag)
            implements ReplicaObserved, Traffic {}

    @Definition("the last replica of a key is lost (ground truth)")
    @Sentence(about = TRUTH, value = "the last replica of key {key} is lost")
    record KeyLost(int key) implements ReplicaObserved {}
}
