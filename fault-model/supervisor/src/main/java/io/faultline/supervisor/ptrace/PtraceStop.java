package io.faultline.supervisor.ptrace;

/// The decoded wait status of a thread under `ptrace`: whether it stopped at an intercepted system
/// call, a signal, a `clone` or an `exec`, or is exiting.
///
/// @param status as from `waitpid`
public record PtraceStop(int status) {
    private static final int EVENT_FORK = 1;
    private static final int EVENT_CLONE = 3;
    private static final int EVENT_EXEC = 4;
    private static final int EVENT_EXIT = 6;
    private static final int EVENT_SECCOMP = 7;
    private static final int EVENT_STOP = 128;

    /// `SIGTRAP`, as `PTRACE_O_TRACESYSGOOD` marks it.
    private static final int SYSTEM_CALL_TRAP = 0x85;

    private static final int STOPPED = 0x7F;

    /// Whether the thread no longer exists.
    public boolean isGone() {
        return (status & 0xFF) != STOPPED;
    }

    /// Whether the thread is about to die, or has died.
    public boolean isExit() {
        return isGone() || event() == EVENT_EXIT;
    }

    /// Whether the seccomp filter has intercepted a system call.
    public boolean isIntercepted() {
        return event() == EVENT_SECCOMP;
    }

    /// The signal that the thread is about to receive; 0 for any other stop.
    public int signal() {
        return isGone() || event() != 0 || isCallBoundary() ? 0 : status >> 8 & 0xFF;
    }

    boolean isCallBoundary() {
        return status >> 8 == SYSTEM_CALL_TRAP;
    }

    /// Whether `PTRACE_INTERRUPT` has caused it.
    boolean isInterruption() {
        return event() == EVENT_STOP;
    }

    boolean hasCloned() {
        return event() >= EVENT_FORK && event() <= EVENT_CLONE;
    }

    boolean hasExecuted() {
        return event() == EVENT_EXEC;
    }

    private int event() {
        return status >> 16;
    }
}
