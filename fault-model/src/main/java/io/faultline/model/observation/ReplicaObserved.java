package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.TRUTH;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;
import io.faultline.model.observation.Observed.Traffic;

import java.time.Duration;

/// Trace events about the leaderless, quorum-replicated key-value store: clients' reads and writes,
/// and the versions that replicas store.
public sealed interface ReplicaObserved extends OfPart {

    /// @param version the sequence number among the key's writes
    @Definition("enough replicas have acknowledged a write")
    record KeyWritten(int key, long version, Duration latency)
            implements ReplicaObserved, Traffic {}

    /// @param version the newest version among the responses
    /// @param missed how many newer versions had been acknowledged when the read began
    /// @param stale how long the version had been superseded at that time; 0 if it was current
    @Definition("enough replicas have responded to a read")
    @Sentence(
            about = TRUTH,
            value =
                    "[missed?a client reads a stale value of key {key}, {missed write} and {stale}"
                            + " out of date]")
    record KeyRead(int key, long version, int missed, Duration stale, Duration latency)
            implements ReplicaObserved {}

    /// A write has missed its quorum. Replicas that stored it do not roll it back.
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

    /// @param lag the time since the write
    @Definition("a replica stores a newer version of a key")
    record VersionStored(PartitionId partition, int key, long version, Duration lag)
            implements ReplicaObserved, Traffic {}

    @Definition("the last replica of a key is lost (ground truth)")
    @Sentence(about = TRUTH, value = "the last replica of key {key} is lost")
    record KeyLost(int key) implements ReplicaObserved {}
}
