package io.faultline.scenario.entity;

import static io.faultline.scenario.entity.Chains.judgedChain;
import static io.faultline.scenario.entity.EntityRuns.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.verdict.Answer;
import io.faultline.scenario.Judge;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;
import io.faultline.scenario.judge.ChainCapacity;
import io.faultline.scenario.judge.ChainCapacity.Overload;
import io.faultline.scenario.lint.Contradiction;
import io.faultline.scenario.lint.LintRule;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;

/// What a chain that is broken without a fault is told.
class ChainSteadyStateTest {
    private static final String PROGRESS = "clients make progress";
    private static final String SLOW_DB =
            "{ at: 8s, for: 1s, slow-node: { nodes: [db], factor: 2 } }";

    /// Its database serves 50 requests in a second.
    private static Sketch loaded(String users, String db) {
        return judgedChain(
                        "10s",
                        "users Users calls: db, timeout: 9s, " + users,
                        "db Service serviceTime: 40ms, replicas: 2" + db)
                .never("metastable");
    }

    /// Half of its calls time out, although nothing queues.
    private static Sketch impatient() {
        return judgedChain(
                        "25s",
                        "users Users rate: 20/s, calls: db, timeout: 500ms",
                        "db Service workers: 100, serviceTime: 0ms..1s")
                .never("metastable");
    }

    @Test
    void aSmallExcessOfLoadIsAHintInAShortRun() {
        assertThat(loaded("rate: 52/s", "").run().result().verdict().hints())
                .singleElement()
                .satisfies(it ->
                        assertThat(it.sentence())
                                .contains("offered 52 requests", "at most 50", "without bound"));
        assertThat(loaded("rate: 48/s", "").run().result().verdict().hints()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    rate: 52/s                          | , queue: 500 | true
                    rate: 52/s                          | , queue: 2   | false
                    rate: 30/s, replicas: 2             | ''           | true
                    rate: 30/s, hedge: 20ms             | ''           | true
                    rate: 30/s, hedge: 1s               | ''           | false
                    rate: 10/s, peak: 52/s              | ''           | true
                    rate: 10/s, peak: 90/s, peakFor: 2s | ''           | false
                    rate: 60/s, deadline: 200ms         | ''           | false
                    """)
    void onlyALastingExcessThatIsNotShedCounts(String users, String db, boolean isOverloaded) {
        assertThat(ChainCapacity.overloadsIn(loaded(users, db).scenario()))
                .hasSize(isOverloaded ? 1 : 0);
    }

    @Test
    void aWorkerIsBusyWhileItWaitsForTheNextTier() {
        var chain =
                judgedChain(
                        "10s",
                        "users Users rate: 60/s, calls: api",
                        "api Service serviceTime: 1ms, calls: db",
                        "db Service workers: 8, serviceTime: 20ms");

        assertThat(ChainCapacity.overloadsIn(chain.scenario()))
                .extracting(Overload::service)
                .containsExactly("api");
        assertThat(ChainCapacity.overloadsIn(chain.with("entities.api.workers", 2).scenario()))
                .isEmpty();
    }

    @Test
    void lintNamesTheServiceAndEnoughWorkers() {
        assertThat(lint(2))
                .singleElement()
                .satisfies(it -> assertThat(it.describeRemedies()).contains("db.workers to 4"));
        assertThat(lint(3)).isEmpty();
    }

    private static List<Contradiction> lint(int workers) {
        var text =
                """
                apiVersion: faultline/v2
                name: chain
                entities:
                  users: { class: faultline.Users, rate: 52/s, calls: db }
                  db: { class: faultline.Service, serviceTime: 50ms, workers: %s }
                phases: { chaos: 10s }
                """
                        .formatted(workers);
        return LintRule.checkAll(
                new ScenarioParser(Judge.VOCABULARY).read(new Source("chain", text), Map.of()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void callsThatHaveAlwaysFailedAreNoCollapse(long seed) {
        for (var chain : List.of(impatient(), impatient().fault(SLOW_DB))) {
            var run = chain.run(seed);

            assertThat(result(run, "never metastable").answer()).isNotEqualTo(Answer.VIOLATED);
            assertThat(result(run, PROGRESS).answer()).isNotEqualTo(Answer.HELD);
            assertThat(result(run, PROGRESS).finding()).contains("threshold on error.rate");
        }
    }

    @Test
    void aChainThatNeverWorkedHasNoBaselineForMetastability() {
        var run = loaded("rate: 200/s", "").with("entities.users.timeout", "200ms").run();

        assertThat(result(run, "never metastable").answer()).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(result(run, "never metastable").finding()).contains("no healthy baseline");
    }

    @Test
    void aThresholdAcceptsTheUsualErrorsButNoLaterCollapse() {
        var accepted = impatient().with("thresholds", "{ error.rate: [<95%] }");
        var collapsing =
                accepted.with("entities.users.peak", "400/s")
                        .with("entities.users.peakAt", "15s")
                        .with("entities.users.peakFor", "2m");

        accepted.run().mustHold();
        assertThat(collapsing.run().held()).isFalse();
    }

    @Test
    void theNameOfAServiceIsNoRole() {
        var healthy = loaded("rate: 5/s", "");
        var fault = "{ at: 1s, for: 1s, pause: { nodes: { %s, mode: one } } }";

        assertThat(
                        result(
                                        healthy.fault(fault.formatted("role: db")).run(),
                                        "faults took effect")
                                .finding())
                .contains("no entity took the role 'db'", "{ nodes: [db], mode: one }");
        healthy.fault(fault.formatted("nodes: [db]")).run().mustHold();
    }
}
