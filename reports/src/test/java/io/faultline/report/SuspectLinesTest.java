package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.program.Evidence;
import io.faultline.report.program.PassingRuns;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The ranking of a failing run's log lines.
class SuspectLinesTest {

    private static ProgramTrace traceWithFault() {
        return new ProgramTrace("db", "peer").outage(1000, "kill", "peer");
    }

    private static PassingRuns passingRuns(int runs, String... lines) {
        var trace = traceWithFault();
        for (int i = 0; i < lines.length; i++) {
            trace.print(2000 + i, "db", lines[i]);
        }
        var templates = trace.result().logProfile().orElseThrow().templates();
        var passing = new PassingRuns();
        for (int i = 0; i < runs; i++) {
            passing.addRun(templates);
        }
        return passing;
    }

    private static List<String> rankedLines(ProgramTrace trace, PassingRuns passing) {
        var result = trace.print(9000, "db", "bad").addViolation("no printed").result();
        return result.comparedWith(passing).evidence().getFirst().suspects().stream()
                .flatMap(it -> it.lines().stream())
                .map(Evidence.Line::text)
                .toList();
    }

    private static ProgramTrace failingTrace() {
        return traceWithFault()
                .print(2000, "db", "ERROR lost peer 7")
                .print(3000, "db", "WARN truncating the log")
                .print(4000, "db", "INFO skipping the journal");
    }

    @Test
    void withoutPassingRunsErrorsPrecedeWarnings() {
        assertThat(rankedLines(failingTrace(), new PassingRuns()))
                .containsExactly("ERROR lost peer 7", "WARN truncating the log");
    }

    @Test
    void anErrorThatAlsoOccursInPassingRunsIsNotSuspect() {
        assertThat(rankedLines(failingTrace(), passingRuns(20, "ERROR lost peer 3")))
                .containsExactly(
                        "[0/20] WARN truncating the log", "[0/20] INFO skipping the journal");
    }

    @Test
    void aKnownMessageWithANewRootCauseIsASuspect() {
        var trace =
                traceWithFault()
                        .print(2000, "db", "ERROR cannot start")
                        .print(2000, "db", "java.lang.RuntimeException: no quorum")
                        .print(2000, "db", "\tat Server.main(Server.java:3)")
                        .print(2000, "db", "Caused by: java.io.IOException: bad epoch");

        assertThat(rankedLines(trace, passingRuns(20, "ERROR cannot start")))
                .containsExactly("[0/20] ERROR cannot start\n    java.io.IOException: bad epoch");
    }

    @Test
    void theRootCauseOfAPythonTracebackFollowsItsFrames() {
        var trace =
                traceWithFault()
                        .print(2000, "db", "ERROR: checkpoint failed")
                        .print(2000, "db", "Traceback (most recent call last):")
                        .print(2000, "db", "  File \"app.py\", line 3, in main")
                        .print(2000, "db", "OperationalError: FATAL: starting up");

        assertThat(rankedLines(trace, new PassingRuns()))
                .containsExactly(
                        "ERROR: checkpoint failed\n    OperationalError: FATAL: starting up");
    }

    @Test
    void withoutPassingRunsConnectionErrorsAreRankedLast() {
        var trace =
                traceWithFault()
                        .print(2000, "db", "ERROR cannot send")
                        .print(2000, "db", "java.net.SocketException: Connection reset")
                        .print(3000, "db", "WARN truncating the log");

        assertThat(rankedLines(trace, new PassingRuns())).startsWith("WARN truncating the log");
    }

    @Test
    void anUnseenMessageIsNoSuspectIfEveryPassingRunHasUniqueMessages() {
        var passing = new PassingRuns();
        for (char c = 'g'; c <= 'z'; c++) {
            var trace =
                    traceWithFault()
                            .print(2000, "db", "INFO hello x" + c)
                            .print(3000, "db", "INFO goodbye x" + c);
            passing.addRun(trace.result().logProfile().orElseThrow().templates());
        }

        assertThat(rankedLines(traceWithFault().print(2000, "db", "INFO hello stranger"), passing))
                .isEmpty();
    }

    @Test
    void linesAfterTheFailureAreNoSuspects() {
        var result =
                traceWithFault()
                        .print(2000, "db", "bad")
                        .addViolation("no printed")
                        .print(3000, "db", "ERROR too late")
                        .result();

        assertThat(result.evidence().getFirst().suspects()).isEmpty();
    }
}
