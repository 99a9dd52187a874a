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
    private static final int NO_SYSTEM_CALL = -1;

    private final long[] registerValues;

    private Amd64Registers(long... registerValues) {
        this.registerValues = registerValues;
    }

    static Amd64Registers of(StoppedThread thread) {
        return new Amd64Registers(thread.readRegisterSet(StoppedThread.NT_PRSTATUS, WORD_COUNT));
    }

    LongStream registerValues() {
        return LongStream.of(registerValues);
    }

    @Override
    public Registers copy() {
        return new Amd64Registers(registerValues.clone());
    }

    @Override
    public void writeTo(StoppedThread thread) {
        thread.writeRegisterSet(StoppedThread.NT_PRSTATUS, registerValues);
    }

    @Override
    public boolean isAtCallEntry() {
        return registerValues[RAX] == -Errno.ENOSYS;
    }

    @Override
    public long callNumber() {
        return registerValues[ORIG_RAX];
    }

    @Override
    public long argument(int index) {
        return registerValues[ARGUMENT_REGISTERS[index]];
    }

    @Override
    public long callResult() {
        return registerValues[RAX];
    }

    @Override
    public long instructionPointer() {
        return registerValues[RIP];
    }

    long generalRegister(int number) {
        return registerValues[GENERAL_REGISTERS[number]];
    }

    /// The base of thread-local variables.
    long threadPointer() {
        return registerValues[FS_BASE];
    }

    @Override
    public long stackPointer() {
        return registerValues[RSP];
    }

    @Override
    public long callInstructionAddress() {
        return registerValues[RIP] - Instructions.SYSCALL_LENGTH;
    }

    @Override
    public Registers replaceCall(SystemCall call, long... arguments) {
        registerValues[ORIG_RAX] = call.number();
        for (int i = 0; i < ARGUMENT_REGISTERS.length; i++) {
            registerValues[ARGUMENT_REGISTERS[i]] = i < arguments.length ? arguments[i] : 0;
        }
        return this;
    }

    @Override
    public Registers withArgumentsOf(Registers other) {
        for (int i = 0; i < ARGUMENT_REGISTERS.length; i++) {
            registerValues[ARGUMENT_REGISTERS[i]] = other.argument(i);
        }
        return this;
    }

    @Override
    public Registers jumpToCall(long address, long number) {
        registerValues[RIP] = address;
        return withResult(number);
    }

    @Override
    public Registers withResult(long result) {
        registerValues[ORIG_RAX] = NO_SYSTEM_CALL;
        registerValues[RAX] = result;
        return this;
    }

    @Override
    public Registers withRestartableResult(long result) {
        registerValues[RAX] = result;
        return this;
    }

    /// Completes a trapped `rdtsc` or `rdtscp`, as processor 0.
    Registers afterTimestampRead(long cycles, int length) {
        registerValues[RAX] = cycles & 0xFFFF_FFFFL;
        registerValues[RDX] = cycles >>> Integer.SIZE;
        if (length == Instructions.RDTSCP_LENGTH) {
            registerValues[RCX] = 0;
        }
        registerValues[RIP] += length;
        return this;
    }

    /// Completes a trapped `cpuid`.
    Registers afterCpuid() {
        var result = Cpuid.of((int) registerValues[RAX], (int) registerValues[RCX]);
        registerValues[RAX] = Integer.toUnsignedLong(result.eax());
        registerValues[RBX] = Integer.toUnsignedLong(result.ebx());
        registerValues[RCX] = Integer.toUnsignedLong(result.ecx());
        registerValues[RDX] = Integer.toUnsignedLong(result.edx());
        registerValues[RIP] += Instructions.CPUID_LENGTH;
        return this;
    }
}
