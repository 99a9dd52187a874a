package io.faultline.scenario.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Result;
import io.faultline.report.metric.Tally;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

/// A failover because of a stall of one second is a right detection, but of no use.
class UnnecessaryFailureTest {

    /// Who stalls at 1 s is declared failed at 1.9 s, and recovered 227 ms later.
    private static final String SYSTEM =
            """
            apiVersion: faultline/v1
            name: stall
            topology: { partitions: 4, network: { latency: 1ms } }
            protocol:
              detector: { kind: heartbeat-timeout, heartbeat: 100ms, suspect: 400ms, failure: 900ms, check: 100ms }
            phases: { chaos: 10s }
            faults:
              - %s
            """;

    private static final String PAUSE = "{ during: 1s..2s, pause: { nodes: [n1] } }";
    private static final String EXPLICIT_EXPECTATION =
            "expect: { always: [no-unnecessary-failure] }";

    @ParameterizedTest
    @ValueSource(
            strings = {
                PAUSE,
                "{ at: 1s, restart: { nodes: [n1], takes: 1s } }",
                "{ during: 1s..2s, isolation: { nodes: [n1] } }"
            })
    void aShardThatReturnsByItselfBeforeRecoveryEndsIsAnUnnecessaryFailure(String stall) {
        var result = run(SYSTEM.formatted(stall) + EXPLICIT_EXPECTATION);

        assertThat(metricCount(result, "unnecessary.failures")).isOne();
        assertThat(metricCount(result, "false.failures")).isZero();
        assertThat(result.verdict().exitCode()).isEqualTo(1);
        assertThat(result.verdict().judgements())
                .anySatisfy(judgement -> {
                    assertThat(judgement.name()).isEqualTo("no-unnecessary-failure");
                    assertThat(judgement.finding())
                            .isEqualTo(
                                    "at 1.900s: P1 was declared failed, but came back on its own"
                                            + " 100ms later, before its recovery had helped");
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ during: 1s..1800ms, pause: { nodes: [n1] } }",
                "{ at: 1s, crash: { nodes: [n1] } }"
            })
    void aShardThatReturnsInTimeOrNeedsRecoveryIsNotAnUnnecessaryFailure(String fault) {
        var result = run(SYSTEM.formatted(fault) + EXPLICIT_EXPECTATION);

        assertThat(metricCount(result, "unnecessary.failures")).isZero();
        assertThat(result.verdict().exitCode()).isZero();
    }

    /// P1 and P4 share a node. The recovery of the one, which goes first, starts it for both.
    @Test
    @Tag("extended")
    void aShardRestoredByTheRecoveryOfAColocatedShardIsNotAnUnnecessaryFailure() {
        var result =
                run(
                        SYSTEM.formatted("{ at: 1s, crash: { nodes: [n1] } }")
                                        .replace("partitions: 4", "partitions: 8, nodes: 4")
                                        .replace(
                                                "protocol:",
                                                "protocol:\n  recovery: { maxConcurrent: 1 }")
                                + EXPLICIT_EXPECTATION);

        assertThat(metricCount(result, "failures")).isEqualTo(2);
        assertThat(metricCount(result, "unnecessary.failures")).isZero();
        assertThat(result.verdict().exitCode()).isZero();
    }

    @Test
    void anUnnecessaryFailureIsAViolationOnlyIfTheScenarioRequiresTheGuarantee() {
        var result = run(SYSTEM.formatted(PAUSE));

        assertThat(metricCount(result, "unnecessary.failures")).isOne();
        assertThat(result.verdict().exitCode()).isZero();
        assertThat(
                        run(SYSTEM.formatted(PAUSE)
                                        + EXPLICIT_EXPECTATION.replace("always", "breaks"))
                                .verdict())
                .satisfies(verdict -> assertThat(verdict.exitCode()).isZero());
    }

    private static long metricCount(Result result, String metric) {
        return ((Tally) result.measurements().get(metric)).count();
    }

    private static Result run(String text) {
        var scenario =
                new ScenarioParser(Judge.VOCABULARY)
                        .parse(new Source("stall.yaml", text), Map.of());
        return Run.of(scenario, "replay", "test").result();
    }
}
