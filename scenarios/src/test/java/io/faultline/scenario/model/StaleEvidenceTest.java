package io.faultline.scenario.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// Only evidence that is newer than a suspicion clears it.
class StaleEvidenceTest {

    /// The round that P2 has joined by 4 s stays open until P1 has been declared failed.
    private static List<PartitionStatus> statusesOfP2(String fault) {
        var text =
                """
                apiVersion: faultline/v2
                name: stale-arrival
                topology: { partitions: 7, network: { latency: 1ms } }
                protocol:
                  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
                  barrier: { timeout: 8s, work: 300ms }
                phases: { chaos: 10s, quiet: 20s }
                faults:
                  - { at: 3100ms, crash: { partitions: [P1] } }
                  - { at: 4s, %s }
                """
                        .formatted(fault);
        var scenario =
                new ScenarioParser(Judge.VOCABULARY).parse(new Source("test", text), Map.of());
        return Run.of(scenario, "", "").result().trace().stream()
                .filter(entry -> entry.what() instanceof StatusChanged)
                .map(entry -> (StatusChanged) entry.what())
                .filter(change -> "P2".equals(change.partition().toString()))
                .map(StatusChanged::to)
                .toList();
    }

    @Test
    void anArrivalAtTheBarrierBeforeACrashDoesNotHealTheShard() {
        assertThat(statusesOfP2("crash: { partitions: [P2] }"))
                .startsWith(PartitionStatus.SUSPECTED, PartitionStatus.FAILED);
    }

    @Test
    void aHeartbeatAfterAPauseDoes() {
        assertThat(statusesOfP2("for: 3s, pause: { nodes: [n2] }"))
                .containsExactly(PartitionStatus.SUSPECTED, PartitionStatus.HEALTHY);
    }
}
