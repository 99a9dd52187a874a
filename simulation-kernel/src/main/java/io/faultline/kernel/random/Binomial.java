package io.faultline.kernel.random;

import static org.apache.commons.math3.special.Beta.regularizedBeta;

/// The binomial distribution: the number of successes in a fixed number of independent trials,
/// multiplied by a scale factor.
///
/// Quantile: the smallest count whose cumulative probability is at least u.
///
/// Source: Johnson, Kemp & Kotz, _Univariate Discrete Distributions_, 3rd ed., ch. 3.
///
/// @param trials the number of trials; 1 or more
/// @param chance the success probability of each trial; greater than 0 and less than 1
/// @param each the scale factor, such as the time that one success takes; positive
public record Binomial(int trials, double chance, double each) implements Distribution {
    public Binomial {
        Require.positive("trials", trials);
        Require.insideUnitInterval("chance", chance);
        Require.positive("each", each);
    }

    /// The unscaled count.
    public Binomial(int trials, double chance) {
        this(trials, chance, 1);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        double near =
                trials * chance
                        + Math.sqrt(trials * chance * (1 - chance)) * StandardNormal.quantile(u);
        return each
                * DiscreteQuantileSearch.smallestSatisfying(
                        Math.min(near, trials),
                        n ->
                                n >= trials
                                        || (u <= 0.5
                                                ? regularizedBeta(1 - chance, trials - n, n + 1)
                                                        >= u
                                                : regularizedBeta(chance, n + 1, trials - n)
                                                        <= 1 - u));
    }

    @Override
    public double mean() {
        return trials * chance * each;
    }

    @Override
    public double min() {
        return 0;
    }

    @Override
    public double max() {
        return trials * each;
    }
}
