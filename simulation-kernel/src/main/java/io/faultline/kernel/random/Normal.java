package io.faultline.kernel.random;

/// The normal (Gaussian) distribution, which models the sum of many small influences, such as
/// measurement errors.
///
/// Quantile: mean + deviation · z(u), where z is the quantile of the standard normal distribution.
/// The parameter is the standard deviation, not the variance. Samples can be negative; as durations
/// they are clamped to 0, see [Distribution#spanOf]. If that happens often, use [LogNormal] or
/// [Gamma] instead.
///
/// Source: Johnson, Kotz & Balakrishnan, _Continuous Univariate Distributions_, vol. 1, 2nd ed.,
/// ch. 13.
///
/// @param mean the mean, which is also the median
/// @param deviation the standard deviation; positive
public record Normal(double mean, double deviation) implements Distribution {
    public Normal {
        Require.finite("mean", mean);
        Require.positive("deviation", deviation);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        return mean + deviation * StandardNormal.quantile(u);
    }

    @Override
    public double min() {
        return Double.NEGATIVE_INFINITY;
    }

    @Override
    public double max() {
        return Double.POSITIVE_INFINITY;
    }
}
