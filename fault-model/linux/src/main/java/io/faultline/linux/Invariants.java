package io.faultline.linux;

/// Checks the internal invariants of the simulated Linux. The checks are always on: a broken
/// simulator must end its run with an internal error, and not with a verdict.
public final class Invariants {
    private Invariants() {}

    /// @param invariant what must hold, as a clause
    /// @throws IllegalStateException if it does not
    public static void check(boolean holds, String invariant) {
        if (!holds) {
            throw new IllegalStateException("invariant violated: " + invariant);
        }
    }
}
