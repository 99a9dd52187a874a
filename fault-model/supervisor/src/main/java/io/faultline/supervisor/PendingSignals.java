package io.faultline.supervisor;

import java.util.HashMap;
import java.util.Map;

/// The signals that the supervisor has sent to a guest thread or process but not yet delivered, at
/// most one per signal number.
final class PendingSignals {
    private final Map<Integer, SignalInfo> signals = new HashMap<>(); // never iterated
    private long mask;

    static long bit(int signal) {
        return 1L << signal - 1;
    }

    long mask() {
        return mask;
    }

    /// @return false if that signal is already pending
    boolean add(SignalInfo signal) {
        if ((mask & bit(signal.number())) != 0) {
            return false;
        }
        mask |= bit(signal.number());
        signals.put(signal.number(), signal);
        return true;
    }

    /// Null if it is not pending.
    SignalInfo take(int signal) {
        boolean isPending = (mask & bit(signal)) != 0;
        mask &= ~bit(signal);
        return isPending ? signals.remove(signal) : null;
    }

    void retain(long kept) {
        mask &= kept;
    }
}
