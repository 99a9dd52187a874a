package io.faultline.kernel.random;

import static org.apache.commons.math3.special.Gamma.regularizedGammaP;
import static org.apache.commons.math3.special.Gamma.regularizedGammaQ;

/// The Poisson distribution: the number of independent events in a fixed interval, such as the
/// pages that a request loads, multiplied by a scale factor.
///
/// Quantile: the smallest count whose cumulative probability is at least u. The variance of the
/// count equals its mean.
///
/// Source: Johnson, Kemp & Kotz, _Univariate Discrete Distributions_, 3rd ed., ch. 4.
///
/// @param count the mean number of events; positive
/// @param each the scale factor, such as the time that one event takes; positive
public record Poisson(double count, double each) implements Distribution {
    public Poisson {
        Require.positive("count", count);
        Require.positive("each", each);
    }

    /// The unscaled count.
    public Poisson(double count) {
        this(count, 1);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        double near = count + Math.sqrt(count) * StandardNormal.quantile(u);
        return each
                * DiscreteQuantileSearch.smallestSatisfying(
                        near,
                        n ->
                                u <= 0.5
                                        ? regularizedGammaQ(n + 1, count) >= u
                                        : regularizedGammaP(n + 1, count) <= 1 - u);
    }

    @Override
    public double mean() {
        return count * each;
    }

    @Override
    public double min() {
        return 0;
    }

    @Override
    public double max() {
        return Double.POSITIVE_INFINITY;
    }
}
