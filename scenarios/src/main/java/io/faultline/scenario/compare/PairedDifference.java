package io.faultline.scenario.compare;

import io.faultline.scenario.campaign.Confidence;

import org.apache.commons.math3.distribution.BetaDistribution;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/// The paired samples of one metric in base and new results. Computes the mean change, its p-value
/// (with [SignFlipTest]) and its confidence interval.
///
/// @param metric the metric
/// @param baseValues the base values, one for each pair of runs
/// @param newValues the new values, in the same order
public record PairedDifference(ComparedMetric metric, double[] baseValues, double[] newValues)
        implements MetricChange {

    private static final double ALPHA = 0.05;

    @Override
    public int pairCount() {
        return baseValues.length;
    }

    @Override
    public double baseValue() {
        return Arrays.stream(baseValues).average().orElse(Double.NaN);
    }

    @Override
    public double newValue() {
        return Arrays.stream(newValues).average().orElse(Double.NaN);
    }

    @Override
    public double change() {
        return Arrays.stream(excessOverBound(1, 0)).average().orElse(Double.NaN);
    }

    @Override
    public boolean isUnchanged() {
        return Arrays.stream(excessOverBound(1, 0)).allMatch(value -> value == 0);
    }

    /// The number of pairs in which the metric increases.
    long increaseCount() {
        return Arrays.stream(excessOverBound(1, 0)).filter(value -> value > 0).count();
    }

    /// The number of pairs in which the metric decreases.
    long decreaseCount() {
        return Arrays.stream(excessOverBound(1, 0)).filter(value -> value < 0).count();
    }

    @Override
    public double pValue() {
        return SignFlipTest.pValue(excessOverBound(1, 0));
    }

    /// Returns `new - (times * base + more)` for each pair.
    double[] excessOverBound(double times, double more) {
        return IntStream.range(0, baseValues.length)
                .mapToDouble(i -> newValues[i] - times * baseValues[i] - more)
                .toArray();
    }

    /// The 95% confidence interval of the mean change; empty for one pair, or if no pair differs.
    /// Pass/fail outcomes use the Clopper-Pearson interval (1934) over the discordant pairs; other
    /// metrics use Student's t interval (1908).
    @Override
    public Optional<Confidence> confidenceInterval() {
        if (pairCount() < 2 || isUnchanged()) {
            return Optional.empty();
        }
        var differences = excessOverBound(1, 0);
        boolean isOfSigns =
                metric.equals(ComparedMetric.FAILURE_RATE)
                        && Arrays.stream(differences).allMatch(value -> value == Math.rint(value));
        return Optional.of(isOfSigns ? signBasedInterval() : Confidence.ofMean(differences));
    }

    private Confidence signBasedInterval() {
        long all = increaseCount() + decreaseCount();
        double low =
                increaseCount() == 0
                        ? 0
                        : new BetaDistribution(null, increaseCount(), decreaseCount() + 1.0)
                                .inverseCumulativeProbability(ALPHA / 2);
        double high =
                decreaseCount() == 0
                        ? 1
                        : new BetaDistribution(null, increaseCount() + 1.0, decreaseCount())
                                .inverseCumulativeProbability(1 - ALPHA / 2);
        double share = (double) all / pairCount();
        return new Confidence((2 * low - 1) * share, (2 * high - 1) * share);
    }
}
