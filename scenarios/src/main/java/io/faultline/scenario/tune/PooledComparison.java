package io.faultline.scenario.tune;

import io.faultline.kernel.random.RandomStream;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Most;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Statistic.Percentile;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.compare.MetricChange;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// A paired statistical comparison of two settings in `tune`, on a statistic of the pooled samples
/// of all runs: for example, the 99th percentile of all samples, not the mean of per-run
/// percentiles.
///
/// Such a statistic has no closed-form distribution. The p-value comes from a permutation test that
/// swaps the two runs of a seed (Fisher 1935, Pitman 1937), and the confidence interval from a
/// bootstrap over the pairs (Efron 1979).
record PooledComparison(
        ComparedMetric metric,
        int pairCount,
        double baseValue,
        double newValue,
        double pValue,
        Optional<Confidence> confidenceInterval)
        implements MetricChange {

    private static final int RESAMPLES = 1000;
    private static final double SIGNIFICANCE_LEVEL = 0.05;

    /// With fewer samples beyond a percentile, the bootstrap gives no reliable interval.
    private static final int MIN_TAIL_SAMPLES = 10;

    /// The two runs with one seed.
    private record Pair(Measurement before, Measurement after) {

        Pair swapped() {
            return new Pair(after, before);
        }
    }

    /// @param before the measurement of each run with the first settings
    /// @param after the measurements with the second settings, in the same seed order
    static PooledComparison of(
            ComparedMetric figure,
            List<? extends Measurement> before,
            List<? extends Measurement> after) {
        var pairs = new ArrayList<Pair>();
        for (int i = 0; i < before.size(); i++) {
            pairs.add(new Pair(before.get(i), after.get(i)));
        }
        double from = pooledStatistic(figure, pairs.stream().map(Pair::before));
        double to = pooledStatistic(figure, pairs.stream().map(Pair::after));
        if (Double.isNaN(to - from)) {
            return new PooledComparison(figure, 0, from, to, 1, Optional.empty());
        }
        var random = new RandomStreams(0).stream(figure.name());
        double large = Math.abs(to - from);
        long asLarge =
                resampledChanges(figure, () -> swapRandomly(pairs, random))
                        .filter(change -> Math.abs(change) >= large)
                        .count();
        return new PooledComparison(
                figure,
                pairs.size(),
                from,
                to,
                (1.0 + asLarge) / (1 + RESAMPLES),
                from != to
                                && hasEnoughTailSamples(figure, before)
                                && hasEnoughTailSamples(figure, after)
                        ? Optional.of(
                                confidenceInterval(
                                        resampledChanges(
                                                figure, () -> bootstrapSample(pairs, random))))
                        : Optional.empty());
    }

    private static double pooledStatistic(ComparedMetric figure, Stream<Measurement> runs) {
        var found = runs.filter(run -> !run.isEmpty()).toList();
        return found.isEmpty()
                ? Double.NaN
                : Measurement.merge(found)
                        .value(figure.statistic().orElse(Statistic.Plain.VALUE))
                        .orElse(Double.NaN);
    }

    private static DoubleStream resampledChanges(
            ComparedMetric figure, Supplier<List<Pair>> pairs) {
        return Stream.generate(pairs)
                .limit(RESAMPLES)
                .mapToDouble(drawn ->
                        pooledStatistic(figure, drawn.stream().map(Pair::after))
                                - pooledStatistic(figure, drawn.stream().map(Pair::before)));
    }

    private static List<Pair> swapRandomly(List<Pair> pairs, RandomStream random) {
        return pairs.stream().map(it -> random.nextInt(2) == 0 ? it : it.swapped()).toList();
    }

    private static List<Pair> bootstrapSample(List<Pair> pairs, RandomStream random) {
        return pairs.stream().map(_ -> pairs.get(random.nextInt(pairs.size()))).toList();
    }

    private static Confidence confidenceInterval(DoubleStream changes) {
        double[] sorted = changes.filter(change -> !Double.isNaN(change)).sorted().toArray();
        int beyond = (int) (sorted.length * SIGNIFICANCE_LEVEL / 2);
        return new Confidence(sorted[beyond], sorted[sorted.length - 1 - beyond]);
    }

    private static boolean hasEnoughTailSamples(
            ComparedMetric figure, List<? extends Measurement> runs) {
        double share =
                switch (figure.statistic().orElse(Statistic.Plain.VALUE)) {
                    case Percentile(double percent) -> Math.min(percent, 100 - percent) / 100;
                    case Statistic.Plain.MIN, Statistic.Plain.MAX -> 0;
                    default -> 1;
                };
        return runs.stream().noneMatch(Most.class::isInstance)
                && (share == 1 || share * sampleCount(runs) >= MIN_TAIL_SAMPLES);
    }

    private static long sampleCount(List<? extends Measurement> runs) {
        return runs.stream()
                .filter(Samples.class::isInstance)
                .mapToLong(run -> ((Samples) run).count())
                .sum();
    }

    /// Whether the pooled values are equal.
    @Override
    public boolean isUnchanged() {
        return baseValue == newValue;
    }
}
