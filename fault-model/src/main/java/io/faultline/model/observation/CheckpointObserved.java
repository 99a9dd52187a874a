package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;

/// Trace events about writing checkpoints and restoring state from them. Each shard's checkpoints
/// are numbered from 1.
public sealed interface CheckpointObserved extends OfPart {

    /// @param bytes the size of the checkpoint
    @Definition("a shard captures its state and starts writing a checkpoint")
    record CheckpointBegun(PartitionId partition, int number, long bytes)
            implements CheckpointObserved {}

    /// @param took the time since the state was captured
    @Definition("a checkpoint becomes durable")
    record CheckpointWritten(PartitionId partition, int number, Duration took)
            implements CheckpointObserved {}

    @Definition("a checkpoint is aborted before it becomes durable")
    @Sentence(about = RECOVERY, value = "checkpoint {number} of {partition} is aborted: {cause}")
    record CheckpointAborted(PartitionId partition, int number, CheckpointFailure cause)
            implements CheckpointObserved {}

    /// Why a checkpoint does not become durable.
    enum CheckpointFailure {
        /// Its node has crashed.
        CRASHED,
        /// The disk has reported an error.
        DISK_ERROR,
        /// The checkpoint took too long, and was abandoned for a newer one.
        TIMED_OUT
    }

    /// @param writing the number of the checkpoint that is still being written
    @Definition("a checkpoint is skipped because the previous one is still being written")
    record CheckpointSkipped(PartitionId partition, int writing) implements CheckpointObserved {}

    /// A shard has rolled back to a checkpoint.
    ///
    /// @param number the number of the checkpoint
    /// @param lost the working time between the checkpoint and the crash
    /// @param after the time since the crash
    /// @param bytes the amount of data read
    @Definition("a shard restores its state from a checkpoint")
    @Sentence(
            about = RECOVERY,
            value =
                    "{partition} [number?rolls back to checkpoint {number}:restarts from scratch]"
                            + " and loses {lost} of work")
    record StateRestored(
            PartitionId partition, int number, Duration lost, Duration after, long bytes)
            implements CheckpointObserved {}

    @Definition("a shard fails to restore its state")
    @Sentence(about = RECOVERY, value = "{partition} fails to restore its state: {cause}")
    record StateNotRestored(PartitionId partition, RestoreFailure cause)
            implements CheckpointObserved {}

    /// Why a shard fails to restore its state.
    enum RestoreFailure {
        /// There is no checkpoint that can be read.
        NO_CHECKPOINT,
        /// The disk has reported an error.
        DISK_ERROR
    }
}
