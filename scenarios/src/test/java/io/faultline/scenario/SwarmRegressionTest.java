package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.AttemptRestarted;
import io.faultline.model.observation.Observed.AttemptTimedOut;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.EscalationCause;

import org.junit.jupiter.api.Test;

/// Seeds of [SwarmSoakTest] that need a rare coincidence of faults.
class SwarmRegressionTest {

    private static Trace runAndCheck(long seed) {
        var regions = SwarmSoakTest.systems().toList().get(1);
        var scenario = SwarmSoakTest.scenario(regions).withSeed(seed);
        SwarmSoakTest.check(scenario);
        return Run.of(scenario, "", "").result().trace();
    }

    @Test
    void aShardThatFailsAgainDuringItsLastAttemptRestartsItsAttemptCount() {
        assertThat(runAndCheck(227).all(Escalated.class))
                .contains(new Escalated(new PartitionId(7), EscalationCause.RETRIES_EXHAUSTED));
    }

    @Test
    void anAttemptThatEndedWhileTheCoordinatorWasPausedIsNotRestarted() {
        var trace = runAndCheck(1793);

        assertThat(trace.all(AttemptTimedOut.class))
                .contains(new AttemptTimedOut(new PartitionId(1), 1));
        assertThat(trace.all(AttemptRestarted.class)).isEmpty();
    }
}
