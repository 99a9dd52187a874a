package io.faultline.kernel.statistics;

import io.faultline.kernel.process.Tally;

import org.apache.commons.math3.distribution.BinomialDistribution;
import org.apache.commons.math3.distribution.TDistribution;

import java.util.Arrays;
import java.util.OptionalInt;

/// An ordered sample of simulation output, such as the waiting times in one run or one mean from
/// each of many runs. Retains all values, and computes confidence intervals, quantiles, warm-up
/// truncation and batch means.
///
/// ```java
/// var waits = new Series();
/// waits.add(wait);                                             // for each customer
/// waits.withoutWarmUp().batches(20).mean(0.95);                // of one long run
///
/// Experiment.series(30, 42, seed -> meanWait(seed)).mean(0.95) // of many runs
/// ```
public final class Series {

    /// The batch size of the MSER-5 warm-up rule.
    private static final int MSER_BATCH_SIZE = 5;

    private double[] values;
    private int size;

    public Series() {
        this(new double[16], 0);
    }

    private Series(double[] values, int size) {
        this.values = values;
        this.size = size;
    }

    public static Series of(double... values) {
        return new Series(values.clone(), values.length);
    }

    public void add(double value) {
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size + 1);
        }
        values[size++] = value;
    }

    public int size() {
        return size;
    }

    public double[] values() {
        return Arrays.copyOf(values, size);
    }

    /// Count, mean, variance and extremes.
    public Tally tally() {
        var tally = new Tally();
        for (int i = 0; i < size; i++) {
            tally.add(values[i]);
        }
        return tally;
    }

    /// The mean, with a Student's t confidence interval.
    ///
    /// The values must be independent, and their mean approximately normal. This holds for the
    /// means of runs or of long batches.
    ///
    /// @param confidence such as 0.95
    public Estimate mean(double confidence) {
        checkFraction("the confidence", confidence);
        if (size < 2) {
            throw new IllegalStateException(
                    "a confidence interval requires at least two values; got " + size);
        }
        var tally = tally();
        double t =
                new TDistribution(null, size - 1.0)
                        .inverseCumulativeProbability((1 + confidence) / 2);
        double half = t * tally.standardDeviation() / Math.sqrt(size);
        return new Estimate(
                tally.mean(), tally.mean() - half, tally.mean() + half, confidence, size);
    }

    /// The smallest value whose cumulative fraction is at least `share`.
    ///
    /// @param share 0.5 for the median, 0.99 for the 99th percentile
    public double quantile(double share) {
        checkFraction("the fraction", share);
        if (size == 0) {
            throw new IllegalStateException("a quantile requires at least one value");
        }
        return sortedValues()[(int) Math.ceil(share * size) - 1];
    }

    /// A quantile, with a distribution-free confidence interval between two order statistics. The
    /// values must be independent.
    ///
    /// Source: Conover, _Practical Nonparametric Statistics_, 3rd ed., section 3.2.
    ///
    /// @param confidence such as 0.95; the true confidence is at least this
    public Estimate quantile(double share, double confidence) {
        double value = quantile(share);
        checkFraction("the confidence", confidence);
        var sorted = sortedValues();
        // How many of the values lie below the true quantile is binomial.
        var below = new BinomialDistribution(null, size, share);
        double tail = (1 - confidence) / 2;
        int low = below.inverseCumulativeProbability(tail);
        int high = below.inverseCumulativeProbability(1 - tail);
        return new Estimate(
                value,
                low == 0 ? Double.NEGATIVE_INFINITY : sorted[low - 1],
                high == size ? Double.POSITIVE_INFINITY : sorted[high],
                confidence,
                size);
    }

    /// The length of the warm-up (initial transient): the number of leading values whose removal
    /// minimises the standard error of the mean. Empty if that is more than half of the values,
    /// which means that the run was too short to reach a steady state.
    ///
    /// The rule is MSER-5: White, Cobb & Spratt, "A comparison of five steady-state truncation
    /// heuristics for simulation", Winter Simulation Conference 2000.
    public OptionalInt warmUp() {
        int groups = size / MSER_BATCH_SIZE;
        double sum = 0;
        double squares = 0;
        double least = Double.POSITIVE_INFINITY;
        int best = 0;
        // Scan backwards, so one pass suffices. Skip cut points that leave too few batches.
        double origin = size == 0 ? 0 : values[size - 1];
        for (int group = groups - 1; group >= 0; group--) {
            double mean = meanOfRange(group * MSER_BATCH_SIZE, MSER_BATCH_SIZE) - origin;
            sum += mean;
            squares += mean * mean;
            int rest = groups - group;
            double error = (squares - sum * sum / rest) / ((double) rest * rest);
            if (rest > MSER_BATCH_SIZE && error <= least) {
                least = error;
                best = group;
            }
        }
        return best > groups / 2 || groups <= MSER_BATCH_SIZE
                ? OptionalInt.empty()
                : OptionalInt.of(best * MSER_BATCH_SIZE);
    }

    /// The values after the [#warmUp].
    ///
    /// @throws IllegalStateException if the run was too short to settle
    public Series withoutWarmUp() {
        return from(
                warmUp().orElseThrow(() ->
                        new IllegalStateException(
                                "the run has not reached a steady state after "
                                        + size
                                        + " values; run it for longer")));
    }

    /// The values from a zero-based index onwards.
    public Series from(int first) {
        return new Series(Arrays.copyOfRange(values, first, size), size - first);
    }

    /// The means of equal consecutive batches. Long batches are nearly independent even if
    /// neighbouring values are not; check the result's [#correlation]. Leftover values are dropped
    /// from the beginning.
    ///
    /// Source: Law, _Simulation Modeling and Analysis_, 5th ed., section 9.5.3.
    ///
    /// @param count the number of batches; 20 is usual
    public Series batches(int count) {
        if (count < 2 || count > size) {
            throw new IllegalArgumentException(
                    "cannot divide %s values into %s batches; there must be at least 2 batches of at least one value each"
                            .formatted(size, count));
        }
        int length = size / count;
        int left = size - count * length;
        var means = new double[count];
        for (int i = 0; i < count; i++) {
            means[i] = meanOfRange(left + i * length, length);
        }
        return new Series(means, count);
    }

    /// The lag-1 autocorrelation. For independent values it is within ±2 / √size with 95%
    /// probability.
    public double correlation() {
        double mean = tally().mean();
        double common = 0;
        double all = 0;
        for (int i = 0; i < size; i++) {
            double deviation = values[i] - mean;
            all += deviation * deviation;
            common += i == 0 ? 0 : deviation * (values[i - 1] - mean);
        }
        return common / all;
    }

    /// The element-wise differences from another series. For two variants of a model that ran with
    /// the same seeds, their common randomness cancels out.
    public Series minus(Series other) {
        if (other.size != size) {
            throw new IllegalArgumentException(
                    "series must have the same length to be compared; got %s and %s"
                            .formatted(size, other.size));
        }
        var differences = new double[size];
        for (int i = 0; i < size; i++) {
            differences[i] = values[i] - other.values[i];
        }
        return new Series(differences, size);
    }

    /// A histogram of the values, from the minimum to the maximum.
    ///
    /// @param classes the number of bins
    public Frequencies frequencies(int classes) {
        var tally = tally();
        double width = tally.max() > tally.min() ? (tally.max() - tally.min()) / classes : 1;
        var frequencies = new Frequencies(tally.min(), width, classes);
        for (int i = 0; i < size; i++) {
            // The greatest value belongs to the last range, whose end it is.
            boolean isEnd = values[i] == tally.max() && tally.max() > tally.min();
            frequencies.add(isEnd ? values[i] - width / 2 : values[i]);
        }
        return frequencies;
    }

    private double[] sortedValues() {
        var sorted = values();
        Arrays.sort(sorted);
        return sorted;
    }

    private double meanOfRange(int first, int count) {
        double sum = 0;
        for (int i = first; i < first + count; i++) {
            sum += values[i];
        }
        return sum / count;
    }

    private static void checkFraction(String what, double share) {
        if (!(share > 0 && share < 1)) {
            throw new IllegalArgumentException(what + " must be in (0, 1); got " + share);
        }
    }

    @Override
    public String toString() {
        return tally().toString();
    }
}
