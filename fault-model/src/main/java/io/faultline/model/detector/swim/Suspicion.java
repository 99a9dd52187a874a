package io.faultline.model.detector.swim;

import java.util.HashSet;
import java.util.Set;

/// A pending suspicion of a SWIM member. Records which other members have confirmed it, since each
/// confirmation shortens the timeout (see [SuspicionTimeout]).
public final class Suspicion {

    private final SuspicionTimeout time;
    private final long since;
    private final Set<Integer> others = new HashSet<>(); // never iterated
    private final int first;

    /// @param first the member that raised the suspicion
    public Suspicion(SuspicionTimeout time, long since, int first) {
        this.time = time;
        this.since = since;
        this.first = first;
    }

    /// Records an independent confirmation by another member.
    ///
    /// @return whether the confirmation was new and still needed
    public boolean confirm(int by) {
        return others.size() < time.needed() && by != first && others.add(by);
    }

    /// Returns the nanoseconds left until the suspect is declared dead.
    public long remaining(long now) {
        return Math.max(0, time.remaining(others.size(), now - since));
    }
}
