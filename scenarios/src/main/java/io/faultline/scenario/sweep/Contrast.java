package io.faultline.scenario.sweep;

import io.faultline.report.chart.Scale;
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

/// A metric that differs between the cells of a sweep.
///
/// @param metric its name
/// @param name the number that stands for it, such as `detection.latency mean`
/// @param scale what the number measures
/// @param cells the number in each cell that can be run; nothing where no run has it
/// @param alike further numbers that are the same in every cell
/// @param strength how far the cells are apart, from 0 to 1: the part of the largest mean that the
///   smallest lacks, times the share of all variation that is between cells and not within them
record Contrast(
        String metric,
        String name,
        Scale scale,
        List<Optional<Number>> cells,
        List<String> alike,
        double strength) {

    /// The share of those that are found to differ that may do so by chance.
    private static final double FALSE = 0.05;

    private static final double ROUNDING = 1e6;

    /// What differs between the cells by more than chance, what differs most first; of each metric
    /// one number, the mean if that does.
    ///
    /// Whether a number does is the question of an analysis of variance. Of so many questions some
    /// are answered wrongly; Benjamini and Hochberg (1995) keep those few. Where each cell has one
    /// run, nothing is known of chance, and every difference counts.
    static List<Contrast> of(SweepCells cells) {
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
                Candidate.of(metric, name, scale(measurement, statistic), values)
                        .ifPresent(asked::add);
            }
        });
        var best = new LinkedHashMap<String, Contrast>();
        for (var candidate : unlikely(asked)) {
            best.merge(candidate.contrast().metric(), candidate.contrast(), Contrast::better);
        }
        var different = new LinkedHashMap<List<List<Double>>, Contrast>();
        for (var contrast : best.values()) {
            different.merge(contrast.values(), contrast, Contrast::with);
        }
        return different.values().stream()
                .sorted(Comparator.comparingDouble(contrast -> -contrast.strength()))
                .toList();
    }

    private List<List<Double>> values() {
        return cells.stream()
                .map(cell ->
                        cell.stream()
                                .flatMapToDouble(number -> Arrays.stream(number.values()))
                                .boxed()
                                .toList())
                .toList();
    }

    /// Both as one, by the name of that which is no mere count of samples.
    private Contrast with(Contrast other) {
        boolean isCount = name.equals(SweepCells.name(metric, Statistic.Plain.COUNT));
        var names = new ArrayList<>(alike);
        names.add(isCount ? name : other.name());
        var first = isCount ? other : this;
        return new Contrast(first.metric(), first.name(), first.scale(), cells, names, strength);
    }

    /// A number that is not the same everywhere, and how likely that is if no cell differs.
    private record Candidate(Contrast contrast, double likelihood) {

        static Optional<Candidate> of(
                String metric, String name, Scale scale, List<Optional<Number>> cells) {
            var values = cells.stream().flatMap(Optional::stream).map(Number::values).toList();
            var all = values.stream().flatMapToDouble(Arrays::stream).toArray();
            if (values.size() < 2 || Arrays.stream(all).distinct().limit(2).count() < 2) {
                return Optional.empty();
            }
            var means = values.stream().mapToDouble(Confidence::mean).summaryStatistics();
            double largest = Math.max(Math.abs(means.getMin()), Math.abs(means.getMax()));
            double apart = largest == 0 ? 0 : (means.getMax() - means.getMin()) / largest;
            double strength = Math.rint(ROUNDING * apart * between(values, all)) / ROUNDING;
            return Optional.of(
                    new Candidate(
                            new Contrast(metric, name, scale, cells, List.of(), strength),
                            likelihood(values)));
        }

        /// The share of all variation that is between the cells.
        private static double between(List<double[]> values, double[] all) {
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

        private static double likelihood(List<double[]> values) {
            var repeated = values.stream().filter(cell -> cell.length > 1).toList();
            boolean varies = repeated.stream().anyMatch(cell -> cell[0] != cell[cell.length - 1]);
            if (!varies) {
                return 0;
            }
            return repeated.size() < 2 ? 1 : new OneWayAnova().anovaPValue(repeated);
        }
    }

    private static List<Candidate> unlikely(List<Candidate> asked) {
        var sorted = asked.stream().mapToDouble(Candidate::likelihood).sorted().toArray();
        double limit = -1;
        for (int i = 0; i < sorted.length; i++) {
            if (sorted[i] <= FALSE * (i + 1) / sorted.length) {
                limit = sorted[i];
            }
        }
        double least = limit;
        return asked.stream().filter(candidate -> candidate.likelihood() <= least).toList();
    }

    private static Contrast better(Contrast one, Contrast other) {
        if (one.isMean() || other.isMean()) {
            return one.isMean() ? one : other;
        }
        return other.strength() > one.strength() ? other : one;
    }

    private boolean isMean() {
        return name.equals(SweepCells.name(metric, Statistic.Plain.MEAN));
    }

    private static Scale scale(Measurement measurement, Statistic statistic) {
        return switch (measurement) {
            case Samples _ when !Objects.equals(statistic, Statistic.Plain.COUNT) -> Scale.TIME;
            case Ratio _ -> Scale.SHARE;
            default -> Scale.NUMBER;
        };
    }

    /// The interval in which the true mean of a cell lies, without what it cannot be: what is
    /// measured is not less than nothing, and no share is more than all.
    Confidence interval(Number number) {
        double mean = number.mean();
        var interval = number.interval().orElse(new Confidence(mean, mean));
        return new Confidence(
                mean < 0 ? interval.low() : Math.max(0, interval.low()),
                scale == Scale.SHARE ? Math.min(1, interval.high()) : interval.high());
    }

    /// The mean in a cell and how far its interval reaches: `3.402s ± 12.1ms`.
    String text(int cell) {
        return cells.get(cell).map(number -> scale.text(number.mean()) + reach(number)).orElse("–");
    }

    private String reach(Number number) {
        return number.interval()
                .map(interval -> interval.high() - number.mean())
                .filter(reach -> reach > 0)
                .map(reach -> " ± " + scale.text(reach))
                .orElse("");
    }
}
