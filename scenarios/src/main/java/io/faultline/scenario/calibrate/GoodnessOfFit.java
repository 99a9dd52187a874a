package io.faultline.scenario.calibrate;

import org.apache.commons.math3.stat.inference.KolmogorovSmirnovTest;

import java.util.Arrays;

/// Compares latencies measured in a real system with those that a simulation predicts, using the
/// two-sample Kolmogorov-Smirnov test.
///
/// @param measured the real latencies in nanoseconds, in ascending order
/// @param predicted the simulated latencies, in the same form
public record GoodnessOfFit(double[] measured, double[] predicted) {

    /// The significance level.
    public static final double SIGNIFICANCE_LEVEL = 0.01;

    /// The minimum size of each sample.
    public static final int MIN_SAMPLE_SIZE = 2;

    public GoodnessOfFit {
        measured = sorted(measured);
        predicted = sorted(predicted);
    }

    private static double[] sorted(double... times) {
        double[] copy = times.clone();
        Arrays.sort(copy);
        return copy;
    }

    /// Returns the test statistic: the largest distance between the two empirical CDFs.
    public double ksStatistic() {
        return new KolmogorovSmirnovTest().kolmogorovSmirnovStatistic(measured, predicted);
    }

    /// Returns the p-value.
    public double pValue() {
        return new KolmogorovSmirnovTest().kolmogorovSmirnovTest(measured, predicted);
    }

    /// Whether the difference is not significant.
    public boolean isInsignificant() {
        return pValue() >= SIGNIFICANCE_LEVEL;
    }

    /// Returns the nearest-rank percentile.
    public static double percentile(double percent, double... sorted) {
        int rank = (int) Math.ceil(sorted.length * percent / 100 - 1e-9);
        return sorted[Math.max(0, rank - 1)];
    }

    /// Returns the relative error of the prediction at a percentile; positive if it is too long.
    public double relativeError(double percent) {
        return percentile(percent, predicted) / percentile(percent, measured) - 1;
    }
}
