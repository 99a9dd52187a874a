package io.faultline.scenario.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.BucketObserved.BucketAssigned;
import io.faultline.model.observation.BucketObserved.BucketLost;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.Recovery;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;

/// Recoveries that a change of leader or a returning shard interrupts. Each test also requires all
/// built-in invariants to hold.
class InterruptedRecoveryTest {

    private static Scenario scenario(String text) {
        var source = new Source("test.yaml", "apiVersion: faultline/v2\nname: test\n" + text);
        return new ScenarioParser(Judge.VOCABULARY).parse(source, Map.of());
    }

    private static Trace run(Scenario scenario) {
        return Run.of(scenario, "", "").mustHold().result().trace();
    }

    @Test
    @Tag("extended")
    void aNewLeaderDoesNotActOnTheStaleViewOfAPausedShard() {
        var scenario =
                scenario(
                        """
                        topology: { partitions: 4, buckets: { count: 8, replicas: 1 }, network: { latency: 1ms..3ms } }
                        protocol:
                          leadership: { kind: election, heartbeat: 250ms, timeout: 1s..2s }
                          detector: { kind: heartbeat-timeout, heartbeat: 250ms, suspect: 1s, failure: 1s }
                          quorum: ungated
                          recovery: { strategy: { kind: failover, promote: 50ms, cooldown: 0s } }
                        phases: { warmup: 3s, chaos: 40s }
                        faults:
                          - during: 0s..40s
                            flapping: { nodes: { mode: all }, down: 2s, up: 1s..9s, by: pause }
                        """);
        for (int seed = 1; seed <= 20; seed++) {
            assertThat(run(scenario.withSeed(seed)).all(BucketLost.class)).isEmpty();
        }
    }

    @Test
    void aSupersededLeaderMakesNoBucketDecisions() {
        var trace =
                run(
                        scenario(
                                """
                                topology: { partitions: 5, buckets: { count: 20, replicas: 1 }, network: { latency: 1ms } }
                                protocol:
                                  leadership: { kind: lowest-id, presence: { heartbeat: 250ms, timeout: 1s } }
                                  detector: { kind: heartbeat-timeout, heartbeat: 250ms, suspect: 2s, failure: 3s }
                                phases: { chaos: 10s }
                                faults:
                                  - at: 1s
                                    network-split: { groups: [[n0, n1], [n2, n3, n4]] }
                                """));
        assertThat(trace.all(MandateTaken.class).map(MandateTaken::controller))
                .containsExactly("n0", "n2");
        assertThat(trace.only(BucketAssigned.class))
                .isNotEmpty()
                .allMatch(entry -> "n2".equals(Recovery.controllerOf(entry.actor())));
    }

    @Test
    void aNewLeaderRebuildsReplicasLostBeforeItsElection() {
        var trace =
                run(
                        scenario(
                                """
                                topology:
                                  partitions: 5
                                  buckets: { count: 20, replicas: 1, rebuildAfter: 10s }
                                  network: { latency: 1ms }
                                protocol:
                                  leadership: { kind: election, heartbeat: 250ms, timeout: 1s..2s, first: n0 }
                                  detector: { kind: heartbeat-timeout, heartbeat: 250ms, suspect: 1s, failure: 4s }
                                  recovery: { strategy: { kind: failover, promote: 50ms, cooldown: 0s } }
                                phases: { chaos: 40s }
                                faults:
                                  - { during: 1s..40s, wipe: { nodes: [n3] } }
                                  - { during: 7s..10s, pause: { nodes: [n0] } }
                                  - { during: 30s..40s, wipe: { nodes: [n2] } }
                                """));
        assertThat(trace.all(MandateTaken.class)).hasSizeGreaterThan(1);
        assertThat(trace.all(BucketLost.class)).isEmpty();
    }

    /// The cut link gives members different rings, so that two leaders hear each other.
    @Test
    void rivalLeadersStartNewTermsAtTheHeartbeatRateNotAtNetworkSpeed() {
        var trace =
                run(
                        scenario(
                                """
                                topology: { partitions: 4, network: { latency: 1ms } }
                                protocol:
                                  leadership: { kind: ring-order, presence: { heartbeat: 1s, timeout: 3s } }
                                phases: { chaos: 6s }
                                faults:
                                  - { at: 1s, partial-split: { one: [n2], other: [n3] } }
                                """));
        assertThat(trace.all(LeaderElected.class)).hasSizeBetween(5, 50);
    }

    @Test
    void aRecoveryThatCompletesAsItsLeaderStepsDownLeavesTheShardHealthy() {
        var trace =
                run(
                        scenario(
                                """
                                topology: { partitions: 3, network: { latency: 1ms } }
                                protocol:
                                  leadership: { kind: election, heartbeat: 250ms, timeout: 5s..6s, first: n0, resign: 2s }
                                  detector: { kind: heartbeat-timeout, heartbeat: 250ms, suspect: 1s, failure: 1s }
                                  recovery: { strategy: { kind: noop, delay: 2s } }
                                phases: { chaos: 20s }
                                faults:
                                  - { during: 1s..3s, pause: { nodes: [n2] } }
                                  - { during: 3900ms..7s, pause: { nodes: { mode: all } } }
                                """));
        var steppedDown = trace.only(LeaderSteppedDown.class).iterator().next();
        assertThat(trace.only(StatusChanged.class))
                .anyMatch(entry ->
                        entry.time().equals(steppedDown.time())
                                && ((StatusChanged) entry.what()).reason()
                                        == StatusReason.RECOVERED);
    }

    @Test
    void attemptNumbersRestartAtOneAfterACancelledRetry() {
        var trace =
                run(
                        scenario(
                                """
                                topology: { partitions: 3, network: { latency: 1ms } }
                                protocol:
                                  detector: { kind: heartbeat-timeout, heartbeat: 250ms, suspect: 1s, failure: 2s }
                                  suspicion: { healing: by-heartbeat }
                                  recovery: { stops: all, attempts: 2, pauseTimeout: 5s }
                                workload: { rate: 5/s, service: 4s, discipline: concurrent }
                                phases: { chaos: 30s }
                                faults:
                                  - { during: 3s..11s, pause: { nodes: [n1] } }
                                  - { during: 15s..25s, pause: { nodes: [n1] } }
                                """));
        assertThat(trace.all(LockGranted.class).count())
                .isGreaterThan(trace.all(AttemptFinished.class).count());
        assertThat(trace.all(AttemptFinished.class).map(AttemptFinished::attempt))
                .containsExactly(1, 1);
    }
}
