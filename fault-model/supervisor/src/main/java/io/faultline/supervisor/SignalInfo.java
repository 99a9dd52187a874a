package io.faultline.supervisor;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.ptrace.GuestLauncher;
import io.faultline.supervisor.ptrace.Tracee;

import java.nio.ByteBuffer;

/// A signal and its origin: the fields of `siginfo_t` that the simulation sets.
///
/// @param senderPid a process id, 0 for the kernel, or the id of a timer
/// @param statusOrTimerValue of a child, its exit code or fatal signal; of a timer, its value
record SignalInfo(int number, int code, int senderPid, long statusOrTimerValue) {
    static final int SI_USER = 0;
    static final int SI_TIMER = -2;
    static final int SI_TKILL = -6;

    private static final int SI_KERNEL = 0x80;
    private static final int CLD_EXITED = 1;
    private static final int CLD_KILLED = 2;

    static SignalInfo fromKernel(int number) {
        return new SignalInfo(number, SI_KERNEL, 0, 0);
    }

    static SignalInfo ofChildExit(GuestProcess child) {
        int status = child.waitStatus.getAsInt();
        int signal = status & ProcessTable.FATAL_SIGNAL_MASK;
        return signal == 0
                ? new SignalInfo(SignalDelivery.SIGCHLD, CLD_EXITED, child.id, status >> Byte.SIZE)
                : new SignalInfo(SignalDelivery.SIGCHLD, CLD_KILLED, child.id, signal);
    }

    /// As `siginfo_t`.
    ByteBuffer encode() {
        return encodeHeader()
                .putInt(0)
                .putInt(senderPid)
                .putInt(code == SI_TIMER ? 0 : GuestLauncher.GUEST_USER_ID)
                .putLong(statusOrTimerValue);
    }

    /// As `struct signalfd_siginfo`.
    ByteBuffer encodeForSignalfd() {
        return encodeHeader()
                .putInt(senderPid)
                .putInt(GuestLauncher.GUEST_USER_ID)
                .putInt(40, (int) statusOrTimerValue)
                .putInt(44, (int) statusOrTimerValue)
                .putLong(48, statusOrTimerValue);
    }

    private ByteBuffer encodeHeader() {
        return Abi.structBuffer(Tracee.SIGNAL_INFO_SIZE).putInt(number).putInt(0).putInt(code);
    }
}
