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

/// A watcher that stood still finds all others silent. Where it distrusts itself, it accuses none
/// of them. Others suspect it meanwhile, and whatever else crashes.
class OwnPauseTest {

    private static final String OWN_PAUSE_SETTING =
            ", suspicion: { ownPause: { longer: 5s, quiet: 5s } }";
    private static final String CRASH_FAULT = ", { at: 15s, crash: { nodes: [n2] } }";

    private static List<String> runAndListSuspectedShards(String suspicion, String crash) {
        var scenario =
                new ScenarioParser(Judge.VOCABULARY)
                        .parse(
                                new Source(
                                        "s.yaml",
                                        """
                                        apiVersion: faultline/v2
                                        name: own-pause
                                        topology: { partitions: 4 }
                                        protocol: { detector: { kind: heartbeat-timeout }%s }
                                        phases: { chaos: 1m }
                                        faults: [{ during: 10s..25s, pause: { nodes: [coordinator] } }%s]
                                        """
                                                .formatted(suspicion, crash)),
                                Map.of());
        return Run.of(scenario, "", "").result().trace().stream()
                .filter(seen ->
                        seen.what() instanceof StatusChanged change
                                && change.from() == PartitionStatus.HEALTHY)
                .map(seen -> ((StatusChanged) seen.what()).partition().toString())
                .distinct()
                .toList();
    }

    @Test
    void aDetectorSuspectsAllOtherShardsAfterItsOwnPause() {
        assertThat(runAndListSuspectedShards("", ""))
                .containsExactlyInAnyOrder("P0", "P1", "P2", "P3");
    }

    @Test
    void aDetectorThatAccountsForItsOwnPauseSuspectsNoShard() {
        assertThat(runAndListSuspectedShards(OWN_PAUSE_SETTING, "")).isEmpty();
    }

    @Test
    void aDetectorStillDetectsACrashThatHappenedDuringItsOwnPause() {
        assertThat(runAndListSuspectedShards(OWN_PAUSE_SETTING, CRASH_FAULT)).containsExactly("P2");
    }
}
