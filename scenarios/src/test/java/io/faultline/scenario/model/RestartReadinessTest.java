package io.faultline.scenario.model;

import static io.faultline.scenario.InlineRuns.metricStatistic;
import static io.faultline.scenario.InlineRuns.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.report.metric.Statistic.Plain;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that has started is not yet a node that works.
class RestartReadinessTest {

    private static final String UPGRADE_SCENARIO =
            """
            topology: { partitions: 3, network: { latency: 2ms } }
            protocol:
              leadership: { kind: election, heartbeat: 200ms, timeout: 1s..2s, first: n0, probation: 15s }
            phases: { warmup: 2s, chaos: 3m }
            faults: [{ at: 1s, restart: { nodes: [n0, n1, n2], takes: 10s, rolling: true, await: %s } }]
            observe: { messages: false }
            """;

    private static final String RESTORE_SCENARIO =
            """
            topology: { partitions: 2 }
            protocol:
              recovery: { strategy: { kind: restore, checkpoints: { restart: 1m } } }
              %s
            phases: { warmup: 1m, chaos: 5m }
            faults: [{ at: 3s, restart: { takes: 4s, %s } }]
            observe: { messages: false }
            """;

    @ParameterizedTest
    @CsvSource({"up, false", "ready, true"})
    void aRollingRestartEndsWithALeaderOnlyIfItAwaitsTheEndOfProbation(
            String await, boolean isLed) {
        var trace = run(UPGRADE_SCENARIO, await).trace();

        NodeId leader = null;
        for (var entry : trace.only(LeaderElected.class, NodeCrashed.class)) {
            if (entry.what() instanceof LeaderElected elected) {
                leader = elected.node();
            } else if (entry.what().equals(new NodeCrashed(leader))) {
                leader = null;
            }
        }
        assertThat(leader != null).isEqualTo(isLed);
        assertThat(trace.all(NodeCrashed.class)).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"up, 67", "ready, 127"})
    void aNodeIsReadyWhenItsCheckpointIsRestored(String await, long second) {
        var result = run(RESTORE_SCENARIO, "", "nodes: [n0, n1], rolling: true, await: " + await);

        assertThat(result.trace().only(NodeCrashed.class))
                .extracting(entry -> entry.time().nanos() / 1_000_000_000)
                .containsExactly(63L, second);
    }

    @Test
    void aRestoreThatOutlastsTheLivenessProbeIsKilledAgainAndAgain() {
        var result = run(RESTORE_SCENARIO, "healthChecks: { failures: 3 }", "nodes: [n0]");

        assertThat(result.trace().all(SelfStopped.class)).hasSizeGreaterThan(5);
        assertThat(metricStatistic(result, "restore.time", Plain.COUNT)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"failures: 8", "grace: 50s", "path: beside"})
    void aRestoreCompletesIfTheLivenessProbeAllowsEnoughTime(String remedy) {
        var result = run(RESTORE_SCENARIO, "healthChecks: { " + remedy + " }", "nodes: [n0]");

        assertThat(result.trace().all(SelfStopped.class)).isEmpty();
        assertThat(metricStatistic(result, "restore.time", Plain.COUNT)).isOne();
    }
}
