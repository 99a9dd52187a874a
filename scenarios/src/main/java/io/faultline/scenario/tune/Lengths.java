package io.faultline.scenario.tune;

import io.faultline.kernel.random.Distribution;
import io.faultline.scenario.format.MeasuredTail;
import io.faultline.scenario.format.Shares;

import java.util.Optional;

/// How long something takes, and how well that is known.
///
/// @param noun what users call one of them
/// @param tail present if they were measured; a formula is taken as exact
record Lengths(String noun, Distribution distribution, Optional<MeasuredTail> tail) {

    /// Fewer values above a time say less about its share than the fitted tail.
    private static final int FEW = 5;

    Lengths(String noun, Distribution distribution) {
        this(noun, distribution, MeasuredTail.of(distribution));
    }

    /// The share that is longer than a time, with an interval that rests on counts alone.
    Estimate counted(double nanos) {
        double share = Shares.above(distribution, nanos);
        if (tail.isEmpty()) {
            return Estimate.exactly(share);
        }
        var data = tail.get();
        double low = Estimate.ofCount(data.fewestAbove(nanos)).low() / data.count();
        double high = Math.min(1, Estimate.ofCount(data.mostAbove(nanos)).high() / data.count());
        boolean isFitted = data.fewestAbove(nanos) < FEW && nanos >= data.end();
        return new Estimate(
                low, Math.clamp(isFitted ? data.fit().survival(nanos) : share, low, high), high);
    }

    /// The same, but beyond the data the upper bound falls with the heaviest tail that they allow.
    Estimate extrapolated(double nanos) {
        var counted = counted(nanos);
        if (tail.isEmpty() || nanos <= tail.get().end()) {
            return counted;
        }
        double high =
                counted.high()
                        * StrictMath.pow(
                                nanos / tail.get().end(), -tail.get().fit().heaviestShape());
        return new Estimate(0, Math.min(counted.value(), high), high);
    }
}
