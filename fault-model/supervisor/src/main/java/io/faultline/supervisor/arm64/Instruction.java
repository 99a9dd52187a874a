package io.faultline.supervisor.arm64;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.Registers;
import io.faultline.supervisor.arch.StoppedThread;

/// One A64 instruction. The encodings are in chapter C4 of the Arm Architecture Reference Manual.
record Instruction(int encoding) {
    private static final int SVC_0 = 0xD400_0001;
    private static final int CLREX = 0xD503_305F;
    private static final int REGISTER_MASK = 0x1F;

    // `mrs` of a system register, without its target.
    private static final int CNTFRQ = 0xD53B_E000;
    private static final int CNTVCT = 0xD53B_E040;
    private static final int CNTVCTSS = 0xD53B_E0C0;

    /// The next instruction of a thread.
    static Instruction readNext(StoppedThread thread, Registers registers) {
        return new Instruction(
                Abi.structBuffer(
                                thread.read(
                                        registers.instructionPointer(),
                                        Instructions.INSTRUCTION_LENGTH))
                        .getInt());
    }

    boolean isSystemCall() {
        return encoding == SVC_0;
    }

    boolean readsVirtualCounter() {
        return (encoding & ~REGISTER_MASK) == CNTVCT || (encoding & ~REGISTER_MASK) == CNTVCTSS;
    }

    boolean readsCounterFrequency() {
        return (encoding & ~REGISTER_MASK) == CNTFRQ;
    }

    /// Whether a load-exclusive before it can no longer lead to a store-exclusive after it. The
    /// architecture promises progress only without a memory access between the two.
    boolean endsExclusiveAccess() {
        return (encoding & 0x0A00_0000) == 0x0800_0000
                || (encoding | 0xF00) == (CLREX | 0xF00)
                || isSystemCall();
    }

    boolean isLoadExclusive() {
        return isExclusiveAccess() && hasBit(22);
    }

    boolean isStoreExclusive() {
        return isExclusiveAccess() && !hasBit(22);
    }

    /// `casp` shares the encoding of pairs, with smaller sizes.
    private boolean isExclusiveAccess() {
        return (encoding & 0x3F80_0000) == 0x0800_0000 && (!transfersRegisterPair() || hasBit(31));
    }

    /// Whether an exclusive access transfers two registers.
    boolean transfersRegisterPair() {
        return hasBit(21);
    }

    /// The bytes that an exclusive access transfers for each register.
    int widthInBytes() {
        return 1 << (encoding >>> 30);
    }

    /// Whether it changes memory in place, as `stadd` does.
    boolean isAtomicOperation() {
        return (encoding & 0x3F20_0C00) == 0x3820_0000;
    }

    private boolean hasBit(int bit) {
        return (encoding >>> bit & 1) != 0;
    }

    /// `Rt`.
    int dataRegister() {
        return encoding & REGISTER_MASK;
    }

    /// `Rn`.
    int baseRegister() {
        return encoding >> 5 & REGISTER_MASK;
    }

    /// `Rt2`.
    int secondDataRegister() {
        return encoding >> 10 & REGISTER_MASK;
    }

    /// `Rs`.
    int statusRegister() {
        return encoding >> 16 & REGISTER_MASK;
    }
}
