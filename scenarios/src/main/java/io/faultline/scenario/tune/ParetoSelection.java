package io.faultline.scenario.tune;

import io.faultline.scenario.compare.ComparedMetric;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Selects the best of the candidate settings that `tune` has tried, by finding the knee of the
/// Pareto front of their costs.
///
/// Among the candidates that meet the goals, only those with the lowest failure rate are
/// considered. The knee is the candidate closest to the minimum of every cost, with each cost
/// normalised to its range on the front; a cost that varies by less than 1% is ignored. Ties are
/// broken by the costs in order, then by the fewest changes to the current settings, and then by
/// the smallest margin to the goals, since events too rare for the seeds to show are rarer there.
///
/// @param meetingGoals the candidates that meet all goals
/// @param paretoFront the Pareto front of all candidates, over the costs and the margins to the
///   goals
/// @param chosen the best candidate; empty if none meets the goals
record ParetoSelection(
        List<TuningCandidate> meetingGoals,
        List<TuningCandidate> paretoFront,
        Optional<TuningCandidate> chosen) {

    private static final int MAX_RIVALS = 8;

    private static final double NEGLIGIBLE_FRACTION = 0.01;

    static final ParetoSelection NONE = new ParetoSelection(List.of(), List.of(), Optional.empty());

    /// A candidate and its costs; lower is better.
    private record Point(TuningCandidate candidate, double... costs) {

        boolean dominates(Point other) {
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

    /// The non-dominated candidates that meet the goals, the chosen one first.
    List<TuningCandidate> frontMeetingGoals() {
        return Stream.concat(chosen.stream(), paretoFront.stream().filter(meetingGoals::contains))
                .distinct()
                .limit(MAX_RIVALS)
                .toList();
    }

    ParetoSelection withChosen(TuningCandidate candidate) {
        return new ParetoSelection(meetingGoals, paretoFront, Optional.of(candidate));
    }

    static ParetoSelection of(
            TuningCandidate today,
            List<TuningCandidate> trials,
            List<TuningGoal> goals,
            List<TuningObjective> costs) {
        var margins = goals.stream().map(TuningGoal::marginObjective).toList();
        var all = new ArrayList<>(costs);
        all.addAll(margins);
        var reached =
                trials.stream()
                        .filter(trial -> goals.stream().allMatch(goal -> goal.isMetBy(trial)))
                        .toList();
        double least =
                reached.stream()
                        .mapToDouble(ParetoSelection::bestCaseFailureRate)
                        .min()
                        .orElse(Double.MAX_VALUE);
        var best = reached.stream().filter(trial -> bestCaseFailureRate(trial) == least).toList();
        var knee = costPoints(best, costs);
        var distances = distancesFromIdeal(nonDominated(knee), NEGLIGIBLE_FRACTION);
        double closest = distances.stream().mapToDouble(Distance::value).min().orElse(0);
        var knees =
                lexicographicMinima(
                        distances.stream()
                                .filter(distance -> distance.value() == closest)
                                .map(Distance::candidate)
                                .toList(),
                        costs);
        long fewest =
                knees.stream().mapToLong(trial -> trial.changedSettingCount(today)).min().orElse(0);
        var modest =
                knees.stream().filter(trial -> trial.changedSettingCount(today) == fewest).toList();
        var closeness =
                margins.stream()
                        .map(cost -> new TuningObjective(cost.figure(), !cost.most()))
                        .toList();
        return new ParetoSelection(
                reached,
                nonDominated(costPoints(trials, all)).stream()
                        .sorted(Comparator.comparingDouble(point -> point.costs()[all.size() - 1]))
                        .map(Point::candidate)
                        .toList(),
                distancesFromIdeal(nonDominated(costPoints(modest, closeness)), 0).stream()
                        .min(Comparator.comparingDouble(Distance::value))
                        .map(Distance::candidate));
    }

    /// The candidates whose costs are lexicographically smallest.
    private static List<TuningCandidate> lexicographicMinima(
            List<TuningCandidate> trials, List<TuningObjective> costs) {
        var left = trials;
        for (var cost : costs) {
            double least =
                    left.stream()
                            .mapToDouble(trial -> cost.bestCaseCost(trial).orElseThrow())
                            .min()
                            .orElse(0);
            left =
                    left.stream()
                            .filter(trial -> cost.bestCaseCost(trial).orElseThrow() == least)
                            .toList();
        }
        return left;
    }

    private static double bestCaseFailureRate(TuningCandidate trial) {
        return trial.bestCaseValue(ComparedMetric.FAILURE_RATE).orElse(0);
    }

    /// The candidates that have a value for every cost.
    private static List<Point> costPoints(
            List<TuningCandidate> trials, List<TuningObjective> costs) {
        return trials.stream()
                .filter(trial ->
                        costs.stream().allMatch(cost -> cost.bestCaseCost(trial).isPresent()))
                .map(trial ->
                        new Point(
                                trial,
                                costs.stream()
                                        .mapToDouble(cost -> cost.bestCaseCost(trial).getAsDouble())
                                        .toArray()))
                .toList();
    }

    private static List<Point> nonDominated(List<Point> points) {
        var front = new ArrayList<Point>();
        for (var point : points) {
            if (front.stream().noneMatch(other -> other.dominates(point))) {
                front.removeIf(point::dominates);
                front.add(point);
            }
        }
        return front;
    }

    private record Distance(TuningCandidate candidate, double value) {}

    /// Each candidate's squared, normalised distance from the minimum of all costs.
    ///
    /// @param negligible the fraction by which a cost must vary in order to count
    private static List<Distance> distancesFromIdeal(List<Point> front, double negligible) {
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
                    return new Distance(point.candidate(), squares);
                })
                .toList();
    }
}
