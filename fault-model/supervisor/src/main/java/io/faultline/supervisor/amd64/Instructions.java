package io.faultline.supervisor.amd64;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.InstructionSet;
import io.faultline.supervisor.arch.StoppedThread;
import io.faultline.supervisor.arch.Vdso;

import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/// Recognises the x86-64 instructions that the supervisor must handle (`syscall`, `rdtsc`,
/// `rdtscp`, `cpuid`), and assembles the small pieces of machine code that it writes into guests.
final class Instructions implements InstructionSet {
    /// The length of `syscall`.
    static final int SYSCALL_LENGTH = 2;

    static final int RDTSCP_LENGTH = 3;
    static final int CPUID_LENGTH = 2;

    /// The length of the longest instruction.
    static final int MAX_INSTRUCTION_LENGTH = 15;

    private static final int COUNTING_JUMP_SIZE = 32;

    /// The words of `struct user_fpregs_struct` without its padding.
    private static final int FLOATING_POINT_WORDS = 52;

    private static final byte[] SYSCALL = {0x0F, 0x05};
    private static final byte[] CPUID = {0x0F, (byte) 0xA2};
    private static final byte[] RDTSC = {0x0F, 0x31};
    private static final byte[] RDTSCP = {0x0F, 0x01, (byte) 0xF9};

    @Override
    public int findSystemCall(byte[] code) {
        for (int i = 0; i + SYSCALL_LENGTH <= code.length; i++) {
            if (startsWith(code, i, SYSCALL)) {
                return i;
            }
        }
        return -1;
    }

    private static boolean startsWith(byte[] code, int at, byte[] prefix) {
        return Arrays.equals(code, at, at + prefix.length, prefix, 0, prefix.length);
    }

    @Override
    public Trap emulateTrappedInstruction(StoppedThread thread, long counter) {
        var registers = Amd64Registers.of(thread);
        var code = thread.read(registers.instructionPointer(), MAX_INSTRUCTION_LENGTH);
        if (startsWith(code, 0, CPUID)) {
            registers.afterCpuid().writeTo(thread);
            return Trap.IDENTIFICATION;
        }
        for (var read : List.of(RDTSC, RDTSCP)) {
            if (startsWith(code, 0, read)) {
                registers.afterTimestampRead(counter, read.length).writeTo(thread);
                return Trap.COUNTER;
            }
        }
        return Trap.NONE;
    }

    @Override
    public long[] stepInstruction(StoppedThread thread, BooleanSupplier singleStep) {
        var before = Amd64Registers.of(thread);
        var code = thread.read(before.instructionPointer(), MAX_INSTRUCTION_LENGTH);
        if (startsWith(code, 0, SYSCALL) || !singleStep.getAsBoolean()) {
            return new long[0];
        }
        var after = Amd64Registers.of(thread);
        return LongStream.concat(
                        LongStream.concat(
                                after.registerValues(),
                                LongStream.of(
                                        thread.readRegisterSet(
                                                StoppedThread.NT_PRFPREG, FLOATING_POINT_WORDS))),
                        MemoryOperand.modifiedAddress(code, before, after.instructionPointer())
                                .stream()
                                .map(it -> Abi.structBuffer(thread.read(it, Long.BYTES)).getLong()))
                .toArray();
    }

    @Override
    public Vdso vdso() {
        return ClockCode.vdso();
    }

    @Override
    public byte[] randomFunctionCode() {
        return InstructionSet.assemble(
                """
                50              push rax
                4889e7          mov rdi, rsp
                be04000000      mov esi, 4
                31d2            xor edx, edx
                b83e010000      mov eax, getrandom
                0f05            syscall
                58              pop rax
                c3              ret
                """);
    }

    @Override
    public byte[] countingJumpCode(int distance) {
        var code =
                InstructionSet.assemble(
"""
48ff0d00000000  dec qword [budget]
7907            jns .jump
b8e8030000      mov eax, CLOCK_SPIN
0f05            syscall
ff2502000000    .jump: jmp [the last word]
""");
        return Abi.structBuffer(COUNTING_JUMP_SIZE).put(code).putInt(3, distance - 7).array();
    }

    @Override
    public byte[] selfTestCode() {
        return InstructionSet.assemble(
                """
                0f31            rdtsc
                89c7            mov edi, eax
                b8e8030000      mov eax, CLOCK_SPIN
                0f05            syscall
                """);
    }
}
