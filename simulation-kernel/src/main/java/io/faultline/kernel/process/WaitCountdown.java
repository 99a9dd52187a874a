package io.faultline.kernel.process;

/// A countdown shared by the alternatives of one composite wait (`Awaited.any` or `Awaited.all`).
/// The blocked event is resumed when the required number of alternatives have completed.
final class WaitCountdown {

    private int missing;

    /// @param missing the number of alternatives that must complete
    WaitCountdown(int missing) {
        this.missing = missing;
    }

    /// Records that one alternative has completed, and returns whether it was the last one
    /// required.
    boolean isCompleteNow() {
        return --missing == 0;
    }
}
