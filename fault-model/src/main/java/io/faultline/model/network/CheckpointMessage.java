package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;

/// The messages with which the coordinator has a shard restore its state from a checkpoint.
public sealed interface CheckpointMessage extends Message {

    /// Asks a shard to restore its state.
    ///
    /// @param number the sequence number of the request, which identifies stale responses
    record Restore(PartitionId partition, long number) implements CheckpointMessage {}

    /// Reports whether the shard has restored its state.
    ///
    /// @param number the sequence number of the request
    record Restored(PartitionId partition, long number, boolean succeeded)
            implements CheckpointMessage {}
}
