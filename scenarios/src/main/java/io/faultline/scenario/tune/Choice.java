package io.faultline.scenario.tune;

import io.faultline.scenario.compare.Figure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Which of the settings that were tried are the best.
///
/// Of those that reach the goals, the runs that fail least come first. Of these, some have less of
/// one cost and more of another. The choice is the knee of that front: the settings that are
/// closest to having the least of each cost, where the range of each cost on the front counts as 1.
/// A cost that varies by less than 1% on the front is ignored there. If several are as close, the
/// first cost decides.
///
/// Of equal ones, those are taken that change the fewest of today's settings, and of these the ones
/// that are closest to the goals: what is too rare for the seeds to show is rarer then.
///
/// @param reached the settings that reach all goals
/// @param front those of all settings that no other ones beat: none has less of one cost, or more
///   margin to a goal, without having more or less of another
/// @param chosen the best; nothing if none reach the goals
record Choice(List<Trial> reached, List<Trial> front, Optional<Trial> chosen) {

    private static final int MOST_RIVALS = 8;

    private static final double NEGLIGIBLE = 0.01;

    static final Choice NONE = new Choice(List.of(), List.of(), Optional.empty());

    /// Settings and their costs; less of each is better.
    private record Point(Trial trial, double... costs) {

        boolean beats(Point other) {
            boolean isBetter = false;
            for (int i = 0; i < costs.length; i++) {
                if (costs[i] > other.costs[i]) {
                    return false;
                }
                isBetter |= costs[i] < other.costs[i];
            }
            return isBetter;
        }
    }

    /// Settings that reach the goals and that no others beat, the best first.
    List<Trial> rivals() {
        return Stream.concat(chosen.stream(), front.stream().filter(reached::contains))
                .distinct()
                .limit(MOST_RIVALS)
                .toList();
    }

    static Choice of(Trial today, List<Trial> trials, List<Goal> goals, List<Cost> costs) {
        var margins = goals.stream().map(Goal::margin).toList();
        var all = new ArrayList<>(costs);
        all.addAll(margins);
        var reached =
                trials.stream()
                        .filter(trial -> goals.stream().allMatch(goal -> goal.isReached(trial)))
                        .toList();
        double least = reached.stream().mapToDouble(Choice::failing).min().orElse(Double.MAX_VALUE);
        var best = reached.stream().filter(trial -> failing(trial) == least).toList();
        var knee = points(best, costs);
        var distances = distances(unbeaten(knee), NEGLIGIBLE);
        double closest = distances.stream().mapToDouble(Distance::value).min().orElse(0);
        var knees =
                first(
                        distances.stream()
                                .filter(distance -> distance.value() == closest)
                                .map(Distance::trial)
                                .toList(),
                        costs);
        long fewest = knees.stream().mapToLong(trial -> trial.changed(today)).min().orElse(0);
        var modest = knees.stream().filter(trial -> trial.changed(today) == fewest).toList();
        var closeness =
                margins.stream().map(cost -> new Cost(cost.figure(), !cost.most())).toList();
        return new Choice(
                reached,
                unbeaten(points(trials, all)).stream()
                        .sorted(Comparator.comparingDouble(point -> point.costs()[all.size() - 1]))
                        .map(Point::trial)
                        .toList(),
                distances(unbeaten(points(modest, closeness)), 0).stream()
                        .min(Comparator.comparingDouble(Distance::value))
                        .map(Distance::trial));
    }

    /// Those that have the least of the first cost, and of them those with the least of the next.
    private static List<Trial> first(List<Trial> trials, List<Cost> costs) {
        var left = trials;
        for (var cost : costs) {
            double least =
                    left.stream()
                            .mapToDouble(trial -> cost.atBest(trial).orElseThrow())
                            .min()
                            .orElse(0);
            left =
                    left.stream()
                            .filter(trial -> cost.atBest(trial).orElseThrow() == least)
                            .toList();
        }
        return left;
    }

    private static double failing(Trial trial) {
        return trial.atBest(Figure.FAILING).orElse(0);
    }

    /// Those that have all costs.
    private static List<Point> points(List<Trial> trials, List<Cost> costs) {
        return trials.stream()
                .filter(trial -> costs.stream().allMatch(cost -> cost.atBest(trial).isPresent()))
                .map(trial ->
                        new Point(
                                trial,
                                costs.stream()
                                        .mapToDouble(cost -> cost.atBest(trial).getAsDouble())
                                        .toArray()))
                .toList();
    }

    private static List<Point> unbeaten(List<Point> points) {
        var front = new ArrayList<Point>();
        for (var point : points) {
            if (front.stream().noneMatch(other -> other.beats(point))) {
                front.removeIf(point::beats);
                front.add(point);
            }
        }
        return front;
    }

    private record Distance(Trial trial, double value) {}

    /// How far each is from having the least of each cost.
    ///
    /// @param negligible the fraction by which a cost must vary in order to count
    private static List<Distance> distances(List<Point> front, double negligible) {
        int costs = front.isEmpty() ? 0 : front.getFirst().costs().length;
        var ranges =
                IntStream.range(0, costs)
                        .mapToObj(i ->
                                front.stream()
                                        .mapToDouble(point -> point.costs()[i])
                                        .summaryStatistics())
                        .toList();
        return front.stream()
                .map(point -> {
                    double squares = 0;
                    for (int i = 0; i < costs; i++) {
                        double range = ranges.get(i).getMax() - ranges.get(i).getMin();
                        double share =
                                range <= negligible * Math.abs(ranges.get(i).getMax())
                                        ? 0
                                        : (point.costs()[i] - ranges.get(i).getMin()) / range;
                        squares += share * share;
                    }
                    return new Distance(point.trial(), squares);
                })
                .toList();
    }
}
