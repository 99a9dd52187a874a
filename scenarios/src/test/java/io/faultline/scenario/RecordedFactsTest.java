package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.fault.RestartProgress;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultInjected.FaultScope;
import io.faultline.model.observation.Observed.FaultInjected.Strength;
import io.faultline.report.Result;

import org.junit.jupiter.api.Test;

/// What decides a verdict is in the trace, and so in the fingerprint and the event log.
class RecordedFactsTest {

    private static Result runWith(String fault) {
        return Scenario.v2("facts")
                .partitions(3)
                .chaos("10s")
                .fault("{ during: 1s..9s, %s }".formatted(fault))
                .run()
                .result();
    }

    private static FaultInjected injectionOf(String fault) {
        return runWith(fault).trace().all(FaultInjected.class).findFirst().orElseThrow();
    }

    @Test
    void anInjectionNamesTheHostsThatItHasChosen() {
        var crash = injectionOf("crash: { nodes: [n1] }");

        assertThat(crash.scope()).isEqualTo(FaultScope.HOSTS);
        assertThat(crash.hosts()).containsExactly("n1");
    }

    @Test
    void aNetworkPartitionHasItsDirection() {
        assertThat(injectionOf("isolation: { nodes: [n1], direction: out }").kindWithDirection())
                .isEqualTo("outbound isolation");
        assertThat(injectionOf("isolation: { nodes: [n1] }").kindWithDirection())
                .isEqualTo("isolation");
    }

    @Test
    void theStrengthOfAFaultIsPartOfItsHash() {
        var weak = injectionOf("clock-drift: { nodes: [n1], ppm: 1 }");
        var strong = injectionOf("clock-drift: { nodes: [n1], ppm: 100000 }");

        assertThat(weak.strength()).isEqualTo(Strength.NEGLIGIBLE);
        assertThat(strong.strength()).isEqualTo(Strength.SIGNIFICANT);
        assertThat(weak.stableHash()).isNotEqualTo(strong.stableHash());
    }

    @Test
    void aRollingRestartSaysForWhichNodeItWaits() {
        var trace = runWith("restart: { nodes: [n1], takes: 1s, rolling: true }").trace();

        assertThat(trace.all(RestartProgress.class).map(RestartProgress::awaited))
                .containsExactly("n1", "");
    }
}
