package io.faultline.supervisor.ptrace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;

/// Single-steps a native guest thread to find out whether it is busy-waiting, that is, in a loop
/// that changes nothing.
///
/// Real time decides when a probe begins, so it must have no visible effect. Stepping only executes
/// what the thread would have executed anyway. If all iterations of the loop are equal, the thread
/// is left at the point of the loop with the smallest registers, which does not depend on when the
/// probe began.
public final class SpinProbe {
    /// The longest round that is recognised, in instructions.
    private static final int LONGEST = 2000;

    /// How often a round must repeat. A counter in memory changes the parity flag within three.
    private static final int REPETITIONS = 3;

    private static final long SIGTRAP_BIT = 1L << Tracee.SIGTRAP - 1;

    private final Tracee tracee;
    private Optional<PtraceStop> stop = Optional.empty();

    public SpinProbe(Tracee tracee) {
        this.tracee = tracee;
    }

    /// The signal or exit that has ended the probe, if one has.
    public Optional<PtraceStop> stop() {
        return stop;
    }

    public boolean findCycle() {
        long mask = tracee.signalMask();
        if ((mask & SIGTRAP_BIT) == 0) {
            return follow();
        }
        tracee.setSignalMask(mask & ~SIGTRAP_BIT); // Else Linux would reset the guest's handler.
        boolean found = follow();
        if (stop.filter(PtraceStop::isExit).isEmpty()) {
            tracee.setSignalMask(mask);
        }
        return found;
    }

    private boolean follow() {
        var round = new ArrayList<byte[]>();
        var state = step();
        while (state.length > 0
                && round.size() < LONGEST
                && (round.isEmpty() || !Arrays.equals(state, round.getFirst()))) {
            round.add(state);
            state = step();
        }
        if (state.length == 0 || round.size() == LONGEST) {
            return false;
        }
        int smallest = round.indexOf(Collections.min(round, Arrays::compare));
        for (int i = 1; i <= (REPETITIONS - 1) * round.size() + smallest; i++) {
            if (!Arrays.equals(step(), round.get(i % round.size()))) {
                return false;
            }
        }
        return true;
    }

    /// All registers after one instruction; none at a system call or another stop.
    private byte[] step() {
        if (tracee.isBeforeSystemCall()) {
            return new byte[0];
        }
        var stepped = tracee.step();
        if (stepped.signal() == Tracee.SIGTRAP && tracee.signalCode() == Tracee.TRAP_TRACE) {
            return tracee.allRegisters();
        }
        stop = Optional.of(stepped).filter(it -> it.signal() != Tracee.SIGSTOP);
        return new byte[0];
    }
}
