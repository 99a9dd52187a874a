package io.faultline.supervisor.amd64;

import io.faultline.supervisor.arch.Abi;

import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.Set;

/// Finds the memory that an arithmetic instruction changes in place, such as `add [rbp - 8], 256`.
/// This is the only way in which a loop can count without a change to a register. The encoding is
/// in chapter 2 of volume 2 of Intel's Software Developer's Manual.
final class MemoryOperand {
    private static final int FS_PREFIX = 0x64;
    private static final Set<Integer> INSTRUCTION_PREFIXES =
            Set.of(0x26, 0x2E, 0x36, 0x3E, FS_PREFIX, 0x66, 0xF0, 0xF2, 0xF3);

    /// The opcodes of the groups with an immediate operand, of shifts, and of `neg`, `inc` and
    /// `dec`.
    private static final Set<Integer> GROUP_OPCODES =
            Set.of(0x80, 0x81, 0x83, 0xC0, 0xC1, 0xD0, 0xD1, 0xD2, 0xD3, 0xF6, 0xF7, 0xFE, 0xFF);

    /// The longest run of prefixes after which the rest of an instruction fits.
    private static final int MAX_PREFIXES = 7;

    private static final int REX = 0x40;
    private static final int REX_B = 1;
    private static final int REX_X = 2;

    // Values of the fields of the ModR/M and SIB bytes.
    private static final int REGISTER_MODE = 3;
    private static final int RM_SIB_FOLLOWS = 4;
    private static final int NO_INDEX = 4;
    private static final int NO_BASE = 5;

    private MemoryOperand() {}

    /// Empty for any other instruction.
    ///
    /// @param code [Instructions#MAX_INSTRUCTION_LENGTH] bytes that begin with the instruction
    /// @param next the address of the following instruction
    static OptionalLong modifiedAddress(byte[] code, Amd64Registers before, long next) {
        var bytes = Abi.structBuffer(code);
        long segment = 0;
        int opcode = Byte.toUnsignedInt(bytes.get());
        while (INSTRUCTION_PREFIXES.contains(opcode) && bytes.position() <= MAX_PREFIXES) {
            segment = opcode == FS_PREFIX ? before.threadPointer() : segment;
            opcode = Byte.toUnsignedInt(bytes.get());
        }
        int rex = (opcode & 0xF0) == REX ? opcode : 0;
        opcode = rex == 0 ? opcode : Byte.toUnsignedInt(bytes.get());
        int modRm = Byte.toUnsignedInt(bytes.get());
        boolean isArithmetic = opcode < REX && (opcode & 7) < 2 || GROUP_OPCODES.contains(opcode);
        return isArithmetic && modRm >> 6 != REGISTER_MODE
                ? OptionalLong.of(segment + decodeEffectiveAddress(bytes, modRm, rex, before, next))
                : OptionalLong.empty();
    }

    private static long decodeEffectiveAddress(
            ByteBuffer bytes, int modRm, int rex, Amd64Registers registers, long next) {
        int mode = modRm >> 6;
        int base = modRm & 7;
        long offset = 0;
        if (base == RM_SIB_FOLLOWS) {
            int sib = Byte.toUnsignedInt(bytes.get());
            int index = sib >> 3 & 7 | (rex & REX_X) << 2;
            offset = index == NO_INDEX ? 0 : registers.generalRegister(index) << (sib >> 6);
            base = sib & 7;
        } else if (mode == 0 && base == NO_BASE) {
            offset = next;
        }
        if (mode == 0 && base == NO_BASE) {
            return offset + bytes.getInt();
        }
        return offset
                + registers.generalRegister(base | (rex & REX_B) << 3)
                + (mode == 0 ? 0 : mode == 1 ? bytes.get() : bytes.getInt());
    }
}
