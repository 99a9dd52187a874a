package io.faultline.model.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.Constant;
import io.faultline.model.Probability;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.MessageDuplication;
import io.faultline.model.fault.MessageLoss;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.Wipe;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.BucketObserved.BucketCopied;
import io.faultline.model.observation.BucketObserved.BucketLost;
import io.faultline.model.observation.BucketObserved.BucketReleased;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.model.observation.MigrationObserved.CommitRepeated;
import io.faultline.model.observation.MigrationObserved.MigrationAborted;
import io.faultline.model.observation.MigrationObserved.MigrationBegun;
import io.faultline.model.observation.MigrationObserved.MigrationFinished;
import io.faultline.model.observation.MigrationObserved.MigrationPromised;
import io.faultline.model.observation.MigrationObserved.MigrationRefused;
import io.faultline.model.observation.MigrationObserved.MigrationSettled;
import io.faultline.model.script.Migrate;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Partitions hand buckets over to each other. Every message takes 20 ms.
class MigrationTest {

    private static final PartitionId P0 = new PartitionId(0);
    private static final PartitionId P1 = new PartitionId(1);
    private static final PartitionId P2 = new PartitionId(2);

    private static Settings with20MillisLatency(Settings settings) {
        return settings.with(Settings.network(new Constant(20e6), Probability.NEVER));
    }

    private static TestRun run(int partitions, int replicas, Object... changes) {
        return new TestRun(
                with20MillisLatency(
                        Migrations.settingsWithMigration(partitions, replicas, changes)));
    }

    private static Crash crash(PartitionId partition) {
        return new Crash(List.of(partition), Selector.NOBODY);
    }

    private static MessageLoss lossOf(MessageKind kind) {
        return new MessageLoss(new Probability(1), List.of(kind), Selector.NOBODY, Selector.NOBODY);
    }

    /// Bucket 0 has a replica on P1, and P2 gets one for that of the new owner.
    @Test
    void replicasParticipateInThePreparePhase() {
        var run = run(3, 1).at(0, new Migrate(0, P0, P2)).until(1000);
        assertThat(run.brief(MigrationPromised.class, BucketTaken.class, MigrationFinished.class))
                .containsExactly(
                        "20 MigrationPromised 0 P1 P0 1",
                        "20 MigrationPromised 0 P2 P0 1",
                        "60 BucketTaken 0 P2 2 0",
                        "80 MigrationFinished 0 P0 P2 1 80");
        assertThat(run.count(BucketLost.class)).isZero();
    }

    @Test
    void migratingToAReplicaSwapsRolesWithoutCopyingTheBucket() {
        var run =
                run(3, 1).at(0, new Migrate(0, P0, P1)).at(500, new Migrate(0, P1, P0)).until(1000);
        assertThat(run.count(MigrationFinished.class)).isEqualTo(2);
        assertThat(run.count(BucketCopied.class)).isZero();
    }

    /// The decision is lost twice, and comes a third time after 200 ms.
    @Test
    void aCommitIsRetransmittedUntilItArrives() {
        var lost = lossOf(MessageKind.MIGRATION_COMMIT);
        var run = run(2, 0).at(0, new Migrate(0, P0, P1)).during(0, 200, lost).until(1000);
        assertThat(run.brief(BucketReleased.class, BucketTaken.class, MigrationFinished.class))
                .containsExactly(
                        "40 BucketReleased 0 P0 1",
                        "260 BucketTaken 0 P1 2 0",
                        "280 MigrationFinished 0 P0 P1 1 280");
    }

    @Test
    void duplicatedMessagesTakeEffectOnlyOnce() {
        var twice =
                new MessageDuplication(
                        new Probability(1),
                        1,
                        new Constant(30e6),
                        List.of(),
                        Selector.NOBODY,
                        Selector.NOBODY);
        var run =
                run(2, 0)
                        .at(0, twice)
                        .at(0, new Migrate(0, P0, P1))
                        .at(500, new Migrate(0, P1, P0))
                        .until(2000);
        assertThat(run.count(BucketTaken.class)).isEqualTo(2);
        assertThat(run.count(CommitRepeated.class)).isEqualTo(2);
        assertThat(run.count(MigrationSettled.class)).isEqualTo(2);
    }

    /// It had promised to take the bucket at 20 ms, and asks again as soon as it is back.
    @Test
    void anInDoubtShardAsksForTheOutcomeAfterItsRestart() {
        var run = run(2, 0).at(0, new Migrate(0, P0, P1)).during(30, 5000, crash(P1)).until(6000);
        assertThat(run.brief(MigrationSettled.class, BucketTaken.class))
                .contains(
                        "5040 MigrationSettled 0 P1 P0 1 COMMITTED 5020",
                        "5040 BucketTaken 0 P1 2 0");
        assertThat(run.count(MigrationAborted.class)).isZero();
    }

    /// What is not written down yet is as if it had never been.
    @Test
    void aCrashBeforeThePromiseIsPersistedAbortsTheMigration() {
        var run =
                run(2, 0, "prepare", new Constant(50e6))
                        .at(0, new Migrate(0, P0, P1))
                        .during(30, 1000, crash(P1))
                        .until(2000);
        assertThat(run.count(MigrationPromised.class)).isZero();
        assertThat(run.brief(MigrationAborted.class))
                .containsExactly("100 MigrationAborted 0 P0 P1 1 TIMEOUT");
    }

    @Test
    void aCrashBeforeTheDecisionIsPersistedAbortsTheMigration() {
        var run =
                run(2, 0, "write", new Constant(50e6))
                        .at(0, new Migrate(0, P0, P1))
                        .during(60, 1000, crash(P0))
                        .until(2000);
        assertThat(run.brief(MigrationAborted.class))
                .containsExactly("1000 MigrationAborted 0 P0 P1 1 CRASH");
        assertThat(run.brief(MigrationSettled.class))
                .containsExactly("1020 MigrationSettled 0 P1 P0 1 ABORTED 1000");
    }

    /// Its letter is lost and it crashes before it could take the bucket back.
    @Test
    void restoreOnTimeoutCanLoseABucketWhenTheOwnerCrashes() {
        var lost = lossOf(MessageKind.MIGRATION_COMMIT);
        var legacy = run(2, 0, "policy", CommitPolicy.RESTORE_ON_TIMEOUT);
        legacy.at(0, lost).at(0, new Migrate(0, P0, P1)).during(50, 1000, crash(P0)).until(2000);
        assertThat(legacy.brief(BucketLost.class)).containsExactly("1100 BucketLost 0");
        var presumed = run(2, 0).at(0, lost).at(0, new Migrate(0, P0, P1));
        assertThat(presumed.during(50, 1000, crash(P0)).until(2000).count(BucketLost.class))
                .isZero();
    }

    /// What an owner cannot read in its log when it is back is as if it had never been written.
    private static TestRun runWithLogLoss(long crash) {
        var run = run(2, 0).at(0, new Migrate(0, P0, P1)).during(crash, 1000, crash(P0)).until(500);
        var owner = run.world().members().getFirst().resident(Holder.class, _ -> true);
        assertThat(owner.shelf().outgoingMigrations).hasSize(1);
        owner.shelf().outgoingMigrations.clear();
        return run.until(2000);
    }

    /// The partition in doubt asks at 1020 ms.
    @Test
    void aMigrationIsAbortedIfTheOwnerLosesItsProposalRecord() {
        assertThat(runWithLogLoss(30).brief(MigrationSettled.class))
                .containsExactly("1060 MigrationSettled 0 P1 P0 1 ABORTED 1040");
    }

    @Test
    void losingTheDecisionRecordLeavesABucketWithTwoOwners() {
        assertThat(runWithLogLoss(50).brief(BucketTaken.class))
                .containsExactly(
                        "60 BucketTaken 0 P1 2 0",
                        "1000 BucketTaken 0 P0 1 0",
                        "1000 BucketTaken 1 P0 1 0");
    }

    @Test
    void wipingANodeLosesItsUnreplicatedBuckets() {
        var run = run(2, 0).at(100, new Wipe(Selector.of(new NodeId("n0")))).until(200);
        assertThat(run.brief(BucketLost.class))
                .containsExactly("100 BucketLost 0", "100 BucketLost 1");
    }

    @Test
    void aMigrationIsRefusedIfTheSourceIsDownOrNotTheOwner() {
        var run =
                run(2, 0)
                        .at(0, new Migrate(2, P0, P1))
                        .during(10, 500, crash(P0))
                        .at(20, new Migrate(0, P0, P1))
                        .until(1000);
        assertThat(run.brief(MigrationRefused.class))
                .containsExactly(
                        "0 MigrationRefused 2 P0 P1 NOT_OWNER",
                        "20 MigrationRefused 0 P0 P1 OWNER_DOWN");
    }

    /// An owner waits for the lock and for promises together no longer than that.
    @Test
    void theTotalTimeoutCoversWaitingForTheLockAndForPromises() {
        var run =
                run(2, 0, "retries", 100, "total", Duration.ofMillis(100))
                        .at(0, new Migrate(0, P0, P1))
                        .at(10, new Migrate(0, P0, P1));
        run.during(0, 500, crash(P1)).until(1000);
        assertThat(run.brief(MigrationAborted.class))
                .containsExactly(
                        "100 MigrationAborted 0 P0 P1 1 TIMEOUT",
                        "110 MigrationAborted 0 P0 P1 2 TIMEOUT");
    }

    /// 1000 migrations of one bucket, there and back, leave nothing behind.
    @Test
    void finishedMigrationsLeaveNoStateBehind() {
        var run = run(2, 0);
        for (int i = 0; i < 1000; i++) {
            run.at(100 * i, i % 2 == 0 ? new Migrate(0, P0, P1) : new Migrate(0, P1, P0));
        }
        run.until(101_000);
        assertThat(run.count(MigrationBegun.class)).isEqualTo(1000);
        assertThat(run.count(MigrationFinished.class)).isEqualTo(1000);
        var holders =
                run.world().members().stream().map(node -> node.resident(Holder.class, _ -> true));
        assertThat(holders).allMatch(Holder::isAtRest);
    }

    @Test
    void periodicMigrationsNeverTargetTheSourceShard() {
        var run = run(3, 0, "every", Optional.of(new Constant(100e6))).until(10_000);
        assertThat(run.count(MigrationFinished.class)).isGreaterThan(200);
        assertThat(run.trace().all(MigrationBegun.class))
                .noneMatch(begun -> begun.from().equals(begun.to()));
    }

    @Test
    void aMigrationToTheSameShardOrATooShortTotalTimeoutIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Migrate(0, P1, P1))
                .withMessage(
                        "a bucket must migrate to a different shard; got P1 as both source and"
                                + " destination");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        Migrations.settingsWithMigration(2, 0, "total", Duration.ofMillis(99)))
                .withMessage("total must not be shorter than phase");
    }
}
