package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;

/// The messages between the job scheduler and the shards that run its jobs.
public sealed interface JobMessage extends Message {

    /// Tells a shard to start a job.
    record Start(PartitionId partition, String job) implements JobMessage {}

    /// Tells a shard to stop a job that has been reassigned.
    record Stop(PartitionId partition, String job) implements JobMessage {}

    /// Asks for the jobs of a shard that has restarted.
    record Ask(PartitionId partition) implements JobMessage {}
}
