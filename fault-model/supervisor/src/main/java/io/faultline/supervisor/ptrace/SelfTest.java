package io.faultline.supervisor.ptrace;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.InstructionSet;
import io.faultline.supervisor.arch.SystemCall;

import java.util.Set;

/// Checks that a guest on this machine is under the supervisor's control. A kernel, a hypervisor or
/// a container's profile can accept a request and not act on it, and runs would then differ in
/// silence.
public final class SelfTest {
    private static final int SIGSEGV = 11;
    private static final long TEST_COUNTER_VALUE = 0x1234_5678;

    private SelfTest() {}

    /// Starts a guest that reads the counter, and passes the value to a system call.
    ///
    /// @param harmless the calls that need not stop
    /// @throws GuestLauncher.DeniedException if the guest cannot start, or the test fails
    public static void run(Set<SystemCall> harmless) {
        try (var real = new RealSystem();
                var shared = new SharedPages(real)) {
            // Only an address at the start of a page is valid here.
            if (real.call(SystemCall.MADVISE, shared.supervisorAddress() + Abi.PAGE_SIZE, 0, 0)
                    < 0) {
                throw new GuestLauncher.DeniedException(
                        "this kernel's memory pages are larger than 4 kB; use a kernel with pages"
                                + " of 4 kB, for example in a virtual machine");
            }
            long code = shared.code(Abi.INSTRUCTION_SET.selfTestCode());
            var tracee = new GuestLauncher(real, shared, () -> 0).spawn(harmless);
            try {
                tracee.jumpTo(code);
                require(
                        "a read of the processor's counter was not trapped",
                        tracee.resume(0).signal() == SIGSEGV
                                && tracee.emulateTrappedInstruction(TEST_COUNTER_VALUE)
                                        == InstructionSet.Trap.COUNTER);
                require(
                        "a system call was not intercepted",
                        tracee.resume(0).isSeccompStop()
                                && tracee.registers().callNumber() == SystemCall.CLOCK_SPIN.number()
                                && tracee.registers().argument(0) == TEST_COUNTER_VALUE);
            } finally {
                tracee.killProcess();
                tracee.reap();
            }
        }
    }

    private static void require(String failure, boolean holds) {
        if (!holds) {
            throw new GuestLauncher.DeniedException(
                    "the supervisor's self-test has failed: %s, so runs would not repeat; use Linux %s or later on a real or virtual machine, without a sandbox or emulator of system calls"
                            .formatted(failure, Abi.ARCHITECTURE.minKernelVersion()));
        }
    }
}
