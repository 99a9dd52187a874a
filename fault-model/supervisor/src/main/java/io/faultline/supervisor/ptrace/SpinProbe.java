package io.faultline.supervisor.ptrace;

import io.faultline.supervisor.arch.Abi;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/// Single-steps a native guest thread to find out whether it is busy-waiting, that is, in a loop
/// that changes nothing.
///
/// Real time decides when a probe begins, so it must have no visible effect. Stepping only executes
/// what the thread would have executed anyway. If all iterations of the loop are equal, the thread
/// is left at the point of the loop with the smallest registers, which does not depend on when the
/// probe began.
public final class SpinProbe {
    /// The longest round that is recognised, in instructions.
    public static final int MAX_CYCLE_LENGTH = 2000;

    /// How often a round must repeat.
    private static final int REQUIRED_REPETITIONS = 3;

    private static final long SIGTRAP_BIT = 1L << Tracee.SIGTRAP - 1;

    private final Tracee tracee;
    private int cycleLength;
    private Optional<PtraceStop> terminatingStop = Optional.empty();

    public SpinProbe(Tracee tracee) {
        this.tracee = tracee;
    }

    /// The signal or exit that has ended the probe, if one has.
    public Optional<PtraceStop> terminatingStop() {
        return terminatingStop;
    }

    /// Whether the thread is in a loop that changes nothing.
    ///
    /// @param longest in instructions, at most [#MAX_CYCLE_LENGTH]
    public boolean detectBusyWait(int longest) {
        return withSingleStepping(() -> traceCycle(longest));
    }

    /// The instructions in one round of the cycle that was found.
    public int cycleLength() {
        return cycleLength;
    }

    /// The addresses of the loop that the thread is in, whatever it changes; empty unless the loop
    /// is short.
    public Set<Long> findLoopAddresses() {
        var addresses = new HashSet<Long>();
        return withSingleStepping(() ->
                visitsOnly(it -> {
                    addresses.add(it);
                    return true;
                })
                        && visitsOnly(addresses::contains))
                ? addresses
                : Set.of();
    }

    /// Whether the thread keeps to the addresses of a loop.
    public boolean staysIn(Set<Long> loop) {
        return withSingleStepping(() -> visitsOnly(loop::contains));
    }

    private boolean visitsOnly(LongPredicate accepts) {
        for (int i = 0; i < MAX_CYCLE_LENGTH; i++) {
            if (stepAndReadState().length == 0
                    || !accepts.test(tracee.readRegisters().instructionPointer())) {
                return false;
            }
        }
        return true;
    }

    private boolean withSingleStepping(BooleanSupplier probe) {
        if (terminatingStop.isPresent()) {
            return false;
        }
        long mask = tracee.signalMask();
        if ((mask & SIGTRAP_BIT) == 0) {
            return prepareSingleStepping() && probe.getAsBoolean();
        }
        tracee.setSignalMask(mask & ~SIGTRAP_BIT); // Else Linux would reset the guest's handler.
        boolean found = prepareSingleStepping() && probe.getAsBoolean();
        if (terminatingStop.filter(PtraceStop::isExit).isEmpty()) {
            tracee.setSignalMask(mask);
        }
        return found;
    }

    private boolean prepareSingleStepping() {
        return Abi.INSTRUCTION_SET.prepareSingleStepping(tracee.state(), this::singleStep);
    }

    private boolean traceCycle(int longest) {
        var round = new ArrayList<long[]>();
        var state = stepAndReadState();
        while (state.length > 0
                && round.size() < longest
                && (round.isEmpty() || !Arrays.equals(state, round.getFirst()))) {
            round.add(state);
            state = stepAndReadState();
        }
        if (state.length == 0 || round.size() == longest) {
            return false;
        }
        cycleLength = round.size();
        int smallest = round.indexOf(Collections.min(round, SpinProbe::compareStates));
        for (int i = 1; i <= (REQUIRED_REPETITIONS - 1) * round.size() + smallest; i++) {
            if (!Arrays.equals(stepAndReadState(), round.get(i % round.size()))) {
                return false;
            }
        }
        return true;
    }

    /// The state after one step: all registers, and the memory that it has changed in place. There
    /// is none at a system call or another stop.
    private long[] stepAndReadState() {
        return Abi.INSTRUCTION_SET.stepInstruction(tracee.state(), this::singleStep);
    }

    private boolean singleStep() {
        var stepped = tracee.singleStep();
        if (stepped.signal() == Tracee.SIGTRAP && tracee.signalCode() == Tracee.TRAP_TRACE) {
            return true;
        }
        terminatingStop = Optional.of(stepped).filter(it -> it.signal() != Tracee.SIGSTOP);
        return false;
    }

    /// Orders states by their bytes in memory.
    private static int compareStates(long[] one, long[] other) {
        return Arrays.compare(toBytes(one), toBytes(other));
    }

    private static byte[] toBytes(long... words) {
        var bytes = Abi.structBuffer(words.length * Long.BYTES);
        bytes.asLongBuffer().put(words);
        return bytes.array();
    }
}
