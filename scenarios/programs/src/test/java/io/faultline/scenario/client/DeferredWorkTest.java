package io.faultline.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.diagnosis.CertificateOracle;
import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.Run;
import io.faultline.scenario.client.QueueService.Worker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An acknowledged write must become visible in time. One that is only later than without faults
/// gets a hint.
class DeferredWorkTest {

    private static final String PAUSE = "faults: [{ at: 6s, for: 5s, pause: { nodes: [api] } }]";
    private static final String NEVER_METASTABLE = "expect: { never: [metastable] }";
    private static final String NO_LOSS = "expect: { always: [at-least-once] }";
    private static final String OPEN_LOOP = "arrivals: regular";

    /// @param load further settings of the client
    /// @param sections further sections of the scenario
    private static Run run(Worker worker, String load, String... sections) {
        var scenario =
                InlineRuns.scenario(
"""
programs: { api: { main: %s, arguments: [%s] } }
clients:
  users: { http: { hosts: api, timeout: 10s }, write: { post: /, body: $id }, list: { get: / }, rate: 4/s, %s }
phases: { chaos: 12s, quiet: 6s, verify: 4s }
%s
""",
                        QueueService.class.getName(), worker, load, String.join("\n", sections));
        return Run.of(scenario, "", "");
    }

    private static void assertEnds(Run run, int exitCode, String words) {
        assertThat(run.summary()).contains(words);
        assertThat(run.result().verdict().exitCode()).as(run::summary).isEqualTo(exitCode);
    }

    @Test
    void aBacklogThatKeepsGrowingAfterAFaultIsMetastable() {
        var run = run(Worker.REDELIVERING, OPEN_LOOP, PAUSE, NEVER_METASTABLE);

        assertEnds(run, 3, "writes stayed late");
        assertThat(run.result().findings())
                .singleElement()
                .matches(it ->
                        it.is("metastable")
                                && CertificateOracle.confirms(
                                        it.certificate(), run.remains().trace()));
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"REDELIVERING, 3, metastable from", "STEADY, 0, not found"})
    void aPeakOfLoadIsATrigger(Worker worker, int exitCode, String words) {
        var peak = OPEN_LOOP + ", schedule: [{ at: 6s, rate: 12/s }, { at: 9s, rate: 4/s }]";

        assertEnds(run(worker, peak, NEVER_METASTABLE), exitCode, words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
STEADY                | arrivals: random  | 0 | no write was lost
ALWAYS_LATE           | arrivals: regular | 0 | no write was lost
WAITS_AFTER_PAUSE     | arrivals: regular | 0 | no write was lost
TOO_SLOW              | concurrency: 4    | 0 | no write was lost
TOO_SLOW              | arrivals: regular | 3 | did not appear in time
REDELIVERING          | arrivals: regular | 3 | did not appear in time
FEW_STUCK_AFTER_PAUSE | arrivals: regular | 3 | overdue
""")
    void everyWriteMustBecomeVisibleInTime(Worker worker, String load, int exitCode, String words) {
        assertEnds(run(worker, load, PAUSE, NO_LOSS), exitCode, words);
    }

    @Tag("extended")
    @Test
    void writesThatAreLaterThanWithoutFaultsGetAHintWhoseLineIsACheck() {
        var late = run(Worker.LATE_AFTER_PAUSE, OPEN_LOOP, PAUSE, NO_LOSS);
        var stated = "expect: { %s }".formatted(late.result().verdict().hints().getFirst().check());

        assertEnds(late, 0, "(1 hint)");
        assertEnds(
                run(Worker.LATE_AFTER_PAUSE, OPEN_LOOP, PAUSE, stated),
                3,
                "did not appear in time");
        assertThat(run(Worker.ALWAYS_LATE, OPEN_LOOP, PAUSE, NO_LOSS).result().verdict().hints())
                .isEmpty();
    }

    /// @param first the worker of `a`, and the host to which it copies writes, if any
    private static Run runTwo(String first, String second, String fault) {
        var scenario =
                InlineRuns.scenario(
"""
programs:
  a: { main: %1$s, arguments: [%2$s] }
  b: { main: %1$s, arguments: [%3$s] }
clients:
  users: { http: { hosts: [a, b], timeout: 10s }, write: { post: /, body: $id }, list: { get: / }, rate: 4/s, arrivals: regular }
phases: { chaos: 12s, quiet: 6s, verify: 4s }
faults: [{ at: 6s, %4$s }]
expect: { always: [at-most-once] }
""",
                        QueueService.class.getName(), first, second, fault);
        return Run.of(scenario, "", "");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"REDELIVERING, 3, did not appear in time", "STEADY, 0, HELD"})
    void everyReplicaMustCatchUp(Worker second, int exitCode, String words) {
        assertEnds(
                runTwo("STEADY, b", second + ", a", "for: 5s, pause: { nodes: [a, b] }"),
                exitCode,
                words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
STEADY, b | STEADY, a | kill: { nodes: [b] }
STEADY    | STEADY    | for: 5s, pause: { nodes: [b] }
""")
    void noWriteWaitsForADeadReplicaOrForAnotherShard(String first, String second, String fault) {
        var result = runTwo(first, second, fault).result();

        assertThat(result.measurements()).containsKey("visibility.latency");
        assertThat(result.verdict().judgements())
                .noneMatch(it -> it.finding().contains("writes of users"));
    }

    @Test
    void writesThatAreVisibleAtOnceAreNotListedDuringTheLoad() {
        var measurements = run(Worker.NONE, OPEN_LOOP, NO_LOSS).result().measurements();

        assertThat(measurements).doesNotContainKey("visibility.latency");
    }

    @ParameterizedTest
    @CsvSource({"NONE, 0, ✓", "TOO_SLOW, 4, expected visibility.latency max<200ms"})
    void aThresholdLimitsTheDelay(Worker worker, int exitCode, String words) {
        var run = run(worker, "concurrency: 2", "thresholds: { visibility.latency: [max<200ms] }");

        assertEnds(run, exitCode, words);
    }

    @Tag("extended")
    @Test
    void aThresholdDoesNotHoldWhileWritesAreMissing() {
        var run =
                run(
                        Worker.WAITS_AFTER_PAUSE,
                        OPEN_LOOP,
                        PAUSE,
                        "expect: { progress: off }",
                        "thresholds: { visibility.latency: [max<30s] }");

        assertEnds(run, 2, "never appeared");
    }
}
