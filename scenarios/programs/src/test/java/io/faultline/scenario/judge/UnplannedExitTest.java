package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.InstalledPrograms;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScriptedProgram;
import io.faultline.scenario.ServerScenarios;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Every exit that no fault asked for is in the summary, with its error.
class UnplannedExitTest {

    private static final String PAUSE = "[{ at: 100ms, for: 100ms, pause: { nodes: [app] } }]";

    private static Run run(String steps, String faults, String expect) {
        return Run.of(
                InlineRuns.scenario(
                        "programs: { app: { main: %s, arguments: [%s], restartAfter: 1s } }\n"
                                + "phases: { chaos: 4s }\n"
                                + "faults: %s\n"
                                + "expect: { %s }",
                        ScriptedProgram.class.getName(), steps, faults, expect),
                "",
                "");
    }

    private static Run runFailingProgram(String expect) {
        return run("sleep 1000, 'ERROR the database is gone', bye, exit 3", PAUSE, expect);
    }

    @Test
    void anExitWithAnErrorIsAFindingThatQuotesTheErrorAndNotTheLastLine() {
        var run = runFailingProgram("never: [uncaught-exception], tolerates: [unrecovered]");

        assertThat(run.held()).isTrue();
        assertThat(run.summary())
                .startsWith("HELD  inline (safety only): unplanned exit at 1.000s")
                .contains(
                        "found  at 1.000s: app exited with code 3: ERROR the database is gone (2"
                                + " times in total)");
    }

    @ParameterizedTest
    @CsvSource({
        "'never: [unplanned-exit]', 1",
        "'never: [anything]', 1",
        "'sometimes: [unplanned-exit]', 0",
        "'never: [anything], tolerates: [unplanned-exit]', 0",
        "'never: [anything], observed: [{ count: 2, program-exited: { code: 3 } }]', 0"
    })
    void aScenarioCanForbidOrAcceptAnUnplannedExit(String expect, int exitCode) {
        assertThat(runFailingProgram(expect).result().verdict().exitCode()).isEqualTo(exitCode);
    }

    /// Exits with code 3 in its first life, and with the given code, unless 0, in each later one.
    static final class Relapsing {
        void main(String[] arguments) throws IOException, InterruptedException {
            var marker = Path.of("started");
            boolean isFirst = Files.notExists(marker);
            Files.writeString(marker, "");
            int code = isFirst ? 3 : Integer.parseInt(arguments[0]);
            Thread.sleep(code == 0 ? Long.MAX_VALUE : 1000);
            System.exit(code);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, '', true",
        "1, '', false",
        "3, '', false",
        "3, 'between: 0s..2s,', false",
        "3, 'count: 2,', true"
    })
    void anExpectedExitExcusesALoopOnlyWithACount(int laterCode, String when, boolean holds) {
        var result =
                InlineRuns.run(
                        """
                        programs: { app: { main: %s, arguments: [%s], restartAfter: 1s } }
                        phases: { chaos: 4s }
                        faults: %s
                        expect: { observed: [{ %s program-exited: { code: 3 } }] }
                        """,
                        Relapsing.class.getName().replace("$", "$$"), laterCode, PAUSE, when);

        assertThat(result.verdict().exitCode()).as("%s", result.verdict()).isEqualTo(holds ? 0 : 3);
    }

    @Test
    void aToleratedExitIsStillInTheSummary() {
        assertThat(runFailingProgram("tolerates: [unplanned-exit]").summary())
                .contains("note  unplanned exit: at 1.000s: app exited with code 3");
    }

    @Test
    void aFinishedJobAndARequestedStopAreNotUnplanned() {
        var forbid = "never: [unplanned-exit]";

        run("sleep 1000, exit 0", PAUSE, forbid).mustHold();
        run("sleep 9000", "[{ at: 1s, for: 1s, graceful-stop: { nodes: [app] } }]", forbid)
                .mustHold();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "3, false"})
    void aJobThatOthersWaitForIsNotDownOnceItHasSucceeded(int code, boolean holds) {
        var result =
                InlineRuns.run(
                        """
                        programs:
                          job: { main: %1$s, arguments: [sleep 100, exit %2$s] }
                          app:
                            main: %1$s
                            arguments: [sleep 900000]
                            depends_on: [{ program: job, condition: service_completed_successfully }]
                        phases: { chaos: 2s }
                        expect: { never: [uncaught-exception] }
                        """,
                        ScriptedProgram.class.getName(), code);

        assertThat(result.verdict().exitCode() == 0).as("%s", result.verdict()).isEqualTo(holds);
    }

    @Test
    void aSignalThatEndsAChildProcessIsUnplanned() {
        ServerScenarios.assumeSupervisorAvailable();

        var result =
                InlineRuns.run(
                        """
                        programs: { app: { command: [sh, -c, "sleep 1; /bin/bash -c 'kill -SEGV $$'; sleep 9"], directory: src/test/resources/crashes } }
                        phases: { chaos: 2s }
                        expect: { never: [unplanned-exit] }
                        """
                                .replace("$$", "$$$$"));

        assertThat(InlineRuns.judgement(result, "never unplanned-exit").finding())
                .contains("app had a process of bash crash with SIGSEGV");
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "0, 0"})
    void aWorkerThatItsParentRestartsIsUnplannedButAProbeIsNot(int lifetime, int exitCode) {
        ServerScenarios.assumeSupervisorAvailable();
        InstalledPrograms.assumeInstalled("python3");

        var result =
                InlineRuns.run(
                        """
                        programs:
                          app:
                            command: [sh, -c, "python3 -c 'import socket, time; socket.socket(); time.sleep(%s); exit(1)'; sleep 9"]
                            directory: src/test/resources/crashes
                        phases: { chaos: 3s }
                        expect: { never: [unplanned-exit] }
                        """,
                        lifetime);

        assertThat(result.verdict().exitCode()).isEqualTo(exitCode);
    }
}
