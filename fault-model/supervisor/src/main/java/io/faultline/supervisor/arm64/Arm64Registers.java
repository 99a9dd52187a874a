package io.faultline.supervisor.arm64;

import io.faultline.supervisor.arch.Registers;
import io.faultline.supervisor.arch.StoppedThread;
import io.faultline.supervisor.arch.SystemCall;

import java.util.Arrays;
import java.util.stream.LongStream;

/// The arm64 general registers of a thread stopped under `ptrace` (`struct user_pt_regs`). `x0` is
/// both the first argument and the result of a call.
final class Arm64Registers implements Registers {
    /// How many 64-bit words they have.
    private static final int WORD_COUNT = 34;

    /// The register set with the call that the kernel will execute, whatever `x8` says.
    private static final int NT_ARM_SYSTEM_CALL = 0x404;

    private static final int ARGUMENT_COUNT = 6;

    /// At the stops of `PTRACE_SYSCALL`, Linux shows 0 for an entry and 1 for an exit here.
    private static final int X7 = 7;

    private static final int X8 = 8;

    /// In an instruction, this number means the stack pointer or the zero register.
    private static final int SP = 31;

    private static final int PC = 32;
    private static final int PSTATE = 33;

    /// Says that the next instruction must be a valid target of an indirect branch.
    private static final long BTYPE = 0xC00;

    private static final int NO_SYSTEM_CALL = -1;

    private final long[] registerValues;
    private long systemCallNumber = NO_SYSTEM_CALL;

    private Arm64Registers(long... registerValues) {
        this.registerValues = registerValues;
    }

    static Arm64Registers of(StoppedThread thread) {
        return new Arm64Registers(thread.readRegisterSet(StoppedThread.NT_PRSTATUS, WORD_COUNT));
    }

    LongStream registerValues() {
        return LongStream.of(registerValues);
    }

    /// The value of a data operand.
    long operandValue(int number) {
        return number == SP ? 0 : registerValues[number];
    }

    /// The address in a base register, without the tag in its top byte.
    long baseAddress(int number) {
        return registerValues[number] << Byte.SIZE >>> Byte.SIZE;
    }

    /// Completes the next instruction, which sets one register.
    Registers afterInstruction(int target, long value) {
        if (target != SP) {
            registerValues[target] = value;
        }
        return jumpTo(registerValues[PC] + Instructions.INSTRUCTION_LENGTH);
    }

    private Registers jumpTo(long address) {
        registerValues[PC] = address;
        registerValues[PSTATE] &= ~BTYPE;
        systemCallNumber = NO_SYSTEM_CALL;
        return this;
    }

    @Override
    public Registers copy() {
        return new Arm64Registers(registerValues.clone());
    }

    @Override
    public void writeTo(StoppedThread thread) {
        thread.writeRegisterSet(StoppedThread.NT_PRSTATUS, registerValues);
        thread.writeRegisterSet(NT_ARM_SYSTEM_CALL, systemCallNumber);
    }

    @Override
    public long callNumber() {
        return (int) registerValues[X8];
    }

    @Override
    public long argument(int index) {
        return registerValues[index];
    }

    @Override
    public long callResult() {
        return registerValues[0];
    }

    @Override
    public long instructionPointer() {
        return registerValues[PC];
    }

    @Override
    public long stackPointer() {
        return registerValues[SP];
    }

    @Override
    public long callInstructionAddress() {
        return registerValues[PC] - Instructions.INSTRUCTION_LENGTH;
    }

    @Override
    public boolean isAtCallEntry() {
        return registerValues[X7] == 0;
    }

    @Override
    public Registers replaceCall(SystemCall other, long... arguments) {
        systemCallNumber = other.number();
        System.arraycopy(
                Arrays.copyOf(arguments, ARGUMENT_COUNT), 0, registerValues, 0, ARGUMENT_COUNT);
        return this;
    }

    @Override
    public Registers withArgumentsOf(Registers other) {
        for (int i = 1; i < ARGUMENT_COUNT; i++) {
            registerValues[i] = other.argument(i);
        }
        return this;
    }

    @Override
    public Registers jumpToCall(long address, long number) {
        registerValues[X8] = number;
        return jumpTo(address);
    }

    @Override
    public Registers withResult(long result) {
        systemCallNumber = NO_SYSTEM_CALL;
        registerValues[0] = result;
        return this;
    }

    @Override
    public Registers withRestartableResult(long result) {
        systemCallNumber = callNumber();
        registerValues[0] = result;
        return this;
    }
}
