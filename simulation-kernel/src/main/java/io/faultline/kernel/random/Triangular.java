package io.faultline.kernel.random;

/// The triangular distribution, used when only the minimum, the most likely value and the maximum
/// of a quantity are known.
///
/// Quantile: up to the mode, lo + √(u c) (hi - lo), where c = (mode - lo) / (hi - lo) is the
/// probability of a value below the mode; above it, hi - √((1 - u) (1 - c)) (hi - lo).
///
/// Source: Johnson, Kotz & Balakrishnan, _Continuous Univariate Distributions_, vol. 2, 2nd ed.,
/// ch. 26.
///
/// @param lo the minimum
/// @param mode the most likely value, from `lo` to `hi`
/// @param hi the maximum, greater than `lo`
public record Triangular(double lo, double mode, double hi) implements Distribution {
    public Triangular {
        Require.finite("lo", lo);
        Require.finite("mode", mode);
        Require.greater("hi", hi, "lo", lo);
        Require.finite("hi - lo", hi - lo);
        Require.between("mode", mode, lo, hi);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        double width = hi - lo;
        double below = (mode - lo) / width;
        if (u <= below) {
            return Math.min(mode, lo + Math.sqrt(u * below) * width);
        }
        // Computes 1 - √a as (1 - a) / (1 + √a), which avoids cancellation where a is nearly 1.
        double root = Math.sqrt((1 - u) * (1 - below));
        return Math.clamp(lo + (u + below - u * below) / (1 + root) * width, mode, hi);
    }

    @Override
    public double mean() {
        return lo + ((mode - lo) + (hi - lo)) / 3;
    }

    @Override
    public double min() {
        return lo;
    }

    @Override
    public double max() {
        return hi;
    }
}
