package io.faultline.model.detector.swim;

import java.util.HashSet;
import java.util.Set;

/// A pending suspicion of a SWIM member. Records which other members have confirmed it, since each
/// confirmation shortens the timeout (see [SuspicionTimeout]).
public final class Suspicion {

    private final SuspicionTimeout timeout;
    private final long suspectedAt;
    private final Set<Integer> confirmers = new HashSet<>(); // never iterated
    private final int firstAccuser;

    /// @param firstAccuser the member that raised the suspicion
    public Suspicion(SuspicionTimeout timeout, long suspectedAt, int firstAccuser) {
        this.timeout = timeout;
        this.suspectedAt = suspectedAt;
        this.firstAccuser = firstAccuser;
    }

    /// Records an independent confirmation by another member.
    ///
    /// @return whether the confirmation was new and still needed
    public boolean confirm(int by) {
        return confirmers.size() < timeout.requiredConfirmations()
                && by != firstAccuser
                && confirmers.add(by);
    }

    /// Returns the nanoseconds left until the suspect is declared dead.
    public long remainingNanos(long now) {
        return Math.max(0, timeout.remainingNanos(confirmers.size(), now - suspectedAt));
    }
}
