package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Result;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A model can end broken although its shards are up and no diagnosis is forbidden. Each is run
/// with a setting that breaks it, and with one that does not.
class StalledModelTest {

    private static void assertBrokenOnlyIf(boolean isBroken, Result result, String symptom) {
        assertThat(result.verdict().exitCode())
                .as("%s", result.verdict().byUrgency().getFirst())
                .isEqualTo(isBroken ? 3 : 0);
        if (isBroken) {
            assertThat(InlineRuns.judgement(result, "the system ends healthy").finding())
                    .contains(symptom);
        }
    }

    private static void assertHintOnlyIf(boolean isStalled, Result result, String work) {
        assertThat(result.verdict().exitCode()).isZero();
        assertThat(result.verdict().hints().stream().anyMatch(it -> it.name().contains(work)))
                .as("%s", result.verdict().hints())
                .isEqualTo(isStalled);
    }

    @ParameterizedTest
    @Tag("extended")
    @CsvSource({"100, true", "1.5, false"})
    void barrierRoundsThatStopGetAHint(double slowdown, boolean isBroken) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 4, network: { latency: 1ms } }
                        protocol: { suspicion: { policy: counting, strikes: 100000 }, barrier: { timeout: 1s, work: 500ms } }
                        phases: { warmup: 10s, chaos: 60s }
                        faults: [{ at: 1s, slow-node: { nodes: [n1], factor: %s } }]
                        expect: { never: [split-brain] }
                        """,
                        slowdown);

        assertHintOnlyIf(isBroken, result, "round-completed");
    }

    @ParameterizedTest
    @CsvSource({"20s, true", "50s, false"})
    void checkpointsMustSucceedAtAStatedRate(String timeout, boolean isBroken) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 4, network: { latency: 1ms } }
                        protocol:
                          recovery: { strategy: { kind: restore, checkpoints: { interval: 1m, duration: 10s, timeout: %s, tolerated: 1000 } } }
                        phases: { chaos: 10m }
                        faults: [{ at: 30s, slow-disk: { nodes: [n1], factor: 3 } }]
                        expect: { recovered: { period: 5m, work: [{ of: checkpoint-written, atLeast: 0.06/s }] } }
                        """,
                        timeout);

        assertThat(
                        result.verdict()
                                .byUrgency()
                                .getFirst()
                                .finding()
                                .startsWith("checkpoint-written ran at"))
                .isEqualTo(isBroken);
    }

    @ParameterizedTest
    @CsvSource({"refuse, true", "forget, false"})
    void aNodeMustNotRefuseItsJournal(String onDamage, boolean isBroken) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 3, network: { latency: 1ms } }
                        protocol:
                          replication: { factor: 3, write: quorum, read: quorum, writes: 5/s, reads: 5/s, flush: { takes: 1ms, onDamage: %s } }
                        phases: { chaos: 15s }
                        faults:
                          - { during: 1s..2s, disk-corruption: { nodes: [n1] } }
                          - { during: 5s..6s, crash: { nodes: [n1] } }
                        expect: { progress: 1m }
                        """,
                        onDamage);

        assertBrokenOnlyIf(isBroken, result, "n1 refuses its damaged journal");
    }

    @ParameterizedTest
    @CsvSource({"150ms, true", "1ms, false"})
    void migrationsThatAreAbortedGetAHint(String delay, boolean isBroken) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 6, network: { latency: 2ms }, buckets: { count: 48, replicas: 1 } }
                        protocol: { migration: { every: 1s..3s } }
                        phases: { warmup: 20s, chaos: 30s }
                        faults: [{ at: 1s, message-delay: { extra: %s } }]
                        expect: { always: [no-bucket-lost] }
                        """,
                        delay);

        assertHintOnlyIf(isBroken, result, "migration-committed");
    }

    @ParameterizedTest
    @CsvSource({"none, true", "epoch, false"})
    void aSplitBrainMustEnd(String fencing, boolean isBroken) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 3, network: { latency: 2ms }, buckets: { count: 6, replicas: 1 } }
                        protocol: { detector: heartbeat-timeout, recovery: { strategy: { kind: failover, promote: 1s, fencing: %s } } }
                        phases: { chaos: 40s }
                        faults: [{ during: 5s..20s, pause: { nodes: [n1] } }]
                        expect: { never: [quorum-lost] }
                        """,
                        fencing);

        assertBrokenOnlyIf(isBroken, result, "a split brain has lasted");
    }

    @ParameterizedTest
    @CsvSource({"100%, true", "0.001%, false"})
    void aJobMustNotRunTwice(String loss, boolean isBroken) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 4, network: { latency: 2ms } }
                        protocol: { detector: heartbeat-timeout, jobs: { start: 1s, list: [{ name: billing, on: P1 }] } }
                        phases: { chaos: 40s }
                        faults:
                          - { during: 5s..20s, pause: { nodes: [n1] } }
                          - { at: 0s, message-loss: { messages: [job-stop], chance: %s } }
                        expect: { never: [split-brain] }
                        """,
                        loss);

        assertThat(
                        result.verdict()
                                .byUrgency()
                                .getFirst()
                                .finding()
                                .contains("job billing runs on P0 P1 at once"))
                .isEqualTo(isBroken);
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "', buckets: { count: 6, replicas: 1 }', 0"})
    void anInvariantNeedsItsSubject(String buckets, int exitCode) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 3%s }
                        phases: { chaos: 5s }
                        expect: { always: [no-write-lost] }
                        """,
                        buckets);

        assertThat(result.verdict().exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void aPeerMustNotStayExcluded(int strikes, boolean isBroken) {
        var result =
                InlineRuns.run(
                        """
                        topology: { partitions: 5, network: { latency: 1ms } }
                        protocol: { peers: { strikes: %s } }
                        phases: { chaos: 20s }
                        script:
                          - { at: 1s, strike: { by: n0, against: n4 } }
                          - { at: 2s, strike: { by: n0, against: n4 } }
                        expect: { always: [one-majority-rules] }
                        """,
                        strikes);

        assertBrokenOnlyIf(isBroken, result, "n4 is still excluded by n0");
    }
}
