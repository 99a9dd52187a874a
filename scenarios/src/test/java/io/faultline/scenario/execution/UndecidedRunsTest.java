package io.faultline.scenario.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.RecordCopier;
import io.faultline.report.Contradictions;
import io.faultline.report.HtmlReport;
import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.RelapsingServer;
import io.faultline.scenario.ScriptedProgram;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;

/// A run of programs goes on until its liveness checks are decided, and no longer.
class UndecidedRunsTest {
    private static final String SESSIONS =
            "clients: { users: { http: { hosts: web }, rate: 3/s, read: { get: / } } }\n";

    /// Without an extension, it ends 24 s after its warm-up.
    private static Result runWithKill(String defect, String rest) {
        return InlineRuns.run(
                """
                programs: { web: { main: %s, arguments: [%s] } }
                phases: { chaos: 20s, quiet: 2s, verify: 2s }
                faults: [{ at: 8s, for: 1s, kill: { nodes: [web] } }]
                %s
                """,
                RelapsingServer.class.getName(), defect, rest);
    }

    private static long seconds(Result result) {
        return result.outcome().clock().since(result.phases().chaos()).toSeconds();
    }

    @ParameterizedTest
    @CsvSource({
        "none, 30s, HELD, 24",
        "slow-start, 30s, HELD, 34",
        "slow-start, 3s, VIOLATED, 24",
        "deaf, 14s, VIOLATED, 34",
        "slow-start, auto, HELD, 34"
    })
    void aGoalGetsItsWholeDeadline(String defect, String within, Answer answer, int seconds) {
        var result =
                runWithKill(
                        defect,
                        "expect: { eventually: [{ programs-up: { within: %s } }] }"
                                .formatted(within));

        assertThat(result.verdict().answer()).isEqualTo(answer);
        assertThat(seconds(result)).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({
        "deaf, web stopped listening on port 8080",
        "one-port, web stopped listening on port 8081",
        "crashing, web exited at"
    })
    void aProgramThatStaysDownIsNamed(String defect, String summary) {
        var check =
                InlineRuns.judgement(
                        runWithKill(
                                defect,
                                "expect: { eventually: [{ programs-up: { within: auto } }] }"),
                        "eventually");

        assertThat(check.answer()).isEqualTo(Answer.VIOLATED);
        assertThat(check.summary()).startsWith(summary);
    }

    @Test
    void theLaneOfAProgramThatHasLostOneOfItsPortsIsNotUp(@TempDir Path directory)
            throws IOException {
        assertThat(new HtmlReport().write(runWithKill("one-port", ""), directory))
                .content()
                .contains("web: not listening, 9.000s to 24.000s");
    }

    @Test
    void aProgramWhoseExitIsExpectedMayStayDown() {
        var result =
                runWithKill(
                        "crashing",
                        "expect: { eventually: [{ programs-up: { within: auto } }], observed: [{"
                                + " program-exited: { code: 1 } }] }");

        assertThat(result.verdict().answer()).isEqualTo(Answer.HELD);
    }

    @Test
    @Tag("extended")
    void sessionsResumeTheirLoadUntilAPartialOutageIsCertain() {
        var result = runWithKill("half-failing", SESSIONS);

        var progress = InlineRuns.judgement(result, "clients make progress");
        assertThat(progress.answer()).isEqualTo(Answer.VIOLATED);
        assertThat(progress.summary()).startsWith("users did not recover: ");
        assertThat(result.phases().verify().since(result.phases().quiet()).toSeconds())
                .isBetween(20L, 35L);
        assertThat(
                        Contradictions.in(
                                RecordCopier.in(
                                        result,
                                        "verdict",
                                        runWithKill("none", SESSIONS + "expect: { progress: 30s }")
                                                .verdict()),
                                _ -> false))
                .containsExactly("the run holds, but a client has not recovered");
    }

    /// The baseline is clean, has one error, or is empty.
    @ParameterizedTest
    @Tag("extended")
    @CsvSource({"half-refusing, 8s", "'half-refusing, one-error', 8s", "half-refusing, 0s"})
    void lastingRefusalsAreNoRecovery(String arguments, String killTime) {
        var progress = progressAfterKill(arguments, killTime);

        assertThat(progress.answer()).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(progress.finding()).contains("reads were refused", "a refusal may be correct");
    }

    @Test
    void refusalsThatAlsoPrecedeTheFaultAreNormal() {
        assertThat(progressAfterKill("half-refusing, always", "8s").answer())
                .isEqualTo(Answer.HELD);
    }

    @ParameterizedTest
    @CsvSource({"half-failing, INCONCLUSIVE", "none, HELD"})
    void aPartialOutageWithoutABaselineIsInconclusive(String defect, Answer answer) {
        assertThat(progressAfterKill(defect, "0s").answer()).isEqualTo(answer);
    }

    private static Judgement progressAfterKill(String arguments, String killTime) {
        var result =
                InlineRuns.run(
                        """
                        programs: { web: { main: %s, arguments: [%s] } }
                        phases: { chaos: 20s, quiet: 2s, verify: 2s }
                        faults: [{ at: %s, for: 3s, kill: { nodes: [web] } }]
                        %s
                        """,
                        RelapsingServer.class.getName(),
                        arguments,
                        killTime,
                        SESSIONS.replace("hosts: web", "hosts: web, refused: [429]"));
        return InlineRuns.judgement(result, "clients make progress");
    }

    @Test
    void aVerdictOrDiagnosisOfAnotherRunContradictsTheTimeline() {
        var goal = "expect: { eventually: [{ programs-up: { within: auto } }] }";
        var healthy = runWithKill("none", goal);

        assertThat(Contradictions.in(healthy, _ -> false)).isEmpty();
        var crashed = RecordCopier.in(runWithKill("crashing", goal), "verdict", healthy.verdict());
        assertThat(Contradictions.in(crashed, _ -> false))
                .containsExactly("programs-up holds, but web has failed");
        assertThat(Contradictions.in(crashed, "web"::equals)).isEmpty();
        assertThat(
                        Contradictions.in(
                                RecordCopier.in(
                                        healthy,
                                        "findings",
                                        runWithKill("resyncing", goal).findings()),
                                _ -> false))
                .singleElement()
                .asString()
                .startsWith("the timeline contradicts recovery-livelock");
    }

    @Test
    @Tag("extended")
    void aWaitingClientGetsItsWholeBound() {
        var progress = InlineRuns.judgement(runWithKill("deaf", SESSIONS), "clients make progress");

        assertThat(progress.answer()).isEqualTo(Answer.VIOLATED);
        assertThat(progress.summary()).startsWith("users had no successful read from ");
    }

    @Test
    void aViolatedRunKeepsItsLength() {
        assertThat(
                        seconds(
                                runWithKill(
                                        "deaf",
                                        SESSIONS
                                                + "expect: { eventually: [{ programs-up: { within:"
                                                + " 1s } }] }")))
                .isEqualTo(24);
    }

    @Test
    void theSummaryOfAResynchronisationLoopNamesItsHost() {
        assertThat(runWithKill("resyncing", "expect: { never: [recovery-livelock] }").findings())
                .anyMatch(it -> it.summary().equals("web keeps repeating a step that fails"));
    }

    @Test
    void aRecurringWarningAloneIsNeitherALivelockNorARecovery() {
        var check =
                InlineRuns.judgement(
                        runWithKill("warning", "expect: { never: [recovery-livelock] }"), "never");

        assertThat(check.answer()).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(check.finding()).contains("the buffer is full");
    }

    @ParameterizedTest
    @CsvSource({"1000, 2", "12000, 3"})
    void aProgramThatHasWorkedAndThenCrashesHasNotFailedToStart(int lifetime, int exitCode) {
        var result =
                InlineRuns.run(
                        """
                        programs: { worker: { main: %s, arguments: [sleep %s, exit 1], restartAfter: 5s } }
                        phases: { chaos: 48s }
                        expect: { never: [recovery-livelock] }
                        """,
                        ScriptedProgram.class.getName(), lifetime);

        assertThat(result.verdict().exitCode()).isEqualTo(exitCode);
    }
}
