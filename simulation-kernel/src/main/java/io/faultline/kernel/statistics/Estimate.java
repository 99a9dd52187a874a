package io.faultline.kernel.statistics;

import java.math.BigDecimal;
import java.util.Locale;

/// A statistical point estimate, such as a mean or quantile of simulation results, with its
/// confidence interval.
///
/// @param value the point estimate
/// @param low the lower bound; infinite if there were too few samples
/// @param high the upper bound; infinite if there were too few samples
/// @param confidence the confidence level, such as 0.95
/// @param count the sample size
public record Estimate(double value, double low, double high, double confidence, int count) {

    /// Half of the width of the interval.
    public double halfWidth() {
        return (high - low) / 2;
    }

    /// Whether a number lies in the confidence interval.
    public boolean contains(double number) {
        return low <= number && number <= high;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%.6g in [%.6g, %.6g] (%s %%, n=%d)",
                value,
                low,
                high,
                BigDecimal.valueOf(confidence)
                        .movePointRight(2)
                        .stripTrailingZeros()
                        .toPlainString(),
                count);
    }
}
