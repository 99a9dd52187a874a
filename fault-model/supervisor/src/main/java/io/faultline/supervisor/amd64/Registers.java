package io.faultline.supervisor.amd64;

/// The x86-64 general-purpose registers of a thread stopped under `ptrace` (`struct
/// user_regs_struct`), with operations to read, replace or complete its system call.
public final class Registers {
    /// How many 64-bit words they have.
    public static final int COUNT = 27;

    /// The bytes of `struct user_fpregs_struct` without its padding.
    public static final int FLOATING_POINT_SIZE = 416;

    private static final int RBX = 5;
    private static final int RAX = 10;
    private static final int RCX = 11;
    private static final int RDX = 12;
    private static final int ORIG_RAX = 15;
    private static final int RIP = 16;
    private static final int RSP = 19;

    /// `rdi`, `rsi`, `rdx`, `r10`, `r8` and `r9`.
    private static final int[] ARGUMENTS = {14, 13, 12, 7, 9, 8};

    /// The general registers, in the order in which instructions number them.
    private static final int[] GENERAL = {10, 11, 12, 5, 19, 4, 13, 14, 9, 8, 7, 6, 3, 2, 1, 0};

    private static final int FS_BASE = 21;
    private static final int NO_CALL = -1;

    private final long[] words;

    private Registers(long... words) {
        this.words = words;
    }

    /// Wraps the array without copying it.
    public static Registers of(long... words) {
        return new Registers(words);
    }

    /// Not a copy.
    public long[] words() {
        return words;
    }

    public Registers copy() {
        return new Registers(words.clone());
    }

    public long callNumber() {
        return words[ORIG_RAX];
    }

    public long argument(int index) {
        return words[ARGUMENTS[index]];
    }

    public long result() {
        return words[RAX];
    }

    public long instructionPointer() {
        return words[RIP];
    }

    long general(int number) {
        return words[GENERAL[number]];
    }

    /// The base of thread-local variables.
    long threadPointer() {
        return words[FS_BASE];
    }

    public long stackPointer() {
        return words[RSP];
    }

    /// The address of the instruction that made the current system call.
    public long callAddress() {
        return words[RIP] - Instructions.SYSCALL_LENGTH;
    }

    /// At the entry of a system call, replaces it with another.
    public Registers replaceCall(SystemCall call, long... arguments) {
        words[ORIG_RAX] = call.number();
        for (int i = 0; i < ARGUMENTS.length; i++) {
            words[ARGUMENTS[i]] = i < arguments.length ? arguments[i] : 0;
        }
        return this;
    }

    /// Takes the argument registers from others.
    public Registers withArgumentsOf(Registers other) {
        for (int index : ARGUMENTS) {
            words[index] = other.words[index];
        }
        return this;
    }

    /// Makes the thread execute the system call instruction at an address next.
    public Registers jumpToCall(long address, long number) {
        words[RIP] = address;
        return returning(number);
    }

    /// Skips the current system call, or overrides its result.
    public Registers returning(long result) {
        words[ORIG_RAX] = NO_CALL;
        words[RAX] = result;
        return this;
    }

    /// Sets the result but keeps the call, so that Linux can restart it after a signal handler.
    public Registers interrupted(long result) {
        words[RAX] = result;
        return this;
    }

    /// Completes a trapped `rdtsc` or `rdtscp`, as processor 0.
    public Registers afterTimestampRead(long cycles, int length) {
        words[RAX] = cycles & 0xFFFF_FFFFL;
        words[RDX] = cycles >>> Integer.SIZE;
        if (length == Instructions.RDTSCP_LENGTH) {
            words[RCX] = 0;
        }
        words[RIP] += length;
        return this;
    }

    /// Completes a trapped `cpuid`.
    public Registers afterCpuid() {
        var result = Cpuid.of((int) words[RAX], (int) words[RCX]);
        words[RAX] = Integer.toUnsignedLong(result.eax());
        words[RBX] = Integer.toUnsignedLong(result.ebx());
        words[RCX] = Integer.toUnsignedLong(result.ecx());
        words[RDX] = Integer.toUnsignedLong(result.edx());
        words[RIP] += Instructions.CPUID_LENGTH;
        return this;
    }
}
