package io.faultline.kernel.random;

/// The time until the next of events that come independently at a constant rate: arrivals of a
/// Poisson process, lifetimes without ageing.
///
/// Quantile: -mean · ln(1 - u). The common alternative parameter is the rate, events per unit of
/// time: `mean = 1 / rate`.
///
/// Source: Johnson, Kotz & Balakrishnan, _Continuous Univariate Distributions_, vol. 1, 2nd ed.,
/// ch. 19.
///
/// @param mean the mean, which is the standard deviation too; positive
public record Exponential(double mean) implements Distribution {

    private static final long LONGEST = 1L << 50;

    public Exponential {
        Require.positive("mean", mean);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        return -mean * StrictMath.log1p(-u);
    }

    @Override
    public long sampleNanos(RandomStream stream) {
        return nanos(stream.nextUniform());
    }

    /// The quantile as a span of virtual time. Where both ends of what the [quick
    /// logarithm][QuickLogarithm] leaves open are rounded to the same nanosecond, that is it. The
    /// exact one decides about the others, a few in a million, and about the longest spans.
    long nanos(double u) {
        double about = mean * QuickLogarithm.ofReciprocal(1 - u) + 0.5;
        double error = (mean + 1) * QuickLogarithm.MAX_ERROR;
        long nanos = (long) (about - error);
        return nanos == (long) (about + error) && nanos < LONGEST
                ? nanos
                : Distribution.spanOf(quantile(u));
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
