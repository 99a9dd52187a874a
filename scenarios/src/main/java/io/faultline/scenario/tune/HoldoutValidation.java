package io.faultline.scenario.tune;

import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.compare.Comparison;
import io.faultline.scenario.compare.MetricChange;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Validates the result of `tune`: compares the best settings with the current ones on the same
/// held-out seeds, which played no part in the selection. Only statistically significant
/// differences count towards the [Verdict].
///
/// @param today the runs with the current settings
/// @param best the runs with the best settings
/// @param goals the constraints to meet
/// @param costs the objectives to optimise
/// @param differences the comparison of each statistic
/// @param shown the statistics that differ significantly
record HoldoutValidation(
        TuningCandidate today,
        TuningCandidate best,
        List<TuningGoal> goals,
        List<TuningObjective> costs,
        List<MetricChange> differences,
        Set<ComparedMetric> shown) {

    static HoldoutValidation of(TuningCandidate today, TuningCandidate best, Tuner.Plan plan) {
        var figures = new ArrayList<>(plan.figures());
        figures.add(ComparedMetric.FAILING);
        var differences = figures.stream().map(figure -> today.contrast(best, figure)).toList();
        return new HoldoutValidation(
                today,
                best,
                plan.goals(),
                plan.costs(),
                differences,
                Comparison.shown(differences));
    }

    Verdict verdict() {
        if (best.isDisqualified() || missed().isPresent() || gain().isEmpty()) {
            return Verdict.UNSURE;
        }
        return price().isEmpty() ? Verdict.BETTER : Verdict.MIXED;
    }

    /// A goal that the best settings miss with these seeds.
    Optional<TuningGoal> missed() {
        return goals.stream().filter(goal -> !goal.isReached(best)).findFirst();
    }

    /// Describes the first improvement: a goal that the current settings miss, a lower failure
    /// rate, or an objective.
    Optional<String> gain() {
        var missedToday = goals.stream().filter(goal -> !goal.isReached(today)).toList();
        return Stream.of(
                        missedToday.stream().map(TuningGoal::margin).flatMap(this::less),
                        missedToday.stream().map(TuningGoal::figure).flatMap(this::isNew),
                        less(new TuningObjective(ComparedMetric.FAILING, false)),
                        costs.stream().flatMap(this::less))
                .flatMap(it -> it)
                .findFirst();
    }

    /// Describes the first regression: a higher failure rate, or a worse objective.
    Optional<String> price() {
        return Stream.concat(
                        Stream.of(new TuningObjective(ComparedMetric.FAILING, false)),
                        costs.stream())
                .flatMap(cost -> less(new TuningObjective(cost.figure(), !cost.most())))
                .findFirst();
    }

    private Stream<String> isNew(ComparedMetric figure) {
        return today.value(figure).isPresent()
                ? Stream.empty()
                : best.value(figure).stream()
                        .mapToObj(value ->
                                "%s of %s (no value with the current settings)"
                                        .formatted(figure, figure.written(value)));
    }

    /// Describes the significant improvement in an objective, if there is one.
    private Stream<String> less(TuningObjective cost) {
        return differences.stream()
                .filter(difference -> difference.figure().equals(cost.figure()))
                .filter(difference -> shown.contains(difference.figure()))
                .filter(difference ->
                        cost.most() ? difference.change() > 0 : difference.change() < 0)
                .map(MetricChange::sentence);
    }
}
