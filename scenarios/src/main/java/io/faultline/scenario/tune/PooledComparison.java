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
import java.util.stream.Stream;

/// A paired statistical comparison of two settings in `tune`, on a statistic of the pooled samples
/// of all runs: for example, the 99th percentile of all samples, not the mean of per-run
/// percentiles.
///
/// Such a statistic has no closed-form distribution. The p-value comes from a permutation test that
/// swaps the two runs of a seed (Fisher 1935, Pitman 1937). The confidence interval of a mean or a
/// fraction comes from the jackknife (Tukey 1958). That fails for percentiles, which use Woodruff's
/// interval (1952) for each side, combined as by Zou and Donner (2008).
record PooledComparison(
        ComparedMetric metric,
        int pairCount,
        double baseValue,
        double newValue,
        double pValue,
        Optional<Confidence> confidenceInterval)
        implements MetricChange {

    private static final int RESAMPLES = 1000;

    /// With fewer samples beyond a percentile, there is no reliable interval.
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
                Stream.generate(() -> change(figure, swapRandomly(pairs, random)))
                        .limit(RESAMPLES)
                        .filter(change -> Math.abs(change) >= large)
                        .count();
        return new PooledComparison(
                figure,
                pairs.size(),
                from,
                to,
                (1.0 + asLarge) / (1 + RESAMPLES),
                from == to || pairs.size() < 2
                        ? Optional.empty()
                        : confidenceInterval(figure, pairs));
    }

    /// Empty for an extreme, of which a sample says too little.
    private static Optional<Confidence> confidenceInterval(
            ComparedMetric figure, List<Pair> pairs) {
        if (pairs.getFirst().before() instanceof Most) {
            return Optional.empty();
        }
        return switch (figure.statistic().orElse(Statistic.Plain.VALUE)) {
            case Statistic.Plain.MIN, Statistic.Plain.MAX -> Optional.empty();
            case Percentile(double percent) -> percentileInterval(percent, pairs);
            default -> jackknifeInterval(figure, pairs);
        };
    }

    private static Optional<Confidence> jackknifeInterval(ComparedMetric figure, List<Pair> pairs) {
        int count = pairs.size();
        double all = change(figure, pairs);
        var pseudoValues = new double[count];
        for (int i = 0; i < count; i++) {
            var others = new ArrayList<>(pairs);
            others.remove(i);
            pseudoValues[i] = count * all - (count - 1) * change(figure, others);
        }
        return Confidence.ofMean(pseudoValues);
    }

    private static double change(ComparedMetric figure, List<Pair> pairs) {
        return pooledStatistic(figure, pairs.stream().map(Pair::after))
                - pooledStatistic(figure, pairs.stream().map(Pair::before));
    }

    private static double pooledStatistic(ComparedMetric figure, Stream<Measurement> runs) {
        var found = runs.filter(run -> !run.isEmpty()).toList();
        return found.isEmpty()
                ? Double.NaN
                : Measurement.merge(found)
                        .value(figure.statistic().orElse(Statistic.Plain.VALUE))
                        .orElse(Double.NaN);
    }

    private static List<Pair> swapRandomly(List<Pair> pairs, RandomStream random) {
        return pairs.stream().map(it -> random.nextInt(2) == 0 ? it : it.swapped()).toList();
    }

    /// Treats the two sides as independent, which is conservative for runs with the same seeds.
    private static Optional<Confidence> percentileInterval(double percent, List<Pair> pairs) {
        var before = PercentileEstimate.of(percent, pairs.stream().map(Pair::before));
        var after = PercentileEstimate.of(percent, pairs.stream().map(Pair::after));
        return before.flatMap(from ->
                after.map(to -> {
                    double change = to.value - from.value;
                    return new Confidence(
                            change - Math.hypot(to.below, from.above),
                            change + Math.hypot(to.above, from.below));
                }));
    }

    /// A pooled percentile, and how far its confidence interval reaches to each side.
    private record PercentileEstimate(double value, double below, double above) {

        /// The samples of a run are not independent, so the uncertainty is that of the runs' shares
        /// of samples up to the percentile. Empty if the interval reaches beyond the samples.
        static Optional<PercentileEstimate> of(double percent, Stream<Measurement> measurements) {
            var runs = measurements.map(Samples.class::cast).toList();
            var pooled = (Samples) Measurement.merge(runs);
            if (Math.min(percent, 100 - percent) / 100 * pooled.count() < MIN_TAIL_SAMPLES) {
                return Optional.empty();
            }
            long value = pooled.percentile(percent);
            double share =
                    (double) runs.stream().mapToLong(run -> countUpTo(value, run)).sum()
                            / pooled.count();
            double perRun = (double) pooled.count() / runs.size();
            var shares =
                    runs.stream()
                            .mapToDouble(run ->
                                    percent / 100
                                            + (countUpTo(value, run) - share * run.count())
                                                    / perRun)
                            .toArray();
            return Confidence.ofMean(shares)
                    .filter(it -> it.low() > 0 && it.high() < 1)
                    .map(it ->
                            new PercentileEstimate(
                                    value,
                                    value - pooled.percentile(100 * it.low()),
                                    pooled.percentile(100 * it.high()) - value));
        }

        private static long countUpTo(long value, Samples run) {
            return run.counts().headMap(value + 1).values().stream().mapToLong(it -> it).sum();
        }
    }

    /// Whether the pooled values are equal.
    @Override
    public boolean isUnchanged() {
        return baseValue == newValue;
    }
}
