package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.AttemptRestarted;
import io.faultline.model.observation.Observed.AttemptTimedOut;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.EscalationCause;

import org.junit.jupiter.api.Test;

/// Rare coincidences of faults that [SwarmSoakTest] has found.
class SwarmRegressionTest {

    private static Trace runAndCheck(String faults, long seed) {
        var regions = SwarmSoakTest.systems().toList().get(1);
        var scenario = SwarmSoakTest.withoutSwarm(regions + faults).withSeed(seed);
        SwarmSoakTest.check(scenario);
        return Run.of(scenario, "", "").result().trace();
    }

    @Test
    void aShardThatFailsAgainDuringItsLastAttemptRestartsItsAttemptCount() {
        var faults =
"""
faults:
  - every: 159ms
    for: 51ms
    within: 479ms..1118ms
    message-delay: { extra: 330ms, from: [n0, n3, n8, coordinator] }
  - during: 3757ms..17062ms
    restart: { nodes: [n2, n5, n6, n7], takes: exponential(mean=1s) }
  - during: 6371ms..9964ms
    message-loss: { chance: 74% }
""";

        assertThat(runAndCheck(faults, 227).all(Escalated.class))
                .contains(new Escalated(new PartitionId(7), EscalationCause.RETRIES_EXHAUSTED));
    }

    @Test
    void anAttemptThatEndedWhileTheCoordinatorWasPausedIsNotRestarted() {
        var faults =
"""
faults:
  - during: 3239ms..19857ms
    slow-node: { nodes: [n1, n5, coordinator], factor: 4, overhead: 370ms }
  - during: 6111ms..30s
    partial-split: { one: [n0, n3, n6], other: [n0, n1, n2] }
  - during: 7604ms..14515ms
    pause: { nodes: [coordinator] }
  - during: 14583ms..27877ms
    disk-corruption: { nodes: [n0] }
  - during: 18902ms..22387ms
    clock-oscillation: { nodes: [n0, n1, n4, n8], ppm: 1, period: 150ms }
""";
        var trace = runAndCheck(faults, 1793);

        assertThat(trace.all(AttemptTimedOut.class))
                .contains(new AttemptTimedOut(new PartitionId(1), 1));
        assertThat(trace.all(AttemptRestarted.class)).isEmpty();
    }
}
