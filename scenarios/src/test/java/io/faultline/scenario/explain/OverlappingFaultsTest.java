package io.faultline.scenario.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.explain.CausalChain.Step;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/// A failure is blamed on the fault that caused it, not on a pause that coincides with it. Five
/// seconds of silence are a failure.
class OverlappingFaultsTest {

    private static final String SYSTEM =
            """
            apiVersion: faultline/v2
            name: overlap
            topology: { partitions: 3, network: { latency: 2ms } }
            protocol:
              detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 1s, failure: 5s }
              recovery: { phases: { rebalancing: 3s } }
            phases: { chaos: 60s, quiet: 10s }
            faults:
              - { during: %s, pause: { nodes: [n1] } }
              - { %s: { nodes: [n1] } }
              - { during: 55s..57s, pause: { nodes: [n2] } }
            thresholds: { "%s": ["%s"] }
            observe: { messages: false }
            """;

    private static String scenarioBlaming(String kind, String pause, String other) {
        return SYSTEM.formatted(pause, other, "detection.latency{fault:" + kind + "}", "count=0");
    }

    private static List<String> causalChainSentences(String text) {
        return Explained.text(text).chain().steps().stream().map(Step::sentence).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "during: 10s..30s, crash",
                "during: 12s..30s, crash",
                "during: 10s..30s, isolation",
                "during: 12s..30s, isolation"
            })
    void aShortPauseIsNotBlamedForTheOutageThatOverlapsIt(String outage) {
        var kind = outage.substring(outage.indexOf(' ', outage.indexOf(',')) + 1);

        assertThat(Explained.isViolated(scenarioBlaming("pause", "10s..13s", outage))).isFalse();
        var chain = causalChainSentences(scenarioBlaming(kind, "10s..13s", outage));
        assertThat(chain.getFirst()).startsWith("fault 1 begins: " + kind);
        assertThat(chain.getLast()).startsWith("P1 suspected → failed");
    }

    @Test
    void aLongPauseIsBlamedAlthoughACrashFollowsTheFailure() {
        var crash = "during: 17s..30s, crash";

        assertThat(Explained.isViolated(scenarioBlaming("crash", "10s..20s", crash))).isFalse();
        assertThat(causalChainSentences(scenarioBlaming("pause", "10s..20s", crash)).getFirst())
                .startsWith("fault 0 begins: pause on P1");
    }

    @Test
    void aPauseThatOutlastsAShortCrashIsBlamed() {
        var crash = "during: 10s..12s, crash";

        assertThat(Explained.isViolated(scenarioBlaming("crash", "11s..20s", crash))).isFalse();
        assertThat(Explained.isViolated(scenarioBlaming("pause", "11s..20s", crash))).isTrue();
    }

    @Test
    void aPauseDuringARecoveryIsNotBlamedForIt() {
        var text = SYSTEM.formatted("16500ms..17s", "during: 10s..16s, crash", "%s", "count=0");

        assertThat(Explained.isViolated(text.formatted("recovery.latency{fault:pause}"))).isFalse();
        assertThat(Explained.isViolated(text.formatted("recovery.latency{fault:crash}"))).isTrue();
    }

    @Test
    void aThresholdIsExplainedByWhatExceededItAndNotByTheLastFailure() {
        var text =
                SYSTEM.formatted(
                        "10s..16s",
                        "during: 35s..50s, crash",
                        "unnecessary.failures{fault:pause}",
                        "=0");

        assertThat(causalChainSentences(text).getFirst()).startsWith("fault 0 begins: pause on P1");
    }

    @Test
    void anAggregateThresholdIsExplainedByTheLastFailureAndNotByALaterPause() {
        var text = SYSTEM.formatted("2s..3s", "during: 10s..30s, crash", "unavailability", "<1%");

        assertThat(causalChainSentences(text).getFirst()).startsWith("fault 1 begins: crash");
    }
}
