package io.faultline.model.network;

import io.faultline.model.cluster.Bucket;
import io.faultline.model.cluster.PartitionId;

/// The two-phase commit messages with which shards migrate a bucket. All are unreliable: the
/// protocol retries, and the network does not retransmit. `partition` is the receiver.
public sealed interface MigrationMessage extends Message {

    /// A proposed migration, which the owner sends to the bucket's future owner and replicas.
    ///
    /// @param owner the current owner
    /// @param number the sequence number among the owner's proposals
    /// @param bucket the bucket after the migration
    record Proposal(PartitionId owner, long number, Bucket bucket) {}

    /// Asks a participant to prepare and vote.
    record Prepare(PartitionId partition, Proposal proposal) implements MigrationMessage {}

    /// A participant's yes vote.
    ///
    /// @param number the number of the proposal
    record Promise(PartitionId partition, PartitionId by, long number)
            implements MigrationMessage {}

    /// Tells a participant to apply the migration.
    record Commit(PartitionId partition, Proposal proposal) implements MigrationMessage {}

    /// Tells a participant to discard the migration.
    record Abort(PartitionId partition, Proposal proposal) implements MigrationMessage {}

    /// A participant's acknowledgement of a commit.
    ///
    /// @param number the number of the proposal
    record Done(PartitionId partition, PartitionId by, long number) implements MigrationMessage {}

    /// A participant's request for the outcome of a migration that is in doubt.
    record Inquiry(PartitionId partition, PartitionId by, Proposal proposal)
            implements MigrationMessage {}
}
