package io.faultline.model.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.BucketSettings;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.FailingRecovery;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.Role;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.Wipe;
import io.faultline.model.observation.BucketObserved.BucketLost;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderReady;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.model.script.Confirm;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A leader acts, and its successor goes on where it was.
class SuccessionTest {

    private static final Selector N0 = Selector.of(new NodeId("n0"));
    private static final Selector LEADER =
            RecordCopier.in(Selector.NOBODY, "role", Optional.of(Role.COORDINATOR));

    /// n0 leads. When it is lost, another does within two seconds.
    private static Settings settings(State state, Object... changes) {
        var election =
                RecordCopier.in(
                        Elections.fiveMemberElection(),
                        "heartbeat",
                        Duration.ofMillis(500),
                        "timeout",
                        Settings.between(1000, 2000),
                        "handover",
                        new Handover(state, Duration.ofMillis(300)));
        return Settings.of(5).protocol("leadership", RecordCopier.in(election, changes));
    }

    private static boolean isRecoveryComplete(PhaseEntered entered) {
        return entered.phase() == RecoveryPhase.COMPLETE;
    }

    @Test
    void theLeaderRecoversAFailedShard() {
        var run =
                new TestRun(settings(State.REPLICATED).withHeartbeats())
                        .at(1200, new Crash(TestRun.partitions(3), Selector.NOBODY))
                        .until(8000);
        assertThat(run.brief(StatusChanged.class))
                .containsExactly(
                        "3100 StatusChanged P3 HEALTHY SUSPECTED HEARTBEAT_MISS",
                        "6100 StatusChanged P3 SUSPECTED FAILED HEARTBEAT_MISS",
                        "6325 StatusChanged P3 FAILED HEALTHY RECOVERED");
    }

    /// The buckets of n3 and n4 are where they were not at the start when the next leader takes
    /// over.
    @Test
    void noBucketIsLostAcrossALeaderChange() {
        var buckets =
                new BucketSettings(
                        14, 1, Optional.empty(), Optional.empty(), Duration.ofMillis(500));
        var run =
                new TestRun(
                                settings(State.REPLICATED)
                                        .withHeartbeats()
                                        .topology("partitions", 7, "buckets", Optional.of(buckets)))
                        .during(1200, 60_000, wipe("n3"))
                        .during(15_000, 60_000, wipe("n4"))
                        .during(30_000, 60_000, new Crash(List.of(), LEADER))
                        .until(50_000);
        assertThat(run.count(MandateTaken.class)).isGreaterThan(1);
        assertThat(run.count(BucketLost.class)).isZero();
    }

    private static Wipe wipe(String node) {
        return new Wipe(Selector.of(new NodeId(node)));
    }

    /// Its own partition is recovered by its successor, and its node started again by that.
    @Test
    void theShardOfACrashedLeaderIsRecoveredByItsSuccessor() {
        var run =
                new TestRun(settings(State.REPLICATED).withHeartbeats())
                        .at(1200, new Crash(List.of(), LEADER))
                        .until(12_000);
        assertThat(run.brief(NodeCrashed.class)).containsExactly("1200 NodeCrashed n0");
        assertThat(run.brief(MandateTaken.class)).hasSize(2).last().asString().endsWith(" 2");
        assertThat(run.trace().all(StatusChanged.class).map(StatusChanged::to))
                .containsExactly(
                        PartitionStatus.SUSPECTED, PartitionStatus.FAILED, PartitionStatus.HEALTHY);
    }

    /// P3 failed at 1000, and its entities went to the others at 1150, but it did not get its share
    /// back before the leader was lost. It gets as much from the next as it would have.
    @ParameterizedTest
    @EnumSource
    void theNextLeaderRestartsAnUnfinishedRecoveryAndLosesNoEntity(State state) {
        var run =
                new TestRun(settings(state))
                        .at(900, new Crash(TestRun.partitions(3), Selector.NOBODY))
                        .at(1000, new Confirm(TestRun.partitions(3), Optional.empty()))
                        .at(1160, new Crash(List.of(), N0))
                        .until(12_000);
        assertThat(run.trace().all(PhaseEntered.class).filter(SuccessionTest::isRecoveryComplete))
                .extracting(PhaseEntered::partition)
                .contains(TestRun.partitions(3).getFirst());
        int[] owned = {1000, 1000, 1000, 1000, 1000};
        run.trace()
                .all(EntitiesMoved.class)
                .forEach(moved -> {
                    owned[moved.from().rank()] -= moved.entities();
                    owned[moved.to().rank()] += moved.entities();
                    assertThat(owned[moved.from().rank()]).isNotNegative();
                });
        assertThat(owned[3]).isEqualTo(1000);
    }

    @ParameterizedTest
    @EnumSource
    void aNewLeaderWaitsForMembersOnlyIfItMustRebuildItsState(State state) {
        var run = new TestRun(settings(state)).at(1000, new Crash(List.of(), N0)).until(5000);
        var took = run.trace().all(LeaderReady.class).toList().getLast().took();
        // The old leader does not answer.
        assertThat(took).isEqualTo(state == State.REBUILT ? Duration.ofMillis(300) : Duration.ZERO);
    }

    /// All start again when there is no leader, and have forgotten what they knew, or not.
    @Test
    void onlyDurableLeaderStateSurvivesACrashOfAllMembers() {
        for (var state : List.of(State.REPLICATED, State.DURABLE)) {
            var run =
                    new TestRun(settings(state))
                            .at(1000, new Crash(List.of(), N0))
                            .during(
                                    1001,
                                    1100,
                                    new Crash(TestRun.partitions(1, 2, 3, 4), Selector.NOBODY))
                            .until(6000);
            var took = run.trace().all(LeaderReady.class).toList().getLast().took();
            assertThat(took.isZero()).isEqualTo(state == State.DURABLE);
        }
    }

    /// The leader is cut off in the middle of a recovery. What it goes on to decide changes nothing
    /// once there is another.
    @Test
    void aStaleLeaderMovesNoEntities() {
        var run =
                new TestRun(settings(State.REPLICATED))
                        .at(
                                1000,
                                new NetworkSplit(
                                        List.of(List.of(new NodeId("n0"))), false, List.of()))
                        .at(4000, new Confirm(TestRun.partitions(0), Optional.empty()))
                        .until(9000);
        assertThat(run.count(LeaderElected.class)).isEqualTo(2);
        assertThat(run.trace().all(EntitiesMoved.class))
                .isNotEmpty()
                .allMatch(moved -> moved.from().rank() == 0);
    }

    @Test
    void aRecoveryFaultAlsoAffectsTheNextLeader() {
        var failing =
                new FailingRecovery(TestRun.partitions(0), Optional.of(1), RecoveryPhase.DETECTING);
        var run =
                new TestRun(settings(State.REPLICATED).withHeartbeats())
                        .at(100, failing)
                        .at(1200, new Crash(List.of(), N0))
                        .until(12_000);
        assertThat(run.trace().all(PhaseEntered.class).map(PhaseEntered::phase))
                .startsWith(RecoveryPhase.DETECTING, RecoveryPhase.FAILED)
                .endsWith(RecoveryPhase.COMPLETE);
    }

    /// Clients are served on by a leader that is cut off, but its partition is of no use in truth.
    @Test
    void aShardCountsAsDownWhileItIsCutOffFromTheMajority() {
        var two = List.of(new NodeId("n0"), new NodeId("n1"));
        var run =
                new TestRun(
                                settings(State.REPLICATED)
                                        .with(Settings.workload(10, Settings.millis(1))),
                                1)
                        .at(1000, new NetworkSplit(List.of(two), false, List.of()))
                        .until(1500);
        assertThat(run.brief(PartitionDown.class))
                .containsExactly("1000 PartitionDown P0 CUT_OFF", "1000 PartitionDown P1 CUT_OFF");
        assertThat(run.count(OperationCompleted.class)).isPositive();
    }
}
