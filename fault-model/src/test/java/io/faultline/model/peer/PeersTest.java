package io.faultline.model.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.Constant;
import io.faultline.model.Probability;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.Selector;
import io.faultline.model.network.NetworkView;
import io.faultline.model.observation.PeerObserved.IncidentFound;
import io.faultline.model.observation.PeerObserved.IncidentSolved;
import io.faultline.model.observation.PeerObserved.PeersExcluded;
import io.faultline.model.observation.PeerObserved.PeersReadmitted;
import io.faultline.model.observation.PeerObserved.Remedy;
import io.faultline.model.observation.PeerObserved.RemedyChosen;
import io.faultline.model.observation.PeerObserved.RemedyFailed;
import io.faultline.model.observation.PeerObserved.Trouble;
import io.faultline.model.quorum.Bft067;
import io.faultline.model.script.Incident;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Nodes look after each other. Every message takes 1 ms.
class PeersTest {

    static final Peers PEERS =
            new Peers(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(15),
                    new Bft067(),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(5),
                    Duration.ofMinutes(5),
                    3,
                    false,
                    3,
                    Optional.empty(),
                    Optional.empty(),
                    NetworkView.Merge.GROW_ONLY,
                    true,
                    Optional.empty());

    private static TestRun run(int nodes, Object... changes) {
        return new TestRun(
                Settings.of(nodes)
                        .with(Settings.network(new Constant(1e6), Probability.NEVER))
                        .protocol("peers", Optional.of(RecordCopier.in(PEERS, changes))));
    }

    private static List<NodeId> nodeIds(int... nodes) {
        return IntStream.of(nodes).mapToObj(node -> new NodeId("n" + node)).toList();
    }

    private static NetworkSplit networkSplit(int... group) {
        return new NetworkSplit(List.of(nodeIds(group)), false, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "NETWORK_SPLIT, 2, 5, false, MAJORITY_RULE",
        "NETWORK_SPLIT, 3, 5, false, SPLIT_BRAIN_RESOLUTION",
        "NETWORK_SPLIT, 2, 4, false, MAJORITY_RULE",
        "NETWORK_SPLIT, 2, 4, true, SPLIT_BRAIN_RESOLUTION",
        "NETWORK_SPLIT, 2, 5, true, MAJORITY_RULE",
        "CHEATING, 1, 5, false, EXCLUSION",
        "CRASH, 1, 5, false, ACTIVE_RECONNECTION",
        "SLOWNESS, 1, 5, false, ACTIVE_RECONNECTION",
        "MESSAGE_LOSS, 1, 5, false, WAIT_FOR_HEAL",
    })
    void theRemedyDependsOnTheIncidentKindAndTheNumberOfAffectedPeers(
            Trouble trouble, int affected, int total, boolean strict, Remedy remedy) {
        assertThat(RemedyEscalation.firstRemedy(trouble, affected, total, strict))
                .isEqualTo(remedy);
    }

    /// The last heartbeats are those of 10 s, so that they are silent for more than 15 s at 30 s.
    @Test
    void theMajorityExcludesTheMinorityUntilTheSplitHeals() {
        var run = run(5).during(12_000, 60_000, networkSplit(0, 1)).until(80_000);
        assertThat(run.trace().all(IncidentFound.class))
                .hasSize(5)
                .allMatch(found -> found.trouble() == Trouble.NETWORK_SPLIT && found.needed() == 4);
        assertThat(run.brief(PeersExcluded.class))
                .containsExactly(
                        "30000 PeersExcluded n2 [n0, n1] MAJORITY_RULE 3 3",
                        "30000 PeersExcluded n3 [n0, n1] MAJORITY_RULE 3 3",
                        "30000 PeersExcluded n4 [n0, n1] MAJORITY_RULE 3 3");
        assertThat(run.brief(PeersReadmitted.class))
                .hasSize(3)
                .allMatch(line -> line.startsWith("60001 "));
        assertThat(run.trace().all(IncidentSolved.class).map(IncidentSolved::remedy))
                .containsExactly(
                        Remedy.MAJORITY_RULE,
                        Remedy.MAJORITY_RULE,
                        Remedy.MAJORITY_RULE,
                        Remedy.SPLIT_BRAIN_RESOLUTION,
                        Remedy.SPLIT_BRAIN_RESOLUTION);
    }

    /// Four of five are enough.
    @Test
    void aSingleCrashAmongFivePeersRaisesNoIncident() {
        var run = run(5).at(12_000, new Crash(TestRun.partitions(4), Selector.NOBODY));
        assertThat(run.until(100_000).count(IncidentFound.class)).isZero();
    }

    /// It is asked after 100, 300 and 600 ms, and answers.
    @Test
    void activeReconnectionResolvesAnIncidentIfThePeerIsAlive() {
        var run =
                run(5, "heartbeat", Duration.ofSeconds(14))
                        .at(
                                16_000,
                                new Incident(
                                        nodeIds(0).getFirst(), Trouble.CRASH, nodeIds(4), false))
                        .until(40_000);
        assertThat(run.brief(IncidentSolved.class))
                .containsExactly("20000 IncidentSolved n0 1 ACTIVE_RECONNECTION 4000");
    }

    @Test
    void failedReconnectionEscalatesToMajorityRule() {
        var run =
                run(5).at(12_000, new Crash(TestRun.partitions(4), Selector.NOBODY))
                        .at(
                                13_000,
                                new Incident(
                                        nodeIds(0).getFirst(), Trouble.CRASH, nodeIds(4), false))
                        .until(40_000);
        assertThat(run.brief(RemedyChosen.class, RemedyFailed.class, IncidentSolved.class))
                .containsExactly(
                        "13000 RemedyChosen n0 1 ACTIVE_RECONNECTION 1",
                        "15000 RemedyFailed n0 1 ACTIVE_RECONNECTION",
                        "15000 RemedyChosen n0 1 MAJORITY_RULE 2",
                        "20000 IncidentSolved n0 1 MAJORITY_RULE 7000");
    }

    private static NetworkView randomView(Random random) {
        var entries = new TreeMap<Integer, NetworkView.Entry>();
        for (int peer = 0; peer < 5; peer++) {
            if (random.nextBoolean()) {
                entries.put(
                        peer, new NetworkView.Entry(1 + random.nextInt(3), random.nextBoolean()));
            }
        }
        return new NetworkView(entries);
    }

    @Test
    void mergingViewsIsCommutativeAssociativeAndIdempotent() {
        var random = new Random(7);
        for (int i = 0; i < 1000; i++) {
            var a = randomView(random);
            var b = randomView(random);
            var c = randomView(random);
            assertThat(Stream.of(NetworkView.Merge.values()))
                    .allSatisfy(how -> {
                        assertThat(a.merge(b, how)).isEqualTo(b.merge(a, how));
                        assertThat(a.merge(b, how).merge(c, how))
                                .isEqualTo(a.merge(b.merge(c, how), how));
                        assertThat(a.merge(b, how).merge(b, how)).isEqualTo(a.merge(b, how));
                    });
        }
    }

    @Test
    void theSilenceTimeoutMustBeLongerThanTheHeartbeatInterval() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordCopier.in(PEERS, "heartbeat", Duration.ofSeconds(15)))
                .withMessage("silence must be longer than heartbeat");
    }
}
