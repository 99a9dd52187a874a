package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Which programs never got to work.
class StartupFailureTest {

    private static final FaultInjected FAULT = TraceBuilder.injection(0, "crash", "", List.of());

    /// A program has ended with an error.
    private static TraceBuilder failedTrace() {
        return new TraceBuilder().by("it", 1, new ProgramStarted(1), new ProgramExited(1));
    }

    @Test
    void aProgramThatFailsAndStaysDownIsAStartupFailure() {
        assertThat(StartupFailure.findAll(failedTrace().build())).hasSize(1);
        assertThat(StartupFailure.findAll(failedTrace().by("faults", 2, FAULT).build())).hasSize(1);
    }

    @Test
    void aProgramThatWorksAfterARestartIsNotAStartupFailure() {
        assertThat(StartupFailure.findAll(restartedTrace().build())).isEmpty();
        assertThat(
                        StartupFailure.findAll(
                                restartedTrace().by("it", 3, new ProgramExited(0)).build()))
                .isEmpty();
        var crash = new NodeCrashed(new NodeId("it"));
        assertThat(StartupFailure.findAll(restartedTrace().by("it", 3, crash).build())).isEmpty();
        assertThat(
                        StartupFailure.findAll(
                                restartedTrace().by("it", 3, new ProgramExited(1)).build()))
                .hasSize(1);
    }

    @Test
    void aProgramThatIsAskedToStopHasNotFailedWhateverItsExitCode() {
        var trace = restartedTrace().by("it", 3, new ProgramExited(143)).build();
        assertThat(StartupFailure.findAll(trace)).hasSize(1);

        var stopped = restartedTrace().by("it", 3, new ProgramExited(143, true, false, "")).build();
        assertThat(StartupFailure.findAll(stopped)).isEmpty();
    }

    @Test
    void theInnermostCauseComesFirst() {
        var trace =
                new TraceBuilder()
                        .by(
                                "it",
                                1,
                                new ProgramStarted(1),
                                new Printed("java.lang.IllegalStateException: no bean", true),
                                new Printed("Caused by: java.io.IOException: no script", true),
                                new Printed("Caused by: java.sql.SQLException: no uuidv7()", true),
                                new Printed("\t... 12 more", true),
                                new ProgramExited(1))
                        .build();

        assertThat(StartupFailure.findAll(trace).getFirst().errorOutput())
                .startsWith("java.sql.SQLException: no uuidv7()");
    }

    /// It is started again after the first fault.
    private static TraceBuilder restartedTrace() {
        return failedTrace().by("faults", 2, FAULT).by("it", 2, new ProgramStarted(2));
    }

    @Test
    void aProgramThatFailsAfterAFaultIsNotAStartupFailure() {
        var trace = new TraceBuilder().by("faults", 0, FAULT).by("it", 1, new ProgramExited(1));
        assertThat(StartupFailure.findAll(trace.build())).isEmpty();
    }

    /// It may say goodbye after that.
    @Test
    void theMessageNamesTheExceptionThatEndedTheProgram() {
        var trace =
                new TraceBuilder()
                        .by("it", 1, new ProgramStarted(1))
                        .by("it", 1, printed("starts"), printed("IOException: no such disk"))
                        .by("it", 1, printed("\tat Disk.open(Disk.java:7)"), printed("stopped"))
                        .by("it", 1, new ProgramExited(1));
        assertThat(StartupFailure.findAll(trace.build()).getFirst().description())
                .endsWith("with exit code 1: IOException: no such disk; last: stopped");
    }

    private static Printed printed(String line) {
        return new Printed(line, true);
    }
}
