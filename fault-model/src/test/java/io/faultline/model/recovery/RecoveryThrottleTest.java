package io.faultline.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.RandomStreams;
import io.faultline.model.Probability;
import io.faultline.model.Rate;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.Healing;
import io.faultline.model.detector.SuspicionPolicy;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.Isolation;
import io.faultline.model.fault.Isolation.Direction;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.MemberObserved.Brake;
import io.faultline.model.observation.MemberObserved.RecoveryHeldBack;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.LockReleased;
import io.faultline.model.observation.Observed.LockTimedOut;
import io.faultline.model.observation.Observed.LockWithdrawn;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.quorum.Ungated;
import io.faultline.model.recovery.RecoverySettings.Contention;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What holds recoveries back, and that they go on when it does no longer. Partitions fail at 1000
/// as reports say, and a recovery takes 225 ms.
class RecoveryThrottleTest {

    private static final Selector NOBODY = Selector.NOBODY;

    private static final BrakeSettings NO_THROTTLE =
            new BrakeSettings(
                    Optional.empty(), Optional.empty(), 1, Probability.NEVER, Optional.empty());

    private static Settings settings(Object... brakes) {
        return Settings.of(8)
                .suspicion("policy", SuspicionPolicy.COUNTING)
                .recovery(
                        "maxConcurrent",
                        8,
                        "brakes",
                        Optional.of(RecordCopier.in(NO_THROTTLE, brakes)));
    }

    private static List<String> recoveryEvents(TestRun run) {
        return run.brief(RecoveryHeldBack.class, LockGranted.class);
    }

    @Test
    void withoutThrottlingAllRecoveriesStartAtOnce() {
        assertThat(recoveryEvents(new TestRun(settings()).twoReports(1000, 0, 1, 2).until(60_000)))
                .containsExactly(
                        "1000 LockGranted P0 0", "1000 LockGranted P1 0", "1000 LockGranted P2 0");
    }

    @Test
    void aRateLimitStaggersRecoveries() {
        var rate = settings("rate", Optional.of(new Rate(0.1)));
        assertThat(recoveryEvents(new TestRun(rate).twoReports(1000, 0, 1, 2).until(60_000)))
                .containsExactly(
                        "1000 LockGranted P0 0",
                        "1000 RecoveryHeldBack P1 RATE",
                        "1000 RecoveryHeldBack P2 RATE",
                        "11000 LockGranted P1 10000",
                        "21000 LockGranted P2 20000");
    }

    @Test
    void recoveriesWithinTheBurstLimitStartAtOnce() {
        var rate = settings("rate", Optional.of(new Rate(0.1)), "burst", 2);
        var run = new TestRun(rate).twoReports(1000, 0, 1, 2).twoReports(45_000, 3, 4);
        assertThat(run.until(60_000).brief(LockGranted.class))
                .containsExactly(
                        "1000 LockGranted P0 0",
                        "1000 LockGranted P1 0",
                        "11000 LockGranted P2 10000",
                        "45000 LockGranted P3 0",
                        "45000 LockGranted P4 0");
    }

    /// P0 and P7 have P1 as their heir, and P4 has P5.
    @Test
    void aPerNodeLimitOfOneSerialisesRecoveriesThatShareANode() {
        var perNode = settings("perNode", Optional.of(1)).recovery("spread", Optional.of(1));
        assertThat(recoveryEvents(new TestRun(perNode).twoReports(1000, 0, 4, 7).until(60_000)))
                .containsExactly(
                        "1000 LockGranted P0 0",
                        "1000 LockGranted P4 0",
                        "1000 RecoveryHeldBack P7 NODE",
                        "1225 LockGranted P7 225");
    }

    @Test
    void withUnlimitedSpreadEveryRecoveryCountsAgainstTheConcurrencyLimitOfEveryNode() {
        var perNode = settings("perNode", Optional.of(2));
        assertThat(
                        new TestRun(perNode)
                                .twoReports(1000, 0, 4, 7)
                                .until(60_000)
                                .brief(LockGranted.class))
                .containsExactly(
                        "1000 LockGranted P0 0",
                        "1000 LockGranted P4 0",
                        "1225 LockGranted P7 225");
    }

    /// Each takes 10 s, and the usual `lockTimeout` is 5 s.
    @Test
    void aThrottledRecoveryWaitsBeyondTheLockTimeout() {
        var slow =
                new PhaseDurations(
                        Settings.millis(0),
                        Settings.millis(10_000),
                        Settings.millis(0),
                        Settings.millis(0));
        var one = settings().recovery("maxConcurrent", 1, "phases", slow);
        var run = new TestRun(one).twoReports(1000, 0, 1, 2).until(60_000);
        assertThat(recoveryEvents(run))
                .containsExactly(
                        "1000 LockGranted P0 0",
                        "1000 RecoveryHeldBack P1 CLUSTER",
                        "1000 RecoveryHeldBack P2 CLUSTER",
                        "11000 LockGranted P1 10000",
                        "21000 LockGranted P2 20000");
        assertThat(run.count(LockTimedOut.class)).isZero();
        var control = new TestRun(one.recovery("brakes", Optional.empty()));
        assertThat(control.twoReports(1000, 0, 1, 2).until(60_000).count(LockTimedOut.class))
                .isPositive();
    }

    /// Of eight, six are three quarters.
    @Test
    void noRecoveryStartsWhileTooFewShardsAreAlive() {
        var floor = settings("alive", new Probability(0.75));
        var run = new TestRun(floor).twoReports(1000, 0, 1).twoReports(1100, 2);
        assertThat(recoveryEvents(run.until(60_000)))
                .containsExactly(
                        "1000 LockGranted P0 0",
                        "1000 LockGranted P1 0",
                        "1100 RecoveryHeldBack P2 FLOOR",
                        "1225 LockGranted P2 125");
    }

    private static Settings twoZoneSettings(Healing healing, Object... brakes) {
        return settings(brakes)
                .withHeartbeats()
                .topology("zones", 2)
                .protocol("quorum", new Ungated())
                .suspicion("healing", healing);
    }

    /// The nodes of a zone are down, or cut off, from 1200 to 20200. They send heartbeats at 20500.
    private static final Selector Z1 =
            Selector.of(new NodeId("n4"), new NodeId("n5"), new NodeId("n6"), new NodeId("n7"));

    private static final Fault ZONE_CRASH = new Crash(List.of(), Z1);
    private static final Fault ISOLATION = new Isolation(Z1, Direction.BOTH, List.of());

    static Stream<Arguments> floors() {
        return Stream.of(
                Arguments.of("notWhole", Optional.of(Domain.ZONE)),
                Arguments.of("alive", new Probability(0.6)));
    }

    @ParameterizedTest
    @MethodSource("floors")
    void recoveriesOfAWholeFailedZoneWaitUntilItsHeartbeatsResume(String name, Object floor) {
        var run =
                new TestRun(twoZoneSettings(Healing.BY_RECOVERY, name, floor))
                        .during(1200, 20_200, ZONE_CRASH);
        assertThat(recoveryEvents(run.until(60_000)))
                .containsExactly(
                        "6100 RecoveryHeldBack P4 FLOOR",
                        "6100 RecoveryHeldBack P5 FLOOR",
                        "6100 RecoveryHeldBack P6 FLOOR",
                        "6100 RecoveryHeldBack P7 FLOOR",
                        "20500 LockGranted P4 14400",
                        "20500 LockGranted P5 14400",
                        "20500 LockGranted P6 14400",
                        "20500 LockGranted P7 14400");
        var unbraked =
                new TestRun(twoZoneSettings(Healing.BY_RECOVERY)).during(1200, 20_200, ZONE_CRASH);
        assertThat(unbraked.until(60_000).brief(NodeRestarted.class))
                .startsWith("6325 NodeRestarted n4 2");
    }

    @ParameterizedTest
    @MethodSource("floors")
    void throttlingAvoidsMovingEntitiesOfAZoneThatReconnects(String name, Object floor) {
        var run =
                new TestRun(twoZoneSettings(Healing.BY_HEARTBEAT, name, floor))
                        .during(1200, 20_200, ISOLATION);
        assertThat(run.until(60_000).count(EntitiesMoved.class)).isZero();
        assertThat(run.count(PhaseEntered.class)).isZero();
        assertThat(run.brief(LockGranted.class, LockWithdrawn.class))
                .containsExactly(
                        "20500 LockWithdrawn P4",
                        "20500 LockWithdrawn P5",
                        "20500 LockWithdrawn P6",
                        "20500 LockWithdrawn P7");
        var unbraked =
                new TestRun(twoZoneSettings(Healing.BY_HEARTBEAT)).during(1200, 20_200, ISOLATION);
        assertThat(unbraked.until(60_000).count(EntitiesMoved.class)).isPositive();
    }

    /// One node is lost of a zone, so the zone is not whole.
    @Test
    void recoveriesInAPartlyFailedZoneAreNotThrottled() {
        var zone = twoZoneSettings(Healing.BY_RECOVERY, "notWhole", Optional.of(Domain.ZONE));
        var run = new TestRun(zone).at(1200, new Crash(TestRun.partitions(4, 5, 6), NOBODY));
        assertThat(recoveryEvents(run.until(60_000)))
                .hasSize(3)
                .allMatch(line -> line.startsWith("6100 Lock"));
    }

    /// Partitions fail at random, again and again, with all brakes at once.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyThrottledShardIsEventuallyRecovered(long seed) {
        var all =
                settings(
                                "perNode",
                                Optional.of(1),
                                "rate",
                                Optional.of(new Rate(2)),
                                "alive",
                                new Probability(0.25))
                        .recovery("spread", Optional.of(2), "attempts", 100)
                        .recovery("phaseFailure", new Probability(0.05))
                        .withHeartbeats()
                        .protocol("quorum", new Ungated());
        var random = new RandomStreams(seed).stream("failures");
        var run = new TestRun(all.model(), seed);
        for (int i = 0; i < 100; i++) {
            run.twoReports(random.nextInt(60_000), random.nextInt(8));
        }
        run.until(120_000);
        assertThat(run.trace().all(RecoveryHeldBack.class).map(RecoveryHeldBack::brake).distinct())
                .contains(Brake.NODE, Brake.RATE);
        assertThat(TestRun.partitions(0, 1, 2, 3, 4, 5, 6, 7))
                .allMatch(id -> run.world().coordinator().status(id) == PartitionStatus.HEALTHY);
        assertThat(run.count(LockGranted.class)).isEqualTo(run.count(LockReleased.class));
    }

    @Test
    void invalidThrottleSettingsAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings("burst", 2))
                .withMessage("burst requires rate");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings("perNode", Optional.of(0)))
                .withMessage("perNode must be at least 1; got 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings().recovery("contention", Contention.COLLIDE))
                .withMessage(
                        "contention must be queue if brakes is set, because throttled recoveries"
                                + " wait in a queue");
    }
}
