package io.faultline.supervisor.ptrace;

/// The decoded wait status of a thread under `ptrace`: whether it stopped at an intercepted system
/// call, a signal, a `clone` or an `exec`, or is exiting.
///
/// @param waitStatus as from `waitpid`
public record PtraceStop(int waitStatus) {
    private static final int EVENT_FORK = 1;
    private static final int EVENT_CLONE = 3;
    private static final int EVENT_EXEC = 4;
    private static final int EVENT_EXIT = 6;
    private static final int EVENT_SECCOMP = 7;
    private static final int EVENT_STOP = 128;

    /// `SIGTRAP`, as `PTRACE_O_TRACESYSGOOD` marks it.
    private static final int SYSTEM_CALL_TRAP = 0x85;

    private static final int STOPPED_STATUS = 0x7F;

    /// Whether the thread no longer exists.
    public boolean isThreadGone() {
        return (waitStatus & 0xFF) != STOPPED_STATUS;
    }

    /// Whether the thread is about to die, or has died.
    public boolean isExit() {
        return isThreadGone() || ptraceEvent() == EVENT_EXIT;
    }

    /// Whether the seccomp filter has intercepted a system call.
    public boolean isSeccompStop() {
        return ptraceEvent() == EVENT_SECCOMP;
    }

    /// The signal that the thread is about to receive; 0 for any other stop.
    public int signal() {
        return isThreadGone() || ptraceEvent() != 0 || isSystemCallStop()
                ? 0
                : waitStatus >> 8 & 0xFF;
    }

    boolean isSystemCallStop() {
        return waitStatus >> 8 == SYSTEM_CALL_TRAP;
    }

    /// Whether `PTRACE_INTERRUPT` has caused it.
    boolean isInterruptStop() {
        return ptraceEvent() == EVENT_STOP;
    }

    boolean isForkOrCloneEvent() {
        return ptraceEvent() >= EVENT_FORK && ptraceEvent() <= EVENT_CLONE;
    }

    boolean isExecEvent() {
        return ptraceEvent() == EVENT_EXEC;
    }

    private int ptraceEvent() {
        return waitStatus >> 16;
    }
}
