package com.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.junit.SimulationTest;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.Sketch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;

class LostPartitionTest {

    private static final Sketch LOST_PARTITION =
            Scenario.v2("lost-partition")
                    .partitions(5)
                    .with("protocol.detector", "heartbeat-timeout")
                    .chaos("30s")
                    .quiet("10s")
                    .fault("{ during: 5s..20s, crash: { partitions: [P1] } }")
                    .never("quorum-lost")
                    .sometimes("recovery-completed")
                    .eventually("all-healthy", "auto");

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void thePartitionIsRecovered(long seed) {
        LOST_PARTITION.run(seed).mustHold();
    }

    @Test
    void crashingThreeOfFiveShardsFailsTheExpectations() {
        var more = LOST_PARTITION.fault("{ during: 5s..20s, crash: { partitions: [P2, P3] } }");
        assertThat(more.run().held()).isFalse();
    }

    record Beat() implements Observation {}

    @Entity
    static class Heart {
        public void beat() {
            Kronos.observe(new Beat());
            Kronos.sleep(Duration.ofSeconds(1).toNanos());
            this.beat(); // posts the next event, a second later
        }
    }

    @SimulationTest(seed = 7)
    void aHeartBeatsOnceASecond(Simulation simulation) {
        new Heart().beat();
        simulation.runUntil(SimTime.of(Duration.ofSeconds(10)));
        assertThat(simulation.trace()).hasSize(11);
    }
}
