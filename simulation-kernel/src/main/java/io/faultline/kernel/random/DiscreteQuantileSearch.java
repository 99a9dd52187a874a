package io.faultline.kernel.random;

import java.util.function.DoublePredicate;

/// Computes the quantiles of discrete distributions, such as [Poisson] and [Binomial], by an
/// exponential search from an initial guess followed by bisection.
final class DiscreteQuantileSearch {
    private DiscreteQuantileSearch() {}

    /// The smallest non-negative integer that satisfies a monotone predicate.
    ///
    /// @param near the initial guess; the closer, the faster the search
    static double smallestSatisfying(double near, DoublePredicate holds) {
        double high = Math.max(0, Math.rint(near));
        double low = high - 1;
        double stride = 1;
        if (holds.test(high)) {
            while (low >= 0 && holds.test(low)) {
                high = low;
                stride *= 2;
                low = Math.max(-1, high - stride);
            }
        } else {
            do {
                low = high;
                high += stride;
                stride *= 2;
            } while (!holds.test(high));
        }
        // Invariant: the predicate is true at `high` and false at `low`; -1 counts as false.
        while (high - low > 1) {
            double middle = Math.floor((low + high) / 2);
            if (holds.test(middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }
}
