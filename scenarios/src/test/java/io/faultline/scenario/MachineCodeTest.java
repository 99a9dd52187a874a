package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.faultline.supervisor.ptrace.RealMachine;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What native programs do without a system call: loops that wait or count, reads of the time stamp
/// counter, and the start of their dynamic linker.
@Tag("slow")
@Tag("languages")
class MachineCodeTest {
    private static final Path SOURCE =
            Path.of("src/test/resources/linux/machine.c").toAbsolutePath();

    @TempDir static Path directory;

    @BeforeAll
    static void compile() throws IOException {
        ServerScenarios.assumeSupervisor();
        InstalledPrograms.assume("gcc");
        RealLinux.execute(
                "gcc", "-O0", "-pthread", "-o", directory + "/machine", SOURCE.toString());
        Files.copy(Path.of("/lib64/ld-linux-x86-64.so.2"), directory.resolve("linker"));
        RealLinux.execute(
                "gcc",
                "-pthread",
                "-Wl,-dynamic-linker,/app/linker",
                "-o",
                directory + "/relinked",
                SOURCE.toString());
    }

    private static Run run(String program, String step) {
        return Run.of(
                InlineRuns.scenario(
                        "programs: { app: { command: [./%s, %s], directory: %s } }\n"
                                + "phases: { chaos: 5s }",
                        program, step, directory),
                "",
                "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "count-on-stack",
                "count-globally",
                "wait-for-flag",
                "read-counter",
                "owner-dies"
            })
    void aStepEndsAsOnLinux(String step) {
        var run = run("machine", step);

        assertThat(ServerScenarios.printed(run, "app")).containsExactly("ended");
        assertThat(run.summary()).doesNotContain("does not simulate");
    }

    @Test
    void aLoopThatCountsUnderAMutexGivesWayAfterTheSameNumberOfRoundsInEveryRun() {
        var first = ServerScenarios.printed(run("machine", "poll-under-mutex"), "app");

        assertThat(first)
                .hasSize(2)
                .endsWith("ended")
                .isEqualTo(ServerScenarios.printed(run("machine", "poll-under-mutex"), "app"));
    }

    @Test
    void anyOtherLoopThatCountsWhileItWaitsEndsAndIsNamed() {
        var run = run("machine", "count-while-waiting");

        assertThat(ServerScenarios.printed(run, "app")).containsExactly("ended");
        assertThat(run.summary()).contains("COUNTING_LOOPS");
    }

    @Test
    void theDynamicLinkerCanBeAFileOfTheProject() {
        assertThat(ServerScenarios.printed(run("relinked", "nothing"), "app"))
                .containsExactly("ended");
    }

    /// Any fault at the instruction looks like the trap, so this works on every machine.
    @Test
    void aTrappedCpuidDescribesTheFixedProcessor() {
        assertThat(ServerScenarios.printed(run("machine", "trap-cpuid"), "app"))
                .containsExactly("processor 0, avx2 1, rdrand 0, rdseed 0, avx512f 0", "ended");
    }

    @Test
    void everyCpuidIsTrappedWhereTheMachineCanDoThat() {
        assumeTrue(RealMachine.current().trapsCpuid(), "this machine cannot trap cpuid");

        assertThat(ServerScenarios.printed(run("machine", "cpuid"), "app"))
                .containsExactly("processor 0, avx2 1, rdrand 0, rdseed 0, avx512f 0", "ended");
    }
}
