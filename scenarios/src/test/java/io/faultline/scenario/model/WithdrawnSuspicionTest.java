package io.faultline.scenario.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Result;
import io.faultline.report.metric.Samples;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Test;

import java.util.Map;

/// A heartbeat that was sent before a crash and arrives late has a right suspicion withdrawn, so
/// the crash is detected later than it was first suspected.
class WithdrawnSuspicionTest {

    /// Silence is found at the first check more than a second after the last heartbeat that came:
    /// first the one of 0.5 s, then that of 1 s, which takes until 2.5 s.
    private static final String SCENARIO =
            """
            apiVersion: faultline/v1
            name: late-heartbeat
            topology: { partitions: 3, network: { latency: 0ms } }
            protocol:
              detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 1s, failure: 5s, check: 100ms }
            phases: { chaos: 12s }
            faults:
              - { during: 900ms..1100ms, message-delay: { messages: [heartbeat], from: [n1], extra: 1500ms } }
              - { at: 1200ms, crash: { partitions: [P1] } }
            expect:
              observed:
                - { at: 1600ms, status-changed: { partition: P1, to: suspected } }
                - { at: 2500ms, status-changed: { partition: P1, to: healthy } }
                - { at: 3600ms, status-changed: { partition: P1, to: suspected } }
            """;

    @Test
    void everySuspicionHasALatencyButOnlyTheLastCountsAsTheDetection() {
        var scenario =
                new ScenarioParser(Judge.VOCABULARY)
                        .parse(new Source("late-heartbeat.yaml", SCENARIO), Map.of());
        var result = Run.of(scenario, "replay", "test").result();

        assertThat(result.verdict().exitCode()).isZero();
        var suspicions = samples(result, "suspicion.latency");
        assertThat(suspicions.count()).isEqualTo(2);
        assertThat(suspicions.percentile(50)).isEqualTo(400_000_000);
        assertThat(suspicions.percentile(100)).isEqualTo(2_400_000_000L);
        var detection = samples(result, "permanent.suspicion.latency");
        assertThat(detection.count()).isOne();
        assertThat(detection.percentile(100)).isEqualTo(2_400_000_000L);
    }

    private static Samples samples(Result result, String name) {
        return result.latencies().get(name);
    }
}
