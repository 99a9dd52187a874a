package io.faultline.kernel.random;

/// The geometric distribution: the number of trials up to and including the first success, such as
/// attempts to send a message, multiplied by a scale factor.
///
/// Quantile: ln(1 - u) / ln(1 - chance), rounded up. The other common convention counts only the
/// failures, which is one less.
///
/// Source: Johnson, Kemp & Kotz, _Univariate Discrete Distributions_, 3rd ed., ch. 5.
///
/// @param chance the success probability of each trial; greater than 0 and less than 1
/// @param each the scale factor, such as the time that one trial takes; positive
public record Geometric(double chance, double each) implements Distribution {
    public Geometric {
        Require.insideUnitInterval("chance", chance);
        Require.positive("each", each);
    }

    /// The unscaled count.
    public Geometric(double chance) {
        this(chance, 1);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        return each * Math.max(1, Math.ceil(StrictMath.log1p(-u) / StrictMath.log1p(-chance)));
    }

    @Override
    public double mean() {
        return each / chance;
    }

    @Override
    public double min() {
        return each;
    }

    @Override
    public double max() {
        return Double.POSITIVE_INFINITY;
    }
}
