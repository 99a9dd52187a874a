package io.faultline.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.ptrace.RealSystem;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// A machine that denies what the supervisor needs is told apart from one that allows it. A seccomp
/// filter on one thread of the test denies a call, as a container's profile does; with the error
/// number 0, the call succeeds without effect.
class ObstacleTest {
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int SECCOMP_SET_MODE_FILTER = 1;
    private static final long LOAD_SYSCALL_NUMBER = 0x20;
    private static final long SKIP_UNLESS_EQUAL = 0x0100_0015;
    private static final long RETURN_ERRNO = 0x0005_0000_0000_0006L;
    private static final long RETURN_ALLOW = 0x7FFF_0000_0000_0006L;

    @ParameterizedTest
    @CsvSource({
        "PTRACE, 1, ptrace is denied, --cap-add SYS_PTRACE",
        "PRCTL, 22, cannot trap reads of the processor, use Linux",
        "PRCTL, 0, self-test has failed: a read of the processor, use Linux",
        "SECCOMP, 0, self-test has failed: a system call was not intercepted, use Linux",
        "MADVISE, 22, memory pages are larger than 4 kB, use a kernel with pages of 4 kB",
        "PERSONALITY, 1, address randomisation cannot be switched off, --security-opt"
                + " seccomp=unconfined"
    })
    void aDeniedSystemCallIsReportedWithItsCauseAndRemedy(
            SystemCall denied, long errno, String cause, String remedy)
            throws InterruptedException, ExecutionException {
        assumeTrue(
                Supervisor.unsupportedReason().isEmpty(), "the supervisor cannot run here anyway");
        var obstacle =
                new FutureTask<>(() -> {
                    denyOnThisThread(denied, errno);
                    return Supervisor.unsupportedReason();
                });
        new Thread(obstacle).start();

        assertThat(obstacle.get()).get().asString().contains(cause, remedy);
    }

    private static void denyOnThisThread(SystemCall call, long errno) {
        try (var real = new RealSystem()) {
            real.checkedCall(SystemCall.PRCTL, PR_SET_NO_NEW_PRIVS, 1);
            long program =
                    real.words(
                            4,
                            real.words() + 2 * Long.BYTES,
                            LOAD_SYSCALL_NUMBER,
                            (long) call.number() << Integer.SIZE | SKIP_UNLESS_EQUAL,
                            RETURN_ERRNO | errno << Integer.SIZE,
                            RETURN_ALLOW);
            real.checkedCall(SystemCall.SECCOMP, SECCOMP_SET_MODE_FILTER, 0, program);
        }
    }
}
