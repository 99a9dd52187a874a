package io.faultline.scenario.sweep;

import io.faultline.scenario.campaign.Confidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/// A variance-based sensitivity analysis of one metric in a parameter sweep: how much of the
/// metric's variance each setting, and each pair of settings, explains.
///
/// A setting's total-effect index (Jansen 1999) is estimated from cells that differ only in that
/// setting. All cells use the same seeds, so a setting without effect scores exactly 0. The
/// interaction of two settings (Liu and Owen 2006) needs cells for all four combinations of two
/// values of each.
///
/// @param varianceFractionBySetting the fraction of the variance due to each setting, alone or in
///   interaction, by path; omits settings that never vary alone
/// @param interactions the interacting pairs of settings, strongest first
public record Sensitivity(
        SequencedMap<String, Double> varianceFractionBySetting, List<Pair> interactions) {

    /// For interactions, a setting's values are subsampled to at most this many.
    private static final int MAX_VALUES = 20;

    /// Smaller interactions are not reported.
    private static final double MIN_INTERACTION = 0.01;

    /// Two interacting settings, and the fraction of the variance due to their interaction.
    public record Pair(String one, String secondSetting, double varianceFraction) {}

    /// A cell with a known value of the metric.
    private record Point(Map<String, String> settingValues, double metricValue) {}

    /// @param cells the settings of each cell
    /// @param numbers the metric's value in each cell; NaN where there is none
    /// @return empty if the value is the same in all cells
    public static Optional<Sensitivity> of(
            List<SequencedMap<String, String>> cells, double... numbers) {
        var points =
                IntStream.range(0, cells.size())
                        .filter(i -> !Double.isNaN(numbers[i]))
                        .mapToObj(i -> new Point(cells.get(i), numbers[i]))
                        .toList();
        double all = variance(points.stream().mapToDouble(Point::metricValue).toArray());
        if (points.size() < 2 || all == 0) {
            return Optional.empty();
        }
        var paths = List.copyOf(cells.getFirst().sequencedKeySet());
        var settings = new LinkedHashMap<String, Double>();
        for (var path : paths) {
            totalEffect(points, path).ifPresent(own -> settings.put(path, Math.min(1, own / all)));
        }
        var pairs = new ArrayList<Pair>();
        for (int i = 0; i < paths.size(); i++) {
            for (int j = i + 1; j < paths.size(); j++) {
                double share = interactions(points, paths.get(i), paths.get(j)) / all;
                if (share >= MIN_INTERACTION) {
                    pairs.add(new Pair(paths.get(i), paths.get(j), Math.min(1, share)));
                }
            }
        }
        pairs.sort(
                (one, other) -> Double.compare(other.varianceFraction(), one.varianceFraction()));
        return Optional.of(new Sensitivity(settings, pairs));
    }

    /// The mean variance between cells that differ in nothing but one setting.
    private static Optional<Double> totalEffect(List<Point> points, String path) {
        double weighted = 0;
        long weight = 0;
        for (var group : groupByOtherSettings(points, List.of(path))) {
            if (group.size() > 1) {
                double[] numbers = group.stream().mapToDouble(Point::metricValue).toArray();
                weighted += variance(numbers) * group.size();
                weight += group.size() - 1;
            }
        }
        double values =
                points.stream().map(point -> point.settingValues().get(path)).distinct().count();
        // Scale as if each group contained every value of the setting.
        return weight == 0
                ? Optional.empty()
                : Optional.of(weighted / weight * (values - 1) / values);
    }

    /// The variance due to the interaction of two settings: the part that their additive effects do
    /// not explain.
    private static double interactions(List<Point> points, String one, String other) {
        var ones = subsampleValues(points, one);
        var others = subsampleValues(points, other);
        double squares = 0;
        long rectangles = 0;
        for (var group : groupByOtherSettings(points, List.of(one, other))) {
            var numbers = new HashMap<List<String>, Double>(); // never iterated
            group.forEach(point ->
                    numbers.put(
                            List.of(
                                    point.settingValues().get(one),
                                    point.settingValues().get(other)),
                            point.metricValue()));
            for (int a = 0; a < ones.size(); a++) {
                for (int b = a + 1; b < ones.size(); b++) {
                    for (int c = 0; c < others.size(); c++) {
                        for (int d = c + 1; d < others.size(); d++) {
                            var corners =
                                    new Double[] {
                                        numbers.get(List.of(ones.get(a), others.get(c))),
                                        numbers.get(List.of(ones.get(b), others.get(d))),
                                        numbers.get(List.of(ones.get(a), others.get(d))),
                                        numbers.get(List.of(ones.get(b), others.get(c)))
                                    };
                            if (Arrays.stream(corners).allMatch(it -> it != null)) {
                                double left = corners[0] + corners[1] - corners[2] - corners[3];
                                squares += left * left;
                                rectangles++;
                            }
                        }
                    }
                }
            }
        }
        double ofOne = (ones.size() - 1.0) / ones.size();
        double ofOther = (others.size() - 1.0) / others.size();
        return rectangles == 0 ? 0 : squares / rectangles / 4 * ofOne * ofOther;
    }

    private static List<String> subsampleValues(List<Point> points, String path) {
        var values = new LinkedHashSet<String>();
        points.forEach(point -> values.add(point.settingValues().get(path)));
        var all = List.copyOf(values);
        int step = Math.ceilDiv(all.size(), MAX_VALUES);
        return IntStream.range(0, all.size())
                .filter(i -> i % step == 0)
                .mapToObj(all::get)
                .toList();
    }

    /// Groups the cells that agree in all settings except the given ones.
    private static Collection<List<Point>> groupByOtherSettings(
            List<Point> points, List<String> but) {
        var groups = new LinkedHashMap<Map<String, String>, List<Point>>();
        for (var point : points) {
            var others = new HashMap<>(point.settingValues());
            but.forEach(others::remove);
            groups.computeIfAbsent(others, _ -> new ArrayList<>()).add(point);
        }
        return groups.values();
    }

    private static double variance(double... numbers) {
        double mean = Confidence.mean(numbers);
        return Arrays.stream(numbers).map(it -> (it - mean) * (it - mean)).sum() / numbers.length;
    }
}
