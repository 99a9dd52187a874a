package io.faultline.scenario.tune;

import org.apache.commons.math3.special.Erf;

import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;

/// A rate or a probability, with its 95% interval.
record Estimate(double low, double value, double high) {

    static final Estimate ZERO = exactly(0);

    /// That of each end of the interval.
    private static final double ERROR = 0.025;

    static Estimate exactly(double value) {
        return new Estimate(value, value, value);
    }

    static Estimate atMost(double value) {
        return new Estimate(0, value, value);
    }

    /// The mean of a Poisson distribution that gave a count, by Garwood's interval.
    static Estimate ofCount(double count) {
        return ofCount(count, ERROR);
    }

    static Estimate ofCount(double count, double error) {
        return new Estimate(
                count < 1 ? 0 : halfChiSquared(2 * count, error),
                count,
                halfChiSquared(2 * count + 2, 1 - error));
    }

    /// Wilson and Hilferty's approximation, which is conservative at the lower end.
    private static double halfChiSquared(double degrees, double share) {
        double spread = 2 / (9 * degrees);
        double normal = Math.sqrt(2) * Erf.erfInv(2 * share - 1);
        return degrees
                * StrictMath.pow(Math.max(0, 1 - spread + normal * Math.sqrt(spread)), 3)
                / 2;
    }

    Estimate plus(Estimate other) {
        return new Estimate(low + other.low, value + other.value, high + other.high);
    }

    Estimate times(double factor) {
        return map(it -> it * factor);
    }

    /// @param function never falls
    Estimate map(DoubleUnaryOperator function) {
        return new Estimate(
                function.applyAsDouble(low),
                function.applyAsDouble(value),
                function.applyAsDouble(high));
    }

    Estimate withoutLowerBound() {
        return new Estimate(0, value, high);
    }

    /// The greater of each part.
    Estimate atLeast(Estimate other) {
        return new Estimate(
                Math.max(low, other.low), Math.max(value, other.value), Math.max(high, other.high));
    }

    /// With a further relative error.
    Estimate widened(double error) {
        return new Estimate(low * Math.max(0, 1 - error), value, high * (1 + error));
    }

    /// Empty if both ends read the same.
    String formatInterval(DoubleFunction<String> format) {
        if (format.apply(low).equals(format.apply(high))) {
            return "";
        }
        return (format.apply(low).equals(format.apply(0)) ? "at most " : format.apply(low) + " to ")
                + format.apply(high);
    }
}
