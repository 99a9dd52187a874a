package io.faultline.model.detector;

import io.faultline.model.Definition;

import org.apache.commons.math3.special.Erf;

import java.util.function.DoubleUnaryOperator;

/// The probability distribution that the [PhiAccrual] failure detector assumes for the intervals
/// between heartbeats. It converts a phi threshold into a timeout.
public enum IntervalModel {
    @Definition("a normal distribution: the sum of many small influences")
    NORMAL,
    @Definition(
            "an exponential distribution: heartbeats are independent events that can arrive at any"
                    + " time")
    EXPONENTIAL,
    @Definition("a logistic approximation of the normal distribution")
    LOGISTIC;

    /// The largest supported phi, close to the limit of a `double`.
    static final double MAX_PHI = 300;

    private static final int BISECTION_STEPS = 80;

    /// Computes the length of silence at which phi reaches the threshold.
    interface Reach {
        /// @param mean of the intervals, in nanoseconds
        /// @param deviation of the intervals, in nanoseconds
        double timeoutNanos(double mean, double deviation);
    }

    Reach timeoutFunction(double phi) {
        return switch (this) {
            case NORMAL -> {
                double far = invertByBisection(IntervalModel::normalPhi, phi);
                yield (mean, deviation) -> mean + far * deviation;
            }
            case EXPONENTIAL -> {
                double means = phi * StrictMath.log(10);
                yield (mean, _) -> means * mean;
            }
            case LOGISTIC -> {
                double far = invertByBisection(IntervalModel::logisticPhi, phi);
                yield (mean, deviation) -> mean + far * deviation;
            }
        };
    }

    /// @param y the number of standard deviations by which a silence exceeds the mean
    private static double normalPhi(double y) {
        return -StrictMath.log10(Erf.erfc(y / Math.sqrt(2)) / 2);
    }

    /// Source: Bowling, Khasawneh, Kaewkuekool & Cho, _A logistic approximation to the cumulative
    /// normal distribution_, JIEM 2(1), 2009.
    private static double logisticPhi(double y) {
        double exponent = y * (1.5976 + 0.070566 * y * y);
        return StrictMath.log10(1 + StrictMath.exp(exponent));
    }

    /// Finds by bisection where an increasing function reaches a value.
    private static double invertByBisection(DoubleUnaryOperator growing, double value) {
        double low = -40;
        double high = 40;
        for (int i = 0; i < BISECTION_STEPS; i++) {
            double middle = (low + high) / 2;
            if (growing.applyAsDouble(middle) < value) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }
}
