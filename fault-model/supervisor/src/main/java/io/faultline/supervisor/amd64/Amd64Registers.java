package io.faultline.supervisor.amd64;

import io.faultline.linux.Errno;
import io.faultline.supervisor.arch.Registers;
import io.faultline.supervisor.arch.StoppedThread;
import io.faultline.supervisor.arch.SystemCall;

import java.util.stream.LongStream;

/// The x86-64 general-purpose registers of a thread stopped under `ptrace` (`struct
/// user_regs_struct`).
final class Amd64Registers implements Registers {
    /// How many 64-bit words they have.
    private static final int WORD_COUNT = 27;

    private static final int RBX = 5;
    private static final int RAX = 10;
    private static final int RCX = 11;
    private static final int RDX = 12;
    private static final int ORIG_RAX = 15;
    private static final int RIP = 16;
    private static final int RSP = 19;

    /// `rdi`, `rsi`, `rdx`, `r10`, `r8` and `r9`.
    private static final int[] ARGUMENT_REGISTERS = {14, 13, 12, 7, 9, 8};

    /// The general registers, in the order in which instructions number them.
    private static final int[] GENERAL_REGISTERS = {
        10, 11, 12, 5, 19, 4, 13, 14, 9, 8, 7, 6, 3, 2, 1, 0
    };

    private static final int FS_BASE = 21;
    private static final int NO_CALL = -1;

    private final long[] words;

    private Amd64Registers(long... words) {
        this.words = words;
    }

    static Amd64Registers of(StoppedThread thread) {
        return new Amd64Registers(thread.readRegisterSet(StoppedThread.NT_PRSTATUS, WORD_COUNT));
    }

    LongStream words() {
        return LongStream.of(words);
    }

    @Override
    public Registers copy() {
        return new Amd64Registers(words.clone());
    }

    @Override
    public void writeTo(StoppedThread thread) {
        thread.writeRegisterSet(StoppedThread.NT_PRSTATUS, words);
    }

    @Override
    public boolean isAtCallEntry() {
        return words[RAX] == -Errno.ENOSYS;
    }

    @Override
    public long callNumber() {
        return words[ORIG_RAX];
    }

    @Override
    public long argument(int index) {
        return words[ARGUMENT_REGISTERS[index]];
    }

    @Override
    public long result() {
        return words[RAX];
    }

    @Override
    public long instructionPointer() {
        return words[RIP];
    }

    long generalRegister(int number) {
        return words[GENERAL_REGISTERS[number]];
    }

    /// The base of thread-local variables.
    long threadPointer() {
        return words[FS_BASE];
    }

    @Override
    public long stackPointer() {
        return words[RSP];
    }

    @Override
    public long callAddress() {
        return words[RIP] - Instructions.SYSCALL_LENGTH;
    }

    @Override
    public Registers replaceCall(SystemCall call, long... arguments) {
        words[ORIG_RAX] = call.number();
        for (int i = 0; i < ARGUMENT_REGISTERS.length; i++) {
            words[ARGUMENT_REGISTERS[i]] = i < arguments.length ? arguments[i] : 0;
        }
        return this;
    }

    @Override
    public Registers withArgumentsOf(Registers other) {
        for (int i = 0; i < ARGUMENT_REGISTERS.length; i++) {
            words[ARGUMENT_REGISTERS[i]] = other.argument(i);
        }
        return this;
    }

    @Override
    public Registers jumpToCall(long address, long number) {
        words[RIP] = address;
        return withResult(number);
    }

    @Override
    public Registers withResult(long result) {
        words[ORIG_RAX] = NO_CALL;
        words[RAX] = result;
        return this;
    }

    @Override
    public Registers withRestartableResult(long result) {
        words[RAX] = result;
        return this;
    }

    /// Completes a trapped `rdtsc` or `rdtscp`, as processor 0.
    Registers afterTimestampRead(long cycles, int length) {
        words[RAX] = cycles & 0xFFFF_FFFFL;
        words[RDX] = cycles >>> Integer.SIZE;
        if (length == Instructions.RDTSCP_LENGTH) {
            words[RCX] = 0;
        }
        words[RIP] += length;
        return this;
    }

    /// Completes a trapped `cpuid`.
    Registers afterCpuid() {
        var result = Cpuid.of((int) words[RAX], (int) words[RCX]);
        words[RAX] = Integer.toUnsignedLong(result.eax());
        words[RBX] = Integer.toUnsignedLong(result.ebx());
        words[RCX] = Integer.toUnsignedLong(result.ecx());
        words[RDX] = Integer.toUnsignedLong(result.edx());
        words[RIP] += Instructions.CPUID_LENGTH;
        return this;
    }
}
