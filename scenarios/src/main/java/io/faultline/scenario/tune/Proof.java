package io.faultline.scenario.tune;

import io.faultline.scenario.compare.Comparison;
import io.faultline.scenario.compare.Contrast;
import io.faultline.scenario.compare.Figure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Whether the best settings are better than today's: both with the same seeds, which had no say in
/// the choice. What may differ by chance counts for nothing.
///
/// @param today the runs with today's settings
/// @param best those with the best
/// @param goals what is to be reached
/// @param costs what shall be small
/// @param differences how each figure differs
/// @param shown the figures that do not differ by chance
record Proof(
        Trial today,
        Trial best,
        List<Goal> goals,
        List<Cost> costs,
        List<Contrast> differences,
        Set<Figure> shown) {

    static Proof of(Trial today, Trial best, Tuning.Plan plan) {
        var figures = new ArrayList<>(plan.figures());
        figures.add(Figure.FAILING);
        var differences = figures.stream().map(figure -> today.contrast(best, figure)).toList();
        return new Proof(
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
    Optional<Goal> missed() {
        return goals.stream().filter(goal -> !goal.isReached(best)).findFirst();
    }

    /// What is better with the best settings: a goal that today's miss, fewer runs that fail, or a
    /// cost.
    Optional<String> gain() {
        var missedToday = goals.stream().filter(goal -> !goal.isReached(today)).toList();
        return Stream.of(
                        missedToday.stream().map(Goal::margin).flatMap(this::less),
                        missedToday.stream().map(Goal::figure).flatMap(this::isNew),
                        less(new Cost(Figure.FAILING, false)),
                        costs.stream().flatMap(this::less))
                .flatMap(it -> it)
                .findFirst();
    }

    /// What is worse with them: more runs fail, or a cost is higher.
    Optional<String> price() {
        return Stream.concat(Stream.of(new Cost(Figure.FAILING, false)), costs.stream())
                .flatMap(cost -> less(new Cost(cost.figure(), !cost.most())))
                .findFirst();
    }

    private Stream<String> isNew(Figure figure) {
        return today.value(figure).isPresent()
                ? Stream.empty()
                : best.value(figure).stream()
                        .mapToObj(value ->
                                "%s of %s (no value with the current settings)"
                                        .formatted(figure, figure.written(value)));
    }

    /// What the best have less of, in words, if they have.
    private Stream<String> less(Cost cost) {
        return differences.stream()
                .filter(difference -> difference.figure().equals(cost.figure()))
                .filter(difference -> shown.contains(difference.figure()))
                .filter(difference ->
                        cost.most() ? difference.change() > 0 : difference.change() < 0)
                .map(Contrast::sentence);
    }
}
