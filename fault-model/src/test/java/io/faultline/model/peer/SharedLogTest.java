package io.faultline.model.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.random.Constant;
import io.faultline.model.Probability;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.CoverUp;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.LyingVotes;
import io.faultline.model.fault.MessageLoss;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.Selector;
import io.faultline.model.network.OperationLog;
import io.faultline.model.observation.PeerObserved.CatchUpBy;
import io.faultline.model.observation.PeerObserved.IncidentFound;
import io.faultline.model.observation.PeerObserved.IncidentSolved;
import io.faultline.model.observation.PeerObserved.LogCaughtUp;
import io.faultline.model.observation.PeerObserved.LogChosen;
import io.faultline.model.observation.PeerObserved.OperationsDiscarded;
import io.faultline.model.observation.PeerObserved.PeersExcluded;
import io.faultline.model.observation.PeerObserved.Remedy;
import io.faultline.model.observation.PeerObserved.Trouble;
import io.faultline.model.quorum.Fixed;
import io.faultline.model.script.Incident;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Peers add an operation to their log every second. Every message takes 1 ms.
class SharedLogTest {

    private static final SharedLog LOG_SETTINGS =
            new SharedLog(
                    Duration.ofSeconds(1),
                    ForkChoice.SEQUENCE_FIRST,
                    Duration.ofSeconds(1),
                    100,
                    1000,
                    50,
                    1000,
                    Duration.ofMillis(1));

    private static TestRun run(int nodes) {
        return run(nodes, RecordCopier.in(PeersTest.PEERS, "log", Optional.of(LOG_SETTINGS)));
    }

    private static TestRun run(int nodes, Peers peers) {
        return new TestRun(
                Settings.of(nodes)
                        .with(Settings.network(new Constant(1e6), Probability.NEVER))
                        .protocol("peers", Optional.of(peers)));
    }

    private static List<NodeId> nodeIds(int... nodes) {
        return IntStream.of(nodes).mapToObj(node -> new NodeId("n" + node)).toList();
    }

    private static NetworkSplit networkSplit(int... group) {
        return new NetworkSplit(List.of(nodeIds(group)), false, List.of());
    }

    private static Selector node(int node) {
        return Selector.of(nodeIds(node));
    }

    /// From 12 s to 300 s, the two do nothing. The others go on at 30 s.
    @Test
    void aMinorityCatchesUpByDeltasAfterALongSplit() {
        var run = run(5).during(12_000, 300_000, networkSplit(3, 4)).until(320_000);
        assertThat(run.count(OperationsDiscarded.class)).isZero();
        assertThat(run.trace().all(LogChosen.class)).hasSize(5).allMatch(it -> it.compared() == 5);
        assertThat(run.trace().all(LogCaughtUp.class))
                .hasSize(2)
                .allMatch(it ->
                        it.by() == CatchUpBy.DELTAS
                                && it.missed() > 250
                                && it.sent() < it.missed());
    }

    /// The two go on by themselves until they notice at 30 s that they are too few.
    @Test
    void theMinorityDiscardsItsDivergentOperationsAfterASplit() {
        var run = run(5).during(12_000, 60_000, networkSplit(0, 1)).until(80_000);
        assertThat(run.trace().all(OperationsDiscarded.class))
                .extracting(OperationsDiscarded::peer)
                .containsOnly(new NodeId("n0"), new NodeId("n1"));
        assertThat(run.trace().all(LogCaughtUp.class))
                .isNotEmpty()
                .allMatch(it -> it.by() == CatchUpBy.OPERATIONS);
    }

    /// Each half of four is enough, so both go on.
    @Test
    void oneSideOfAnEvenSplitDiscardsItsOperations() {
        var run = run(4).during(12_000, 60_000, networkSplit(0, 1)).until(80_000);
        assertThat(run.trace().all(OperationsDiscarded.class))
                .isNotEmpty()
                .allMatch(it -> it.last() - it.first() > 20);
        assertThat(run.trace().all(LogChosen.class).map(LogChosen::from).distinct()).hasSize(1);
    }

    @Test
    void aCrashedPeerCatchesUpAndNoOperationIsDiscarded() {
        var run =
                run(5).during(12_000, 60_000, new Crash(TestRun.partitions(0), Selector.NOBODY))
                        .until(80_000);
        assertThat(run.count(OperationsDiscarded.class)).isZero();
        assertThat(run.trace().all(LogCaughtUp.class).map(LogCaughtUp::peer))
                .contains(new NodeId("n0"));
    }

    /// It says that it has a million operations more than it has, and is found out.
    @Test
    void aPeerThatLiesAboutItsLogLengthIsExcluded() {
        var run =
                run(5).during(0, 80_000, new LyingVotes(node(2), 1))
                        .during(12_000, 60_000, networkSplit(3, 4))
                        .until(80_000);
        assertThat(run.trace().all(PeersExcluded.class))
                .filteredOn(it -> it.remedy() == Remedy.EXCLUSION)
                .hasSize(4)
                .allMatch(it -> it.nodes().equals(nodeIds(2)));
        assertThat(run.count(OperationsDiscarded.class)).isZero();
    }

    /// Two of five are down, which one that is up denies. It knows better itself.
    @ParameterizedTest
    @CsvSource({"false, 3", "true, 1"})
    void aLyingPeerHidesCrashesFromTheOtherPeers(boolean lies, int incidents) {
        var run =
                run(5).during(12_000, 60_000, new Crash(TestRun.partitions(3, 4), Selector.NOBODY));
        if (lies) {
            run.during(0, 60_000, new CoverUp(node(2), TestRun.partitions(3, 4)));
        }
        assertThat(run.until(60_000).count(IncidentFound.class)).isEqualTo(incidents);
    }

    private static List<OperationLog> logs(TestRun run) {
        return run.world().members().stream()
                .map(node -> node.resident(LogReplica.class, _ -> true).log())
                .toList();
    }

    /// Splits, crashes and lost messages of half a minute leave their marks, and half a minute
    /// later all work on together.
    @Test
    @Tag("extended")
    void allLogsConvergeAfterRandomFaults() {
        var hasty =
                RecordCopier.in(
                        PeersTest.PEERS,
                        "heartbeat",
                        Duration.ofMillis(500),
                        "silence",
                        Duration.ofSeconds(2),
                        "detect",
                        Duration.ofSeconds(1),
                        "manage",
                        Duration.ofSeconds(1),
                        "limit",
                        Duration.ofSeconds(5),
                        "log",
                        Optional.of(
                                RecordCopier.in(LOG_SETTINGS, "every", Duration.ofMillis(200))));
        long discards = 0;
        for (int seed = 0; seed < 60; seed++) {
            var random = new Random(seed);
            var choice = ForkChoice.values()[seed % 2];
            var run =
                    run(
                            5,
                            RecordCopier.in(
                                    hasty,
                                    "log",
                                    Optional.of(
                                            RecordCopier.in(hasty.log().get(), "choice", choice))));
            for (int i = 0; i < 4; i++) {
                int from = 1000 + random.nextInt(25_000);
                int to = from + random.nextInt(10_000);
                int one = random.nextInt(5);
                int other = (one + 1 + random.nextInt(4)) % 5;
                run.during(
                        from,
                        to,
                        switch (random.nextInt(3)) {
                            case 0 -> networkSplit(one, other);
                            case 1 -> new Crash(TestRun.partitions(one), Selector.NOBODY);
                            default ->
                                    new MessageLoss(
                                            new Probability(0.3),
                                            List.of(),
                                            node(one),
                                            Selector.NOBODY);
                        });
            }
            int before = logs(run.until(70_100)).getFirst().length();
            var logs = logs(run.until(80_100));
            assertThat(logs).as("seed %d", seed).allMatch(logs.getFirst()::equals);
            assertThat(logs.getFirst().length()).as("seed %d", seed).isEqualTo(before + 50);
            discards += run.count(OperationsDiscarded.class);
        }
        assertThat(discards).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"SEQUENCE_FIRST, 0", "MAJORITY_FIRST, 1"})
    void forkChoicePicksTheLongestLogOrTheLogOfTheMajority(ForkChoice choice, int winner) {
        var start = OperationLog.EMPTY.withNewEpoch(1, 0).extendedBy(10);
        var logs = new TreeMap<Integer, OperationLog>();
        logs.put(0, start.extendedBy(5));
        logs.put(1, start.withNewEpoch(2, 1).extendedBy(3));
        logs.put(2, start.withNewEpoch(2, 1).extendedBy(2));
        assertThat(choice.chooseWinningPeer(logs)).isEqualTo(winner);
    }

    @Test
    void theCommonPrefixOfTwoLogsEndsInTheirLastSharedEpoch() {
        var start = OperationLog.EMPTY.withNewEpoch(1, 0).extendedBy(10);
        var one = start.extendedBy(5);
        var other = start.withNewEpoch(2, 1).extendedBy(3);
        assertThat(one.commonPrefixLength(other)).isEqualTo(10);
        assertThat(one.commonPrefixLength(start)).isEqualTo(10);
        assertThat(one.commonPrefixLength(OperationLog.EMPTY)).isZero();
        assertThat(other.first(10)).isEqualTo(start);
    }

    /// Of 1000 entries, 500 operations change 394 on average.
    @ParameterizedTest
    @CsvSource({"60, OPERATIONS, 60", "500, DELTAS, 387", "1020, CHECKPOINT, 1020"})
    void catchUpUsesOperationsDeltasOrACheckpointDependingOnTheLag(
            int missing, CatchUpBy by, int sent) {
        var log = OperationLog.EMPTY.withNewEpoch(1, 0).extendedBy(missing);
        assertThat(CatchUp.between(OperationLog.EMPTY, log, LOG_SETTINGS))
                .isEqualTo(new CatchUp(by, missing, sent));
    }

    /// Three of five are down, and two are enough. After five minutes n0 gives up waiting. It keeps
    /// what is in the last checkpoint, and gets the rest from n1.
    @Test
    void emergencyRecoveryRollsAPeerBackToItsLastCheckpoint() {
        var peers =
                RecordCopier.in(
                        PeersTest.PEERS, "quorum", new Fixed(2), "log", Optional.of(LOG_SETTINGS));
        var run =
                run(5, peers)
                        .at(12_000, new Crash(TestRun.partitions(2, 3, 4), Selector.NOBODY))
                        .at(
                                20_000,
                                new Incident(
                                        nodeIds(0).getFirst(),
                                        Trouble.NETWORK_SPLIT,
                                        nodeIds(2, 3, 4),
                                        false))
                        .until(340_000);
        assertThat(run.trace().all(IncidentSolved.class).map(IncidentSolved::remedy))
                .containsExactly(Remedy.EMERGENCY_ROLLBACK);
        assertThat(run.brief(OperationsDiscarded.class))
                .containsExactly("326000 OperationsDiscarded n0 n0 1 301 325");
        assertThat(run.brief(LogCaughtUp.class))
                .containsExactly("327027 LogCaughtUp n0 n1 OPERATIONS 25 25 1027");
    }
}
