package io.faultline.scenario.compare;

import io.faultline.scenario.campaign.Confidence;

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

    /// The 95% confidence interval of the mean change; empty if all pairs change alike, except for
    /// pass/fail outcomes that change at all.
    @Override
    public Optional<Confidence> confidenceInterval() {
        if (pairCount() < 2 || isUnchanged()) {
            return Optional.empty();
        }
        var differences = excessOverBound(1, 0);
        boolean isOfSigns =
                metric.equals(ComparedMetric.FAILURE_RATE)
                        && Arrays.stream(differences).allMatch(value -> value == Math.rint(value));
        return isOfSigns
                ? Optional.of(
                        Confidence.ofPairedShares(increaseCount(), decreaseCount(), pairCount()))
                : Confidence.ofMean(differences);
    }
}
