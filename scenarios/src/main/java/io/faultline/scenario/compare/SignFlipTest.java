package io.faultline.scenario.compare;

import org.apache.commons.math3.distribution.BinomialDistribution;
import org.apache.commons.math3.special.Erf;

import java.util.Arrays;

/// The sign-flip permutation test for paired samples (Fisher 1935, Pitman 1937). Under the null
/// hypothesis, each paired difference is equally likely to have either sign. The p-value is the
/// fraction of sign assignments whose sum is at least as extreme as the observed sum.
///
/// The test is distribution-free. If all differences have the same size, as with pass/fail
/// outcomes, it reduces to the sign test, or McNemar's test (1947).
final class SignFlipTest {

    /// The most differences for which the test is exact; more use a normal approximation.
    private static final int MAX_EXACT_SAMPLES = 16;

    /// The relative tolerance for comparing floating-point sums.
    private static final double RELATIVE_TOLERANCE = 1e-9;

    private SignFlipTest() {}

    /// The two-sided p-value of the mean difference; 1 if all differences are 0.
    static double pValue(double... differences) {
        var sizes = Arrays.stream(differences).filter(value -> value != 0).map(Math::abs).toArray();
        if (sizes.length == 0) {
            return 1;
        }
        double sum = Math.abs(Arrays.stream(differences).sum());
        double least = Arrays.stream(sizes).min().orElseThrow();
        double most = Arrays.stream(sizes).max().orElseThrow();
        if (most - least <= RELATIVE_TOLERANCE * most) {
            long positive = Arrays.stream(differences).filter(value -> value > 0).count();
            return signTestPValue((int) Math.min(positive, sizes.length - positive), sizes.length);
        }
        if (sizes.length <= MAX_EXACT_SAMPLES) {
            long all = 1L << sizes.length - 1;
            return (double) countExtremeSums(sizes, 1, sizes[0], sum * (1 - RELATIVE_TOLERANCE))
                    / all;
        }
        double squares = Arrays.stream(sizes).map(value -> value * value).sum();
        // Continuity correction: a flip moves the sum by at least twice the least difference.
        return Math.min(1, Erf.erfc(Math.max(0, sum - least) / Math.sqrt(2 * squares)));
    }

    /// @param fewer the number of differences with the rarer sign
    private static double signTestPValue(int fewer, int all) {
        var signs = new BinomialDistribution(null, all, 0.5);
        return Math.min(1, 2 * signs.cumulativeProbability(fewer));
    }

    private static long countExtremeSums(double[] sizes, int next, double sum, double goal) {
        if (next == sizes.length) {
            return Math.abs(sum) >= goal ? 1 : 0;
        }
        return countExtremeSums(sizes, next + 1, sum + sizes[next], goal)
                + countExtremeSums(sizes, next + 1, sum - sizes[next], goal);
    }
}
