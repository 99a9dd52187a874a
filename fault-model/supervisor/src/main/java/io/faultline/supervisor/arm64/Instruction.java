package io.faultline.supervisor.arm64;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.Registers;
import io.faultline.supervisor.arch.StoppedThread;

/// One A64 instruction. The encodings are in chapter C4 of the Arm Architecture Reference Manual.
record Instruction(int bits) {
    private static final int SVC_0 = 0xD400_0001;
    private static final int CLREX = 0xD503_305F;
    private static final int REGISTER_MASK = 0x1F;

    // `mrs` of a system register, without its target.
    private static final int CNTFRQ = 0xD53B_E000;
    private static final int CNTVCT = 0xD53B_E040;
    private static final int CNTVCTSS = 0xD53B_E0C0;

    /// The next instruction of a thread.
    static Instruction next(StoppedThread thread, Registers registers) {
        return new Instruction(
                Abi.struct(
                                thread.read(
                                        registers.instructionPointer(),
                                        Instructions.INSTRUCTION_LENGTH))
                        .getInt());
    }

    boolean isSystemCall() {
        return bits == SVC_0;
    }

    boolean readsCounter() {
        return (bits & ~REGISTER_MASK) == CNTVCT || (bits & ~REGISTER_MASK) == CNTVCTSS;
    }

    boolean readsFrequency() {
        return (bits & ~REGISTER_MASK) == CNTFRQ;
    }

    /// Whether a load-exclusive before it can no longer lead to a store-exclusive after it. The
    /// architecture promises progress only without a memory access between the two.
    boolean endsExclusiveAccess() {
        return (bits & 0x0A00_0000) == 0x0800_0000
                || (bits | 0xF00) == (CLREX | 0xF00)
                || isSystemCall();
    }

    boolean isLoadExclusive() {
        return isExclusive() && hasBit(22);
    }

    boolean isStoreExclusive() {
        return isExclusive() && !hasBit(22);
    }

    /// `casp` shares the encoding of pairs, with smaller sizes.
    private boolean isExclusive() {
        return (bits & 0x3F80_0000) == 0x0800_0000 && (!isPair() || hasBit(31));
    }

    /// Whether an exclusive access transfers two registers.
    boolean isPair() {
        return hasBit(21);
    }

    /// The bytes that an exclusive access transfers for each register.
    int widthInBytes() {
        return 1 << (bits >>> 30);
    }

    /// Whether it changes memory in place, as `stadd` does.
    boolean isAtomicOperation() {
        return (bits & 0x3F20_0C00) == 0x3820_0000;
    }

    private boolean hasBit(int bit) {
        return (bits >>> bit & 1) != 0;
    }

    /// `Rt`.
    int dataRegister() {
        return bits & REGISTER_MASK;
    }

    /// `Rn`.
    int baseRegister() {
        return bits >> 5 & REGISTER_MASK;
    }

    /// `Rt2`.
    int secondDataRegister() {
        return bits >> 10 & REGISTER_MASK;
    }

    /// `Rs`.
    int statusRegister() {
        return bits >> 16 & REGISTER_MASK;
    }
}
