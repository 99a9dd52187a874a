package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;

/// What is observed of buckets that their owners hand over to each other. Who serves them and when
/// is observed as of all buckets ([BucketObserved]).
///
/// The migrations of an owner are numbered from 1.
public sealed interface MigrationObserved extends OfPart {

    @Definition("an owner starts migrating a bucket")
    @Sentence(about = RECOVERY, value = "{from} starts migrating bucket {bucket} to {to}")
    record MigrationBegun(int bucket, PartitionId from, PartitionId to, long number)
            implements MigrationObserved {}

    @Definition(
            "a shard prepares for a migration: it agrees to follow the owner's decision and is in"
                    + " doubt until it learns the outcome")
    @Sentence(
            about = RECOVERY,
            value = "{partition} is prepared for bucket {bucket} and awaits the decision of {from}")
    record MigrationPromised(int bucket, PartitionId partition, PartitionId from, long number)
            implements MigrationObserved {}

    @Definition("an owner commits a migration")
    @Sentence(about = RECOVERY, value = "{from} commits the migration of bucket {bucket} to {to}")
    record MigrationCommitted(int bucket, PartitionId from, PartitionId to, long number)
            implements MigrationObserved {}

    @Definition("an owner aborts a migration and keeps the bucket")
    @Sentence(about = RECOVERY, value = "{from} aborts the migration of bucket {bucket}: {cause}")
    record MigrationAborted(
            int bucket, PartitionId from, PartitionId to, long number, AbortCause cause)
            implements MigrationObserved {}

    /// Why an owner keeps a bucket.
    enum AbortCause {
        /// An answer did not come in time.
        TIMEOUT,
        /// Its node crashed before it had decided.
        CRASH
    }

    /// @param inDoubt for how long it had not known
    @Definition("a shard learns the outcome of a migration")
    @Sentence(
            about = RECOVERY,
            value =
                    "[inDoubt?{partition} learns that the migration of bucket {bucket} was"
                            + " {outcome}, after {inDoubt} in doubt]")
    record MigrationSettled(
            int bucket,
            PartitionId partition,
            PartitionId from,
            long number,
            MigrationOutcome outcome,
            Duration inDoubt)
            implements MigrationObserved {}

    /// What can come of a migration.
    enum MigrationOutcome {
        COMMITTED,
        ABORTED
    }

    /// @param took since it was asked for
    @Definition("the former owner learns that all participants have applied the migration")
    @Sentence(
            about = RECOVERY,
            value = "{from} finishes migrating bucket {bucket} to {to} after {took}")
    record MigrationFinished(
            int bucket, PartitionId from, PartitionId to, long number, Duration took)
            implements MigrationObserved {}

    @Definition("a shard rejects a request to migrate a bucket")
    @Sentence(
            about = RECOVERY,
            value = "{from} refuses to migrate bucket {bucket} to {to}: {cause}")
    record MigrationRefused(
            int bucket, PartitionId from, PartitionId to, MigrationRefusalCause cause)
            implements MigrationObserved {}

    /// Why a migration is not begun.
    enum MigrationRefusalCause {
        /// The bucket is being handed over all the time.
        ALREADY_MIGRATING,
        /// It was handed over already, to the same partition.
        ALREADY_APPLIED,
        /// It belongs to another partition.
        NOT_OWNER,
        /// The node of the partition is down.
        OWNER_DOWN
    }

    @Definition("a shard receives a duplicate commit for a migration that it has already applied")
    record CommitRepeated(int bucket, PartitionId partition, PartitionId from, long number)
            implements MigrationObserved {}
}
