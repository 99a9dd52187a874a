package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;

/// Trace events about the commit protocol with which shards migrate buckets to each other.
/// [BucketObserved] records which shard serves a bucket.
///
/// Each owner's migrations are numbered from 1.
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

    /// Why an owner aborts a migration.
    enum AbortCause {
        /// A participant did not respond in time.
        TIMEOUT,
        /// The owner's node crashed before the decision.
        CRASH
    }

    /// @param inDoubt how long the shard had waited for the outcome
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

    enum MigrationOutcome {
        COMMITTED,
        ABORTED
    }

    /// @param took the time since the request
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

    /// Why a migration request is rejected.
    enum MigrationRefusalCause {
        /// Another migration kept the bucket locked through all retries.
        ALREADY_MIGRATING,
        /// The bucket has already been migrated to the same shard.
        ALREADY_APPLIED,
        /// The bucket belongs to another shard.
        NOT_OWNER,
        /// The shard's node is down.
        OWNER_DOWN
    }

    @Definition("a shard receives a duplicate commit for a migration that it has already applied")
    record CommitRepeated(int bucket, PartitionId partition, PartitionId from, long number)
            implements MigrationObserved {}
}
