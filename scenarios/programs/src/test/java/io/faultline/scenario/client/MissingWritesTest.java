package io.faultline.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.model.RecordCopier;
import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ServerScenarios;
import io.faultline.scenario.campaign.BaselineFailure;
import io.faultline.scenario.client.JobService.Behaviour;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;

/// An acknowledged write that a list lacks is reported as lost only if it is neither late nor was
/// answered with an error.
class MissingWritesTest {

    /// A scenario in which a client writes to the service through a short pause.
    ///
    /// @param clients further settings of `clients`
    /// @param write further settings of the write
    private static Scenario scenario(
            Behaviour behaviour, String refusal, String clients, String write) {
        return InlineRuns.scenario(
                """
                programs: { api: { main: %s, arguments: [%s, '%s'] } }
                clients: { client: { http: { hosts: api }, write: { post: /, body: $id, %s }, list: { get: / } }, %s }
                phases: { chaos: 3s, quiet: 1s, verify: 8s }
                faults: [{ at: 2s, for: 100ms, pause: { nodes: [api] } }]
                expect: { always: [at-least-once] }
                """,
                JobService.class.getName(), behaviour, refusal, write, clients);
    }

    private static Run run(Behaviour behaviour, String clients) {
        return Run.of(scenario(behaviour, "", clients, ""), "", "");
    }

    @ParameterizedTest
    @Tag("extended")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    LATE        | ''                | 0 | arrived late, up to 6
                    LATE        | settleWithin: 10s | 1 | lost: still absent after 18.000s of final reads (clients.settleWithin
                    RARELY_LATE | ''                | 1 | set clients.settleWithin to wait for them
                    RARELY_LATE | settleWithin: 70s | 0 | 1 write arrived late
                    LOST        | ''                | 3 | overdue: not stored in 128.000s
                    LOST        | settleWithin: 2m  | 1 | lost: still absent after 128.000s
                    STUCK       | ''                | 3 | the service is stuck
                    BACKLOG     | ''                | 3 | did not appear in time
                    """)
    void lateStuckAndLostWritesAreToldApart(
            Behaviour behaviour, String setting, int exitCode, String words) {
        var run = run(behaviour, setting);

        assertThat(run.summary()).contains(words);
        assertThat(run.result().verdict().exitCode()).as(run::summary).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    LEASED | ''        | 3 | overdue: not stored
                    LEASED | lease: 5m | 0 | no write was lost
                    LOST   | lease: 5m | 1 | lost: still absent
                    """)
    void aLeasedJobIsOverdueUntilTheScenarioStatesItsLease(
            Behaviour behaviour, String setting, int exitCode, String words) {
        var run = run(behaviour, setting);

        assertThat(run.summary()).contains(words);
        assertThat(run.result().verdict().exitCode()).as(run::summary).isEqualTo(exitCode);
    }

    @Test
    void aRunEndsAsSoonAsTheLateWriteHasBeenRead() {
        var result = run(Behaviour.LATE, "").result();

        assertThat(result.outcome().clock())
                .isEqualTo(result.phases().end())
                .isLessThan(SimTime.of(Duration.ofSeconds(100)));
    }

    @Test
    @Tag("extended")
    void theExplainCommandNamesTheHostThatFellSilent() {
        var causes =
                run(Behaviour.STUCK, "settleWithin: 0s")
                        .result()
                        .evidence()
                        .getFirst()
                        .causes()
                        .orElseThrow();

        assertThat(causes.lines())
                .singleElement()
                .satisfies(it ->
                        assertThat(it.host() + " " + it.text())
                                .startsWith("api fell silent: the last of 7 lines like 'queued"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"errors":[{"message":"down"}]} | ``                                   | 0
                    {"code":503}                    | ``                                   | 0
                    <html>Try later</html>          | ``                                   | 0
                    {"state":"dropped"}             | ``                                   | 1
                    {"state":"dropped"}             | ok: "$[?(@.state == 'saved')]"       | 0
                    {"state":"saved","error":"x"}   | ok: $.state                          | 1
                    """)
    void aWriteIsAcknowledgedOnlyIfItsBodyMeansSuccess(
            String refusal, String setting, int exitCode) {
        var run = Run.of(scenario(Behaviour.REFUSED, refusal, "", setting), "", "");

        assertThat(run.result().verdict().exitCode()).as(run::summary).isEqualTo(exitCode);
        assertThat(
                        exitCode == 0
                                ? String.join("\n", ServerScenarios.printedLines(run, "client"))
                                : run.summary())
                .contains("'" + refusal + "'");
    }

    @Test
    void aRunReportsWhetherItsViolationAlsoOccursWithoutFaults() {
        var scenario = scenario(Behaviour.SAMPLED, "", "", "");

        var run =
                BaselineFailure.withBaselineNote(
                        scenario, Run.of(scenario, "", ""), calm -> Run.of(calm, "", ""));

        assertThat(run.summary())
                .containsPattern(
                        "note  without faults: at-least-once fails too: .* check whether the list"
                                + " is capped");
    }

    @Test
    @Tag("extended")
    void aQueueThatBlocksWithoutAFaultIsStuck() {
        var scenario = RecordCopier.in(scenario(Behaviour.STUCK, "", "", ""), "faults", List.of());

        assertThat(Run.of(scenario, "", "").summary())
                .contains("the service is stuck: none of the last")
                .doesNotContain("lost: still absent");
    }
}
