package io.faultline.scenario.tune;

import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Tally;
import io.faultline.scenario.compare.Contrast;
import io.faultline.scenario.compare.Difference;
import io.faultline.scenario.compare.Figure;
import io.faultline.scenario.sweep.Sweep.Cell;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.StreamSupport;

/// What is known of settings that are tried: the runs with them so far.
final class Trial {

    private static final int OPEN = 2;

    private final Cell cell;
    private final List<String> metrics;
    private final int planned;
    private final SortedMap<Long, Run> runs = new TreeMap<>();
    private String givenUp = "";
    private boolean isDisqualified;

    /// What is kept of a run.
    ///
    /// @param found by the position of the metric; null where it was not measured
    private record Run(int exitCode, Measurement... found) {}

    /// @param metrics the names of those that are kept
    /// @param planned how many runs there will be
    Trial(Cell cell, List<String> metrics, int planned) {
        this.cell = cell;
        this.metrics = metrics;
        this.planned = planned;
    }

    Cell cell() {
        return cell;
    }

    /// @param measurements what the metrics found in a run, by name
    void add(long seed, int exitCode, Map<String, Measurement> measurements) {
        var found = metrics.stream().map(measurements::get).toArray(Measurement[]::new);
        runs.put(seed, new Run(exitCode, found));
    }

    int runs() {
        return runs.size();
    }

    /// The first of some seeds with which it was not run yet.
    ///
    /// @param until how many runs there will be then
    List<Long> left(List<Long> seeds, int until) {
        return seeds.stream()
                .filter(seed -> !runs.containsKey(seed))
                .limit(until - (long) runs.size())
                .toList();
    }

    /// A figure of each run that has it, by seed.
    Map<Long, Double> bySeed(Figure figure) {
        var values = new HashMap<Long, Double>();
        runs.forEach((seed, run) -> value(run, figure).ifPresent(it -> values.put(seed, it)));
        return values;
    }

    /// How many settings are not as they are today.
    long changed(Trial today) {
        return cell.values().entrySet().stream()
                .filter(it -> !it.getValue().equals(today.cell.values().get(it.getKey())))
                .count();
    }

    /// Why no more runs are made with these settings; empty as long as they are worth it.
    String givenUp() {
        return givenUp;
    }

    void giveUp(String why) {
        givenUp = why;
    }

    /// Gives up settings whose runs measured nothing meaningful.
    void disqualify(String why) {
        giveUp(why);
        isDisqualified = true;
    }

    boolean isDisqualified() {
        return isDisqualified;
    }

    boolean isGivenUp() {
        return !givenUp.isEmpty();
    }

    /// What a metric found in all runs together, if it was measured.
    Optional<Measurement> all(Figure figure) {
        int metric = metrics.indexOf(figure.metric());
        var parts =
                runs.values().stream()
                        .map(run -> run.found()[metric])
                        .filter(Objects::nonNull)
                        .toList();
        return parts.isEmpty() ? Optional.empty() : Optional.of(Measurement.merge(parts));
    }

    /// A figure of all runs together. What is counted or summed up is the mean of the runs.
    OptionalDouble value(Figure figure) {
        if (figure.equals(Figure.FAILING)) {
            return Arrays.stream(values(figure)).average();
        }
        var all = all(figure);
        if (all.isEmpty()) {
            return OptionalDouble.empty();
        }
        return isCounted(figure)
                ? Arrays.stream(values(figure)).average()
                : value(all.get(), figure);
    }

    /// A figure of all runs that there will be, if nothing is counted in those that are left.
    OptionalDouble atBest(Figure figure) {
        var value = value(figure);
        return isCounted(figure) && value.isPresent() && runs.size() < planned
                ? OptionalDouble.of(value.getAsDouble() * runs.size() / planned)
                : value;
    }

    /// Whether it can only become more with further runs, and its mean is that of the runs.
    boolean isCounted(Figure figure) {
        return figure.equals(Figure.FAILING)
                || isSum(figure)
                || all(figure).filter(Tally.class::isInstance).isPresent();
    }

    /// A figure of each run that has it, in the order of their seeds.
    double[] values(Figure figure) {
        return values(figure, runs.keySet());
    }

    private double[] values(Figure figure, Iterable<Long> seeds) {
        return StreamSupport.stream(seeds.spliterator(), false)
                .map(seed -> value(runs.get(seed), figure))
                .flatMapToDouble(OptionalDouble::stream)
                .toArray();
    }

    /// The same figure of the runs that this and another trial have, one beside the other.
    ///
    /// @return two rows
    double[][] pairs(Trial other, Figure figure) {
        var seeds =
                runs.keySet().stream()
                        .filter(other.runs::containsKey)
                        .filter(seed -> value(runs.get(seed), figure).isPresent())
                        .filter(seed -> value(other.runs.get(seed), figure).isPresent())
                        .toList();
        return new double[][] {values(figure, seeds), other.values(figure, seeds)};
    }

    /// How a figure of all runs together differs from that of others with the same seeds.
    Contrast contrast(Trial other, Figure figure) {
        if (isCounted(figure)) {
            var pairs = pairs(other, figure);
            return new Difference(figure, pairs[0], pairs[1]);
        }
        int metric = metrics.indexOf(figure.metric());
        var seeds =
                runs.keySet().stream()
                        .filter(seed -> other.runs.containsKey(seed))
                        .filter(seed -> runs.get(seed).found()[metric] != null)
                        .filter(seed -> other.runs.get(seed).found()[metric] != null)
                        .toList();
        return Pooled.of(
                figure,
                seeds.stream().map(seed -> runs.get(seed).found()[metric]).toList(),
                seeds.stream().map(seed -> other.runs.get(seed).found()[metric]).toList());
    }

    private OptionalDouble value(Run run, Figure figure) {
        if (figure.equals(Figure.FAILING)) {
            return run.exitCode() == OPEN
                    ? OptionalDouble.empty()
                    : OptionalDouble.of(run.exitCode() == 0 ? 0 : 1);
        }
        var found = run.found()[metrics.indexOf(figure.metric())];
        return found == null ? OptionalDouble.empty() : value(found, figure);
    }

    /// A share of nothing is no number here, or it would look like a success.
    private static OptionalDouble value(Measurement found, Figure figure) {
        return found.isEmpty() && !(found instanceof Samples && isSum(figure))
                ? OptionalDouble.empty()
                : found.value(figure.statistic().orElse(Statistic.Plain.VALUE));
    }

    /// Whether it is a sum over a run, which is 0 where there is nothing.
    private static boolean isSum(Figure figure) {
        return figure.statistic()
                .filter(it -> it == Statistic.Plain.COUNT || it == Statistic.Plain.TOTAL)
                .isPresent();
    }
}
