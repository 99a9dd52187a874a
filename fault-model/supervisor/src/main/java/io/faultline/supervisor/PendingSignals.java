package io.faultline.supervisor;

import java.util.ArrayList;
import java.util.List;

/// The signals that the supervisor has sent to a guest thread or process but not yet delivered.
/// Only real-time signals queue (`signal(7)`).
final class PendingSignals {
    private static final int FIRST_REAL_TIME_SIGNAL = 32;

    private final List<SignalInfo> signals = new ArrayList<>(0);
    private long pendingMask;

    static long maskBit(int signal) {
        return 1L << signal - 1;
    }

    long pendingMask() {
        return pendingMask;
    }

    /// @return false if the signal merges with a pending one. A timer has only one pending signal
    boolean add(SignalInfo signal) {
        if (signal.number() < FIRST_REAL_TIME_SIGNAL
                ? (pendingMask & maskBit(signal.number())) != 0
                : signal.code() == SignalInfo.SI_TIMER && signals.contains(signal)) {
            return false;
        }
        pendingMask |= maskBit(signal.number());
        signals.add(signal);
        return true;
    }

    /// Null if it is not pending.
    SignalInfo take(int signal) {
        var taken = signals.stream().filter(it -> it.number() == signal).findFirst().orElse(null);
        signals.remove(taken);
        if (signals.stream().noneMatch(it -> it.number() == signal)) {
            pendingMask &= ~maskBit(signal);
        }
        return taken;
    }

    void retainOnly(long kept) {
        pendingMask &= kept;
        signals.removeIf(it -> (kept & maskBit(it.number())) == 0);
    }
}
