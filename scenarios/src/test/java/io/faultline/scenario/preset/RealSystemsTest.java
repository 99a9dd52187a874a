package io.faultline.scenario.preset;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.MemberObserved.MemberReturned;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.observation.MemberObserved.RecoveryHeldBack;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.scenario.Golden;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.format.Durations;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// What the manual says of real systems comes to pass with the settings that it gives for them.
class RealSystemsTest {

    private static final Pattern MEMBER_ROW =
            Pattern.compile(
                    "(?m)^\\| (.+) \\| (cut off|accused) \\| `(\\{.+\\})` \\| (\\S*) ?\\| (\\S*)"
                            + " ?\\|$");
    private static final Pattern BRAKE_ROW =
            Pattern.compile("(?m)^\\| (.+) \\| `(\\{.+\\})` \\| (\\w+) \\|$");

    private static final Pattern ELECTION_ROW =
            Pattern.compile("(?m)^\\| (.+) \\| `(\\{ kind: .+\\})` \\| (\\w+)\\.\\.(\\w+) \\|$");

    private static final NodeId N1 = new NodeId("n1");

    /// A row about members.
    record Row(
            String system,
            String fault,
            String members,
            String expectedStop,
            String expectedRejoinKind) {
        @Override
        public String toString() {
            return system;
        }
    }

    /// A row about brakes.
    record BrakeRow(String system, String brakes, String expectedThrottle) {
        @Override
        public String toString() {
            return system;
        }
    }

    /// A row about elections.
    record ElectionRow(
            String system,
            String leadershipSettings,
            String minElectionTime,
            String maxElectionTime) {
        @Override
        public String toString() {
            return system;
        }
    }

    private static String readReference() {
        return Golden.read(Path.of("../docs/reference/real-systems.md"));
    }

    static Stream<Row> memberRows() {
        return MEMBER_ROW
                .matcher(readReference())
                .results()
                .map(row ->
                        new Row(
                                row.group(1),
                                row.group(2),
                                row.group(3),
                                row.group(4),
                                row.group(5)));
    }

    static Stream<BrakeRow> brakes() {
        return BRAKE_ROW
                .matcher(readReference())
                .results()
                .map(row -> new BrakeRow(row.group(1), row.group(2), row.group(3)));
    }

    static Stream<ElectionRow> elections() {
        return ELECTION_ROW
                .matcher(readReference())
                .results()
                .map(row ->
                        new ElectionRow(row.group(1), row.group(2), row.group(3), row.group(4)));
    }

    private static Trace run(String yaml) {
        var file = new Source("system.yaml", yaml);
        return Run.of(new ScenarioParser(Judge.VOCABULARY).parse(file, Map.of()), "", "")
                .result()
                .trace();
    }

    /// Chaos begins after the last sign of life, and the coordinator declares a failure when it has
    /// heard nothing for 30 s.
    @ParameterizedTest
    @MethodSource("memberRows")
    void aMemberStopsAndRejoinsAsDocumentedForEachSystem(Row row) {
        var fault =
                row.fault.equals("cut off")
                        ? "isolation: { nodes: [n1] }"
                        : "message-loss: { messages: [heartbeat], from: [n1], to: [coordinator] }";
        var trace =
                run(
                        """
                        apiVersion: faultline/v1
                        name: real-system
                        topology: { partitions: 5 }
                        protocol:
                          detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 10s, failure: 30s }
                          members: %s
                        phases: { chaos: 30m }
                        faults: [{ during: 1ms..10m, %s }]
                        observe: { messages: false }
                        """
                                .formatted(row.members, fault));
        var stops = trace.stream().filter(e -> e.what() instanceof SelfStopped).toList();
        if (row.expectedStop.isEmpty()) {
            assertThat(stops).isEmpty();
            return;
        }
        assertThat(stops).allMatch(entry -> ((SelfStopped) entry.what()).node().equals(N1));
        assertThat(row.expectedStop)
                .isEqualTo(stops.getFirst().time().nanos() / 1_000_000_000 + "s");
        assertThat(trace.all(MemberReturned.class))
                .isNotEmpty()
                .allMatch(back -> Kind.name(back.how()).equals(row.expectedRejoinKind));
        if (row.members.contains("times: 5")) {
            assertThat(stops).hasSize(6);
            assertThat(((SelfStopped) stops.getLast().what()).reaction()).isEqualTo(Reaction.EXIT);
        }
    }

    @ParameterizedTest
    @MethodSource("brakes")
    void recoveriesAreThrottledAsDocumentedForEachSystem(BrakeRow row) {
        var trace =
                run(
                        """
                        apiVersion: faultline/v1
                        name: real-system
                        topology: { partitions: 9, racks: 3 }
                        protocol:
                          detector: { kind: heartbeat-timeout }
                          recovery: { brakes: %s }
                        phases: { chaos: 2m }
                        faults: [{ at: 10s, crash: { nodes: { racks: [r1], role: partitions } } }]
                        observe: { messages: false }
                        """
                                .formatted(row.brakes));
        assertThat(trace.all(RecoveryHeldBack.class).map(held -> Kind.name(held.brake())))
                .isNotEmpty()
                .first()
                .isEqualTo(row.expectedThrottle);
    }

    /// The range would prove little if all waits were alike.
    @ParameterizedTest
    @MethodSource("elections")
    void aNewLeaderIsElectedWithinTheDocumentedTimeForEachSystem(ElectionRow row) {
        var waits = LongStream.rangeClosed(1, 20).map(seed -> leaderlessNanos(row, seed));
        var found = waits.summaryStatistics();
        long from = Durations.parse(row.minElectionTime).toNanos();
        long to = Durations.parse(row.maxElectionTime).toNanos();
        assertThat(found.getMin()).isGreaterThanOrEqualTo(from);
        assertThat(found.getMax()).isLessThanOrEqualTo(to);
        assertThat(found.getMax() - found.getMin()).isGreaterThan((to - from) / 3);
    }

    /// How long there is no leader after the first one was killed, in nanoseconds.
    private static long leaderlessNanos(ElectionRow row, long seed) {
        var trace =
                run(
                        """
                        apiVersion: faultline/v1
                        name: real-system
                        seed: %d
                        topology: { partitions: 5, startJitter: 0s..10s, network: { latency: 1ms } }
                        protocol: { leadership: %s }
                        phases: { chaos: 3m }
                        faults: [{ at: 1m, jitter: 0s..10s, crash: { nodes: { role: coordinator } } }]
                        observe: { messages: false }
                        """
                                .formatted(seed, row.leadershipSettings));
        var killed = trace.stream().filter(e -> e.what() instanceof NodeCrashed).findFirst();
        long at = killed.orElseThrow().time().nanos();
        return trace.stream()
                        .filter(e -> e.time().nanos() > at && e.what() instanceof LeaderElected)
                        .findFirst()
                        .orElseThrow()
                        .time()
                        .nanos()
                - at;
    }
}
