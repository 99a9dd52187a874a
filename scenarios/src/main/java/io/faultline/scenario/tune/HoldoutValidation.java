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
/// @param current the runs with the current settings
/// @param best the runs with the best settings
/// @param goals the constraints to meet
/// @param objectives the objectives to optimise
/// @param differences the comparison of each statistic
/// @param significantMetrics the statistics that differ significantly
record HoldoutValidation(
        TuningCandidate current,
        TuningCandidate best,
        List<TuningGoal> goals,
        List<TuningObjective> objectives,
        List<MetricChange> differences,
        Set<ComparedMetric> significantMetrics) {

    static HoldoutValidation of(TuningCandidate today, TuningCandidate best, Tuner.Plan plan) {
        var figures = new ArrayList<>(plan.comparedMetrics());
        var objectives = new ArrayList<>(plan.costs());
        // A goal for one kind of needless failover must not be met at the price of the other.
        if (plan.goals().stream().anyMatch(it -> TimeoutTradeoff.MISTAKES.contains(it.metric()))) {
            for (var other : TimeoutTradeoff.MISTAKES) {
                if (!figures.contains(other) && best.value(other).orElse(0) > 0) {
                    figures.add(other);
                    objectives.add(new TuningObjective(other, false));
                }
            }
        }
        figures.add(ComparedMetric.FAILURE_RATE);
        var differences = figures.stream().map(figure -> today.compareWith(best, figure)).toList();
        return new HoldoutValidation(
                today,
                best,
                plan.goals(),
                objectives,
                differences,
                Comparison.significantChanges(differences));
    }

    Verdict verdict() {
        if (best.isDisqualified() || missedGoal().isPresent()) {
            return Verdict.UNSURE;
        }
        if (firstImprovement().isEmpty()) {
            return isOfCurrentSettings() ? Verdict.TODAY : Verdict.UNSURE;
        }
        return firstRegression().isEmpty() ? Verdict.BETTER : Verdict.MIXED;
    }

    /// Whether the current settings are the best, so that only their goals are validated.
    boolean isOfCurrentSettings() {
        return best.equals(current);
    }

    /// A goal that the best settings miss with these seeds.
    Optional<TuningGoal> missedGoal() {
        return goals.stream().filter(goal -> !goal.isMetBy(best)).findFirst();
    }

    /// Describes the first improvement: a goal that the current settings miss, a lower failure
    /// rate, or an objective.
    Optional<String> firstImprovement() {
        var missedToday = goals.stream().filter(goal -> goal.isMissedBy(current)).toList();
        return Stream.of(
                        missedToday.stream()
                                .filter(it -> it.budget().isPresent())
                                .flatMap(it -> TimeoutGoal.of(it).stream())
                                .map(this::describeRates),
                        missedToday.stream()
                                .map(TuningGoal::marginObjective)
                                .flatMap(this::describeImprovement),
                        missedToday.stream()
                                .map(TuningGoal::metric)
                                .flatMap(this::describeIfNewlyMeasured),
                        describeImprovement(
                                new TuningObjective(ComparedMetric.FAILURE_RATE, false)),
                        objectives.stream().flatMap(this::describeImprovement))
                .flatMap(it -> it)
                .findFirst();
    }

    /// Describes the first regression: a higher failure rate, or a worse objective. A setting that
    /// a goal requires is none.
    Optional<String> firstRegression() {
        boolean isMetToday = goals.stream().allMatch(it -> it.isMetBy(current));
        return Stream.concat(
                        Stream.of(new TuningObjective(ComparedMetric.FAILURE_RATE, false)),
                        objectives.stream())
                .filter(cost -> isMetToday || !cost.isSetting())
                .flatMap(cost ->
                        describeImprovement(
                                new TuningObjective(cost.figure(), !cost.most(), cost.isSetting())))
                .findFirst();
    }

    private String describeRates(TimeoutGoal goal) {
        return "%s %s → %s"
                .formatted(
                        goal.unit(),
                        goal.format(current.rate(goal.metric()).value()),
                        goal.format(best.rate(goal.metric()).value()));
    }

    private Stream<String> describeIfNewlyMeasured(ComparedMetric figure) {
        return current.value(figure).isPresent()
                ? Stream.empty()
                : best.value(figure).stream()
                        .mapToObj(value ->
                                "%s of %s (no value with the current settings)"
                                        .formatted(figure, figure.formatValue(value)));
    }

    /// Describes the significant improvement in an objective, if there is one.
    private Stream<String> describeImprovement(TuningObjective cost) {
        if (cost.isSetting()) {
            boolean isLower =
                    cost.costOf(best).orElse(Double.NaN) < cost.costOf(current).orElse(Double.NaN);
            return isLower
                    ? Stream.of(
                            "%s %s → %s"
                                    .formatted(
                                            cost.figure(),
                                            cost.settingOf(current),
                                            cost.settingOf(best)))
                    : Stream.empty();
        }
        return differences.stream()
                .filter(difference -> difference.metric().equals(cost.figure()))
                .filter(difference -> significantMetrics.contains(difference.metric()))
                .filter(difference ->
                        cost.most() ? difference.change() > 0 : difference.change() < 0)
                .map(MetricChange::describe);
    }
}
