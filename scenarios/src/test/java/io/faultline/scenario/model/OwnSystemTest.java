package io.faultline.scenario.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.CheckpointObserved.CheckpointWritten;
import io.faultline.model.observation.CheckpointObserved.StateRestored;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.Result;
import io.faultline.report.diagnosis.Finding;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// First scenarios of people with a system of their own get the true answer, although they leave
/// most settings out.
class OwnSystemTest {

    private static final String FAILOVER_SCENARIO =
            """
            topology: { partitions: 30, nodes: 10, zones: 3, buckets: { count: 30, replicas: 1, apart: zone } }
            protocol:
              detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
              recovery: { strategy: { kind: failover, promote: 5s }, maxConcurrent: 3 }
            workload: { rate: 10/s, service: 2ms }
            phases: { chaos: 150s }
            """;

    private static Result run(String text) {
        return run(text, Map.of());
    }

    private static Result run(String text, Map<String, String> changes) {
        var source = new Source("own", "apiVersion: faultline/v2\nname: own\n" + text);
        var scenario = new ScenarioParser(Judge.VOCABULARY).parse(source, changes);
        return Run.of(scenario, "", "").result();
    }

    private static int runForExitCode(String text) {
        return run(text).verdict().exitCode();
    }

    private static List<String> findingLabels(Result result) {
        return result.findings().stream().map(Finding::label).toList();
    }

    @Test
    void otherShardsKeepServingWhileOneShardFailsOver() {
        var result =
                run(
                        FAILOVER_SCENARIO
                                + """
                                faults: [{ at: 5s, crash: { partitions: [P3] } }]
                                expect:
                                  sometimes: [recovery-completed]
                                  eventually: [{ all-healthy: { within: auto } }]
                                thresholds: { "operations.rejected{partition:P4}": ["=0"] }
                                """);

        assertThat(result.verdict().exitCode()).isZero();
        assertThat(findingLabels(result)).doesNotContain("standstill");
    }

    @Test
    void shardsOfAFailedZoneFailOverWithoutWaitingForItsNodes() {
        var result =
                run(
                        FAILOVER_SCENARIO
                                + """
                                faults: [{ during: 5s..125s, zone-outage: { zones: [z1] } }]
                                expect: { eventually: [{ all-healthy: { within: auto } }] }
                                thresholds: { orphaned.time: ["max<25s"] }
                                """);

        assertThat(result.verdict().exitCode()).isZero();
        assertThat(findingLabels(result)).contains("permit-shortage");
    }

    @Test
    void crashedNodesStayDownUntilTheFaultEnds() {
        assertThat(
                        runForExitCode(
                                """
                                topology: { partitions: 9, zones: 3 }
                                protocol: { detector: heartbeat-timeout }
                                phases: { chaos: 3m }
                                faults: [{ during: 10s..130s, crash: { nodes: { zones: [z1] } } }]
                                expect: { observed: [{ between: 130s..131s, node-restarted: {} }] }
                                """))
                .isZero();
    }

    @Test
    void aCrashWithoutAFailureDetectorIsAFinding() {
        var run =
                run(
"""
topology: { partitions: 5 }
phases: { chaos: 30s }
faults: [{ at: 5s, crash: { partitions: [P3] } }]
""");

        assertThat(run.findings()).anyMatch(it -> it.is("abandoned"));
    }

    @Test
    void allShardsOfACrashedNodeAreDeclaredFailedAtTheSameTime() {
        var failures = new ArrayList<SimTime>();
        var trace =
                run("""
                topology: { partitions: 30, nodes: 10 }
                protocol: { preset: consul }
                phases: { chaos: 60s }
                faults: [{ at: 10s, crash: { nodes: [n3] } }]
                """)
                        .trace();
        for (var entry : trace.only(StatusChanged.class)) {
            if (entry.what() instanceof StatusChanged change
                    && change.to() == PartitionStatus.FAILED) {
                failures.add(entry.time());
            }
        }

        assertThat(failures).hasSize(3);
        assertThat(failures).containsOnly(failures.getFirst());
    }

    @Test
    void aHealthCheckKillsAnOverloadedNodeWithoutWaitingInItsQueue() {
        var result =
                run(
                        """
                        topology: { partitions: 5, network: { latency: 1ms } }
                        protocol: { healthChecks: { period: 5s, timeout: 1s, failures: 3, restart: 30s } }
                        workload: { rate: 10/s, service: 5ms }
                        phases: { chaos: 60s }
                        faults: [{ during: 10s..40s, slow-node: { nodes: [n2], factor: 200 } }]
                        """);

        assertThat(result.trace().all(SelfStopped.class)).isNotEmpty();
        assertThat(findingLabels(result)).contains("self-inflicted-outage");
    }

    @Test
    void aCheckpointTimeoutRestartsTheJobFromItsInitialState() {
        var trace =
                run("""
                topology: { partitions: 2 }
                protocol:
                  detector: heartbeat-timeout
                  recovery:
                    strategy:
                      kind: restore
                      checkpoints: { interval: 5m, timeout: 3m, duration: 4m, tolerated: 0 }
                phases: { chaos: 30m }
                """)
                        .trace();

        assertThat(trace.all(CheckpointWritten.class)).isEmpty();
        assertThat(trace.all(StateRestored.class))
                .hasSizeGreaterThan(4)
                .allMatch(restored -> restored.number() == 0);
    }

    /// The next server stops when the last one is up, and that has no vote yet.
    @ParameterizedTest
    @ValueSource(strings = {"0s", "10s"})
    void aRollingUpgradeLosesTheQuorumIfRestartedServersAreOnProbation(String probation) {
        var verdict =
                run(
                                """
                                topology: { partitions: 3, network: { latency: 1ms } }
                                protocol:
                                  leadership: { kind: election, heartbeat: 500ms, timeout: 5s..10s, first: n2 }
                                phases: { chaos: 10m }
                                faults:
                                  - at: 10s
                                    restart: { nodes: [n2, n1, n0], takes: 60s, rolling: true, await: up }
                                thresholds: { leaderless.duration: ["max<60s"] }
                                """,
                                Map.of("protocol.leadership.probation", probation))
                        .verdict();

        assertThat(verdict.exitCode()).isEqualTo(probation.equals("0s") ? 0 : 4);
    }
}
