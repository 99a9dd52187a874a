package io.faultline.supervisor.arch;

/// The general registers of a stopped thread, with operations to read, replace or complete its
/// system call. These change and return this object; the thread changes only with [#writeTo].
public interface Registers {

    Registers copy();

    void writeTo(StoppedThread thread);

    long callNumber();

    long argument(int index);

    long callResult();

    long instructionPointer();

    long stackPointer();

    /// The address of the instruction that made the current system call.
    long callInstructionAddress();

    /// Whether a stop of `PTRACE_SYSCALL` is at the entry of a call, and not at its exit.
    boolean isAtCallEntry();

    /// At the entry of a system call, replaces it with another.
    Registers replaceCall(SystemCall call, long... arguments);

    /// Takes the argument registers from others, except for one that holds the result.
    Registers withArgumentsOf(Registers other);

    /// Makes the thread continue at an address, with the number of a system call in its register.
    Registers jumpToCall(long address, long number);

    /// Skips the current system call, or overrides its result.
    Registers withResult(long result);

    /// Sets the result but keeps the call, so that Linux can restart it after a signal handler.
    Registers withRestartableResult(long result);
}
