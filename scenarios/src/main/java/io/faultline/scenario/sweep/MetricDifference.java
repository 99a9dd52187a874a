package io.faultline.scenario.sweep;

import io.faultline.report.chart.ValueUnit;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.sweep.SweepCells.Number;

import org.apache.commons.math3.stat.inference.OneWayAnova;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// A metric that differs significantly between the cells (combinations of settings) of a parameter
/// sweep, with its value in each cell. [#of] finds such metrics with a one-way analysis of variance
/// and ranks them by effect size.
///
/// @param metric the metric's name
/// @param statisticName the statistic that represents the metric, such as `detection.latency mean`
/// @param unit whether the statistic is a duration, a fraction or a plain number
/// @param statisticByCell the statistic in each runnable cell; empty where no run has it
/// @param identicalStatistics the names of other statistics with identical values in every cell
/// @param effectSize the effect size, from 0 to 1: the relative difference between the largest and
///   the smallest mean, times the fraction of the variance that is between cells
record MetricDifference(
        String metric,
        String statisticName,
        ValueUnit unit,
        List<Optional<Number>> statisticByCell,
        List<String> identicalStatistics,
        double effectSize) {

    /// The accepted false discovery rate.
    private static final double FALSE_DISCOVERY_RATE = 0.05;

    private static final double ROUNDING_SCALE = 1e6;

    /// Finds the metrics that differ significantly, strongest first. Each metric is represented by
    /// one statistic, the mean if that is significant.
    ///
    /// Each statistic is tested with an analysis of variance, and the procedure of Benjamini and
    /// Hochberg (1995) controls the false discovery rate. If each cell has only one run, the noise
    /// is unknown and every difference counts.
    static List<MetricDifference> findSignificant(SweepCells cells) {
        var found = cells.runnable();
        var numbers = found.stream().map(cells::numbers).toList();
        var metrics = new LinkedHashMap<String, Measurement>();
        found.forEach(cell -> cell.pooled().forEach(metrics::putIfAbsent));
        var asked = new ArrayList<Candidate>();
        metrics.forEach((metric, measurement) -> {
            for (var statistic : SweepCells.STATISTICS) {
                var name = SweepCells.name(metric, statistic);
                var values =
                        numbers.stream().map(cell -> Optional.ofNullable(cell.get(name))).toList();
                Candidate.of(metric, name, unit(measurement, statistic), values)
                        .ifPresent(asked::add);
            }
        });
        var best = new LinkedHashMap<String, MetricDifference>();
        for (var candidate : significantCandidates(asked)) {
            best.merge(
                    candidate.difference().metric(),
                    candidate.difference(),
                    MetricDifference::preferredStatistic);
        }
        var different = new LinkedHashMap<List<List<Double>>, MetricDifference>();
        for (var contrast : best.values()) {
            different.merge(contrast.runValuesByCell(), contrast, MetricDifference::mergeIdentical);
        }
        return different.values().stream()
                .sorted(Comparator.comparingDouble(contrast -> -contrast.effectSize()))
                .toList();
    }

    private List<List<Double>> runValuesByCell() {
        return statisticByCell.stream()
                .map(cell ->
                        cell.stream()
                                .flatMapToDouble(number -> Arrays.stream(number.values()))
                                .boxed()
                                .toList())
                .toList();
    }

    /// Merges two statistics with identical values, preferring the name that is not a sample count.
    private MetricDifference mergeIdentical(MetricDifference other) {
        boolean isCount = statisticName.equals(SweepCells.name(metric, Statistic.Plain.COUNT));
        var names = new ArrayList<>(identicalStatistics);
        names.add(isCount ? statisticName : other.statisticName());
        var first = isCount ? other : this;
        return new MetricDifference(
                first.metric(),
                first.statisticName(),
                first.unit(),
                statisticByCell,
                names,
                effectSize);
    }

    /// A statistic that is not constant, with its p-value under the hypothesis that no cell
    /// differs.
    private record Candidate(MetricDifference difference, double pValue) {

        static Optional<Candidate> of(
                String metric, String name, ValueUnit scale, List<Optional<Number>> cells) {
            var values = cells.stream().flatMap(Optional::stream).map(Number::values).toList();
            var all = values.stream().flatMapToDouble(Arrays::stream).toArray();
            if (values.size() < 2 || Arrays.stream(all).distinct().limit(2).count() < 2) {
                return Optional.empty();
            }
            var means = values.stream().mapToDouble(Confidence::mean).summaryStatistics();
            double largest = Math.max(Math.abs(means.getMin()), Math.abs(means.getMax()));
            double apart = largest == 0 ? 0 : (means.getMax() - means.getMin()) / largest;
            double strength =
                    Math.rint(ROUNDING_SCALE * apart * betweenCellVarianceFraction(values, all))
                            / ROUNDING_SCALE;
            return Optional.of(
                    new Candidate(
                            new MetricDifference(metric, name, scale, cells, List.of(), strength),
                            pValue(values)));
        }

        /// The fraction of the total variance that is between the cells.
        private static double betweenCellVarianceFraction(List<double[]> values, double[] all) {
            double mean = Confidence.mean(all);
            double total = Arrays.stream(all).map(it -> (it - mean) * (it - mean)).sum();
            double between =
                    values.stream()
                            .mapToDouble(cell -> {
                                double apart = Confidence.mean(cell) - mean;
                                return cell.length * apart * apart;
                            })
                            .sum();
            return Math.min(1, between / total);
        }

        private static double pValue(List<double[]> values) {
            var repeated = values.stream().filter(cell -> cell.length > 1).toList();
            boolean varies = repeated.stream().anyMatch(cell -> cell[0] != cell[cell.length - 1]);
            if (!varies) {
                return 0;
            }
            return repeated.size() < 2 ? 1 : new OneWayAnova().anovaPValue(repeated);
        }
    }

    private static List<Candidate> significantCandidates(List<Candidate> asked) {
        var sorted = asked.stream().mapToDouble(Candidate::pValue).sorted().toArray();
        double limit = -1;
        for (int i = 0; i < sorted.length; i++) {
            if (sorted[i] <= FALSE_DISCOVERY_RATE * (i + 1) / sorted.length) {
                limit = sorted[i];
            }
        }
        double least = limit;
        return asked.stream().filter(candidate -> candidate.pValue() <= least).toList();
    }

    private static MetricDifference preferredStatistic(
            MetricDifference one, MetricDifference other) {
        if (one.isMean() || other.isMean()) {
            return one.isMean() ? one : other;
        }
        return other.effectSize() > one.effectSize() ? other : one;
    }

    private boolean isMean() {
        return statisticName.equals(SweepCells.name(metric, Statistic.Plain.MEAN));
    }

    private static ValueUnit unit(Measurement measurement, Statistic statistic) {
        return switch (measurement) {
            case Samples _ when !Objects.equals(statistic, Statistic.Plain.COUNT) -> ValueUnit.TIME;
            case Ratio _ -> ValueUnit.SHARE;
            default -> ValueUnit.NUMBER;
        };
    }

    /// The confidence interval of a cell's mean, clamped to possible values: measurements are not
    /// negative, and fractions do not exceed 1.
    Confidence confidenceInterval(Number number) {
        double mean = number.mean();
        var interval = number.interval().orElse(new Confidence(mean, mean));
        return new Confidence(
                mean < 0 ? interval.low() : Math.max(0, interval.low()),
                unit == ValueUnit.SHARE ? Math.min(1, interval.high()) : interval.high());
    }

    /// A cell's mean and its confidence interval: `850ms (252.5ms to 1.272s)`.
    String formatCellMean(int cell) {
        return statisticByCell.get(cell).map(this::formatMean).orElse("–");
    }

    private String formatMean(Number number) {
        var interval = confidenceInterval(number);
        var ends = formatInterval(unit, interval.low(), interval.high());
        return unit.format(number.mean()) + (ends.isEmpty() ? "" : " (" + ends + ")");
    }

    /// Empty if its ends look alike.
    static String formatInterval(ValueUnit unit, double low, double high) {
        if (unit == ValueUnit.SHARE && low < high) {
            return String.join(" to ", new Confidence(low, high).percent());
        }
        return unit.format(low).equals(unit.format(high))
                ? ""
                : unit.format(low) + " to " + unit.format(high);
    }
}
