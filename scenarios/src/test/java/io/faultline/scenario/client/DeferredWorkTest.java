package io.faultline.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.QueueService.Worker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The time until an acknowledged write is visible must return to its baseline.
class DeferredWorkTest {

    private static final String PAUSE = "faults: [{ at: 6s, for: 5s, pause: { nodes: [api] } }]";
    private static final String NEVER_METASTABLE = "expect: { never: [metastable] }";
    private static final String NO_LOSS = "expect: { always: [at-least-once] }";
    private static final String OPEN_LOOP = "arrivals: regular";

    /// @param load further settings of the client
    /// @param sections further sections of the scenario
    private static Run run(Worker worker, String load, String... sections) {
        return Run.of(scenario(worker, load, sections), "", "");
    }

    private static Scenario scenario(Worker worker, String load, String... sections) {
        return InlineRuns.scenario(
                """
                programs: { api: { main: %s, arguments: [%s] } }
                clients:
                  users: { http: { hosts: api, timeout: 10s }, write: { post: /, body: $id }, list: { get: / }, rate: 4/s, %s }
                phases: { chaos: 12s, quiet: 6s, verify: 4s }
                %s
                """,
                QueueService.class.getName(), worker, load, String.join("\n", sections));
    }

    private static void assertEnds(Run run, int exitCode, String words) {
        assertThat(run.summary()).contains(words);
        assertThat(run.result().verdict().exitCode()).as(run::summary).isEqualTo(exitCode);
    }

    @Test
    void aBacklogThatKeepsGrowingAfterAFaultIsMetastable() {
        var run = run(Worker.REDELIVERING, OPEN_LOOP, PAUSE, NEVER_METASTABLE);

        assertEnds(run, 3, "the backlog of users keeps growing");
        assertThat(run.result().findings())
                .singleElement()
                .matches(it ->
                        it.is("metastable") && it.certificate().verify(run.remains().trace()));
    }

    @Test
    @Tag("extended")
    void aBacklogThatDrainsSlowlyIsNoFailure() {
        assertEnds(run(Worker.STEADY, OPEN_LOOP, PAUSE, NEVER_METASTABLE), 0, "not found");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ALWAYS_LATE                | true  | 0 | not found
                    ALWAYS_LATE                | false | 0 | not found
                    BATCHES                    | false | 0 | not found
                    REDELIVERING               | false | 0 | not found
                    WAITS_AFTER_PAUSE          | true  | 0 | not found
                    LATE_AFTER_PAUSE           | true  | 3 | does not shrink
                    ONE_PARTITION_REDELIVERING | true  | 3 | keeps growing
                    TOO_SLOW                   | false | 3 | was not seen to keep up with this load
                    TOO_SLOW                   | true  | 3 | was not seen to keep up with this load
                    DEFERS_AFTER_PAUSE         | true  | 2 | set clients.settleWithin
                    STARVES_AFTER_PAUSE        | true  | 2 | set clients.settleWithin
                    CREEPS_AFTER_PAUSE         | true  | 2 | take longer and longer
                    """)
    void lateWritesAreJudgedAgainstTheirBaseline(
            Worker worker, boolean hasFault, int exitCode, String words) {
        assertEnds(
                run(worker, OPEN_LOOP, hasFault ? PAUSE : "", NEVER_METASTABLE), exitCode, words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    REDELIVERING | arrivals: regular | 3 | the backlog of users keeps growing
                    REDELIVERING | concurrency: 24   | 3 | the backlog of users keeps growing
                    STEADY       | arrivals: random  | 0 | no write was lost
                    TOO_SLOW     | concurrency: 4    | 0 | no write was lost
                    """)
    void recoveryIsCheckedWithoutNamingTheDiagnosis(
            Worker worker, String load, int exitCode, String words) {
        assertEnds(run(worker, load, PAUSE, NO_LOSS), exitCode, words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "NEWEST_FIRST_TOO_SLOW_AFTER_PAUSE, true, 2, only once the load had stopped",
        "NEWEST_FIRST_TOO_SLOW, false, 2, only once the load had stopped",
        "STARVES_JOBS_BEFORE_PAUSE, true, 2, only once the load had stopped",
        "NEWEST_FIRST, true, 0, HELD",
        "FEW_ALWAYS_LATE, false, 0, HELD"
    })
    void overtakenWritesMustNotWaitForTheEndOfTheLoad(
            Worker worker, boolean hasFault, int exitCode, String words) {
        assertEnds(run(worker, OPEN_LOOP, hasFault ? PAUSE : "", NO_LOSS), exitCode, words);
    }

    @Tag("extended")
    @Test
    void aBacklogThatFallsByAFewPercentIsNotLevel() {
        assertEnds(run(Worker.BARELY_CATCHES_UP, OPEN_LOOP, PAUSE, NO_LOSS), 2, "at first");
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
    @ValueSource(booleans = {true, false})
    void aDelayThatRisesSlowlyDoesNotHold(boolean hasFault) {
        assertEnds(run(Worker.CREEPING, OPEN_LOOP, hasFault ? PAUSE : "", NO_LOSS), 2, "at first");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "FEW_LATE_AFTER_PAUSE, 2, took 20",
        "FEW_STUCK_AFTER_PAUSE, 2, still missing",
        "FEW_LATER_AND_LATER, 2, at first",
        "FEW_RETRIED_AFTER_PAUSE, 0, HELD",
        "FEW_ALWAYS_LATE, 0, HELD",
        "FEW_WAIT_AFTER_PAUSE, 0, HELD"
    })
    void aFewWritesMustNotStayLateSinceAFault(Worker worker, int exitCode, String words) {
        assertEnds(
                run(worker, OPEN_LOOP, PAUSE, "expect: { always: [at-most-once] }"),
                exitCode,
                words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    STEADY | REDELIVERING       | 3 | keeps growing
                    STEADY | STEADY             | 0 | HELD
                    NONE   | DEFERS_AFTER_PAUSE | 2 | set clients.settleWithin
                    NONE   | ALWAYS_LATE        | 0 | HELD
                    """)
    void everyReplicaMustCatchUp(Worker first, Worker second, int exitCode, String words) {
        var scenario =
                InlineRuns.scenario(
                        """
                        programs:
                          api: { main: %1$s, arguments: [%2$s, replica] }
                          replica: { main: %1$s, arguments: [%3$s, api] }
                        clients:
                          users: { http: { hosts: [api, replica], timeout: 10s }, write: { post: /, body: $id }, list: { get: / }, rate: 4/s, arrivals: regular }
                        phases: { chaos: 12s, quiet: 6s, verify: 4s }
                        faults: [{ at: 6s, for: 5s, pause: { nodes: [api, replica] } }]
                        expect: { always: [at-least-once] }
                        """,
                        QueueService.class.getName(), first, second);

        assertEnds(Run.of(scenario, "", ""), exitCode, words);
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
        var result =
                InlineRuns.run(
                        """
                        programs:
                          a: { main: %1$s, arguments: [%2$s] }
                          b: { main: %1$s, arguments: [%3$s] }
                        clients:
                          users: { http: { hosts: [a, b] }, write: { post: /, body: $id }, list: { get: / }, rate: 2/s, arrivals: regular }
                        phases: { chaos: 12s, quiet: 6s, verify: 4s }
                        faults: [{ at: 6s, %4$s }]
                        expect: { always: [at-most-once] }
                        """,
                        QueueService.class.getName(), first, second, fault);

        assertThat(result.measurements()).containsKey("visibility.latency");
        assertThat(result.verdict().judgements())
                .noneMatch(it -> it.finding().contains("writes of users"));
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "BATCHES_AFTER_PAUSE, 6s, 2, at first",
        "RARE_BATCHES_AFTER_PAUSE, 6s, 2, at first",
        "VERY_RARE_BATCHES_AFTER_PAUSE, 6s, 2, at first",
        "WAITS_LONG_AFTER_PAUSE, 6s, 0, HELD",
        "BATCHES_FROM_START, 6s, 0, HELD",
        "BATCHES, 40s, 0, HELD",
        "BATCHES, 2s, 2, no baseline"
    })
    void batchesHoldOnlyIfTheirPeriodWasSeenBeforeTheFault(
            Worker worker, String faultAt, int exitCode, String words) {
        var scenario =
                InlineRuns.scenario(
                        """
                        programs: { api: { main: %s, arguments: [%s] } }
                        clients:
                          users: { http: { hosts: api, timeout: 10s }, write: { post: /, body: $id }, list: { get: / }, rate: 4/s, arrivals: regular }
                        phases: { chaos: 46s, quiet: 6s, verify: 4s }
                        faults: [{ at: %s, for: 5s, pause: { nodes: [api] } }]
                        expect: { always: [at-least-once] }
                        """,
                        QueueService.class.getName(), worker, faultAt);

        assertEnds(Run.of(scenario, "", ""), exitCode, words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"SLOW_START_THEN_LATE, 2, no baseline", "SLOW_START, 0, HELD"})
    void theStartOfAWorkerIsNoBaseline(Worker worker, int exitCode, String words) {
        var atOnce = "faults: [{ at: 0s, for: 5s, pause: { nodes: [api] } }]";

        assertEnds(run(worker, OPEN_LOOP, atOnce, NO_LOSS), exitCode, words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "DEFERS_AFTER_PAUSE, 2, set clients.settleWithin",
        "HOLDS_AFTER_PAUSE, 0, no write was lost",
        "ACCEPTS_AFTER_PAUSE, 3, keeps growing",
        "ACCEPTS_BRIEFLY_AFTER_PAUSE, 0, no write was lost"
    })
    void sessionsDoNotExcuseWritesThatAreDeferredSinceAFault(
            Worker worker, int exitCode, String words) {
        assertEnds(run(worker, "concurrency: 24", PAUSE, NO_LOSS), exitCode, words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"LATE_AFTER_PAUSE, 3, the backlog of users does not shrink", "STEADY, 0, HELD"})
    void aRestartedClientGoesOnWatching(Worker worker, int exitCode, String words) {
        var crash = "faults: [{ at: 6s, for: 4s, crash: { nodes: [users] } }]";

        assertEnds(run(worker, "concurrency: 4", crash, NO_LOSS), exitCode, words);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"DEFERS_QUIETLY_AFTER_PAUSE, 3, keeps growing", "NONE, 0, not found"})
    void sessionsWatchTheirWritesIfMetastableIsForbidden(
            Worker worker, int exitCode, String words) {
        var pause = "faults: [{ at: 3s, for: 4s, pause: { nodes: [api] } }]";

        assertEnds(run(worker, "concurrency: 4", pause, NEVER_METASTABLE), exitCode, words);
    }

    /// Sessions, and a quiet phase in which any backlog goes before the final reads.
    ///
    /// @param workers one for each shard
    private static Run runSessions(boolean hasFault, Worker... workers) {
        var scenario =
                InlineRuns.scenario(
                        """
                        programs:
                          a: { main: %1$s, arguments: [%2$s] }
                          b: { main: %1$s, arguments: [%3$s] }
                        clients:
                          users: { http: { hosts: [%4$s], timeout: 10s }, write: { post: /, body: $id }, list: { get: / }, rate: %5$s/s, concurrency: 4 }
                        phases: { chaos: 12s, quiet: 25s, verify: 4s }
                        faults: [%6$s]
                        expect: { always: [at-most-once] }
                        """,
                        QueueService.class.getName(),
                        workers[0],
                        workers[workers.length - 1],
                        workers.length == 1 ? "a" : "a, b",
                        4 * workers.length,
                        hasFault ? "{ at: 2s, for: 4s, pause: { nodes: [a, b] } }" : "");
        return Run.of(scenario, "", "");
    }

    @ParameterizedTest
    @CsvSource({
        "DEFERS_QUIETLY_AFTER_PAUSE, 2, set clients.settleWithin",
        "CATCHES_UP_QUIETLY_AFTER_PAUSE, 0, HELD",
        "DROPS_AFTER_PAUSE, 0, HELD"
    })
    void sessionsFindABacklogBehindStatus200WhenTheirLoadEnds(
            Worker worker, int exitCode, String words) {
        var run = runSessions(true, worker);

        assertEnds(run, exitCode, words);
        assertThat(run.result().measurements()).doesNotContainKey("visibility.latency");
    }

    @Tag("extended")
    @Test
    void sessionsFindTheBacklogOfOneShard() {
        var run = runSessions(true, Worker.NONE, Worker.DEFERS_QUIETLY_AFTER_PAUSE);

        assertEnds(run, 2, "the backlog of users keeps growing");
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 0"})
    void sessionsListAHealthyShardOnceAndOnlyAfterAFault(boolean hasFault, int lists) {
        var run = runSessions(hasFault, Worker.NONE, Worker.NONE);

        assertEnds(run, 0, "HELD");
        assertThat(run.result().clientHistory().requests().listings()).hasSize(lists);
    }

    /// A few writes before the fault show no trend, or one by chance.
    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"1500ms", "2s", "3s"})
    void aShortBaselineDoesNotExcuseSessions(String faultAt) {
        var pause = "faults: [{ at: %s, for: 5s, pause: { nodes: [api] } }]".formatted(faultAt);
        var run = run(Worker.TOO_SLOW_AFTER_PAUSE, "concurrency: 4", pause, NO_LOSS);

        assertThat(run.result().verdict().exitCode()).as(run::summary).isIn(2, 3);
        assertThat(run.summary()).contains("the backlog of users keeps growing");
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
