package io.faultline.supervisor.arch;

import java.util.HexFormat;
import java.util.function.BooleanSupplier;

/// Recognises and emulates the instructions that the supervisor must handle, and supplies the
/// machine code that it writes into guests.
public interface InstructionSet {

    /// What has caused a `SIGSEGV`.
    enum Trap {
        /// A read of the processor's counter.
        COUNTER,
        /// A question about the processor.
        IDENTIFICATION,
        /// A fault of the program.
        NONE
    }

    /// The offset of the first system call instruction in some code; -1 if there is none.
    int findSystemCall(byte[] code);

    /// Completes the instruction at which a thread has trapped, unless the trap is [Trap#NONE].
    ///
    /// @param counter the value of the counter, which runs at 1 GHz
    Trap emulateTrappedInstruction(StoppedThread thread, long counter);

    /// Brings a thread that was stopped anywhere to a point from which [#stepInstruction] is
    /// faithful.
    ///
    /// @param singleStep executes one instruction, and returns whether the thread can go on
    /// @return whether it can go on
    default boolean prepareSingleStepping(StoppedThread thread, BooleanSupplier singleStep) {
        return true;
    }

    /// Executes one instruction, or a sequence that must not be interrupted.
    ///
    /// @return all registers, followed by any memory that the step has changed in place; nothing if
    ///   the thread is at a system call or cannot go on
    long[] stepInstruction(StoppedThread thread, BooleanSupplier singleStep);

    Vdso vdso();

    /// Code that counts down a budget, makes the call [SystemCall#CLOCK_SPIN] when that is used up,
    /// and jumps to the address in its last eight bytes with the arguments unchanged.
    ///
    /// @param distance from the code to the budget
    byte[] countingJumpCode(int distance);

    /// Code that reads the counter, and passes its low half to [SystemCall#CLOCK_SPIN].
    byte[] selfTestCode();

    /// A function that returns 32 bits from `getrandom`; empty if `std::random_device` uses no
    /// instruction that would need this replacement.
    byte[] randomFunctionCode();

    /// The bytes of a listing whose lines begin with hexadecimal code, in the order of memory.
    static byte[] assemble(String listing) {
        var hex = new StringBuilder();
        listing.lines().forEach(line -> hex.append(line, 0, line.indexOf(' ')));
        return HexFormat.of().parseHex(hex);
    }
}
