package io.faultline.model.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A bucket and its latest placement. A bucket is a group of data entities that is replicated and
/// moved between shards as a unit.
///
/// @param id the bucket's number, from 0
/// @param entities the number of entities in it
/// @param epoch the version of the placement, from 1; higher in each later leadership term
/// @param owner the shard that serves it
/// @param replicas the shards that hold replicas, in no particular order
/// @param from the former owner, while a handover is pending
public record Bucket(
        int id,
        int entities,
        long epoch,
        PartitionId owner,
        List<PartitionId> replicas,
        Optional<PartitionId> from) {

    /// The owner, the replicas, and the former owner during a handover.
    public Stream<PartitionId> involvedShards() {
        return Stream.of(Stream.of(owner), replicas.stream(), from.stream()).flatMap(all -> all);
    }

    /// Returns this placement with the handover completed.
    public Bucket withHandoverCompleted() {
        return new Bucket(id, entities, epoch, owner, replicas, Optional.empty());
    }
}
