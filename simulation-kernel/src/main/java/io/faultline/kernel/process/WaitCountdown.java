package io.faultline.kernel.process;

/// A countdown shared by the alternatives of one composite wait (`Awaited.any` or `Awaited.all`).
/// The blocked event is resumed when the required number of alternatives have completed.
final class WaitCountdown {

    private int remaining;

    /// @param remaining the number of alternatives that must complete
    WaitCountdown(int remaining) {
        this.remaining = remaining;
    }

    /// Records that one alternative has completed, and returns whether it was the last one
    /// required.
    boolean countDown() {
        return --remaining == 0;
    }
}
