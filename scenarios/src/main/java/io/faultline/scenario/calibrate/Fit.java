package io.faultline.scenario.calibrate;

import org.apache.commons.math3.stat.inference.KolmogorovSmirnovTest;

import java.util.Arrays;

/// How well a prediction fits what was measured: the two distributions as they are, compared by the
/// test of Kolmogorov and Smirnov.
///
/// @param measured times in nanoseconds, the shortest first
/// @param predicted the same
public record Fit(double[] measured, double[] predicted) {

    /// Differences that chance makes less often than this are none of chance.
    public static final double LEVEL = 0.01;

    /// The test needs at least this many times on each side.
    public static final int FEWEST = 2;

    public Fit {
        measured = sorted(measured);
        predicted = sorted(predicted);
    }

    private static double[] sorted(double... times) {
        double[] copy = times.clone();
        Arrays.sort(copy);
        return copy;
    }

    /// How far the two are apart at most, as a share of all.
    public double distance() {
        return new KolmogorovSmirnovTest().kolmogorovSmirnovStatistic(measured, predicted);
    }

    /// How likely chance puts them that far apart if both are the same.
    public double chance() {
        return new KolmogorovSmirnovTest().kolmogorovSmirnovTest(measured, predicted);
    }

    /// Whether chance explains the difference.
    public boolean isChance() {
        return chance() >= LEVEL;
    }

    /// The time that so many percent do not exceed.
    public static double percentile(double percent, double... sorted) {
        int rank = (int) Math.ceil(sorted.length * percent / 100 - 1e-9);
        return sorted[Math.max(0, rank - 1)];
    }

    /// How much longer the prediction is at a percentile, as a share of what was measured.
    public double difference(double percent) {
        return percentile(percent, predicted) / percentile(percent, measured) - 1;
    }
}
