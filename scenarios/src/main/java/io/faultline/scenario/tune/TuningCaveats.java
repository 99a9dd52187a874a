package io.faultline.scenario.tune;

import io.faultline.report.text.Quantity;
import io.faultline.scenario.sweep.Axis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What a reader must know besides the verdict of `tune`: which candidates failed their
/// confirmation, which checks failed, and whether the range of values was too narrow.
record TuningCaveats(Tuner tuner) {

    private static final int MAX_CHECKS = 3;

    /// Each without a full stop.
    List<String> sentences() {
        var sentences = new ArrayList<String>();
        // Without a choice, the last candidate is the longest timeout.
        var shown =
                tuner.choice()
                        .chosen()
                        .or(() ->
                                tuner.candidates().reversed().stream()
                                        .filter(it -> it.runs() > 0)
                                        .findFirst());
        shown.ifPresent(it ->
                tuner.plan()
                        .goals()
                        .forEach(
                                goal -> sentences.addAll(RateCaveats.of(goal, tuner.allRuns(it)))));
        tuner.rejected().forEach(candidate -> sentences.add(rejection(candidate)));
        var best = tuner.choice().chosen();
        violations("the current settings", tuner.current()).ifPresent(sentences::add);
        best.filter(it -> !it.equals(tuner.current()))
                .flatMap(it -> violations(it.cell().label(), it))
                .ifPresent(sentences::add);
        otherViolations().ifPresent(sentences::add);
        best.ifPresent(it -> sentences.addAll(edges(it)));
        best.flatMap(this::margin).ifPresent(sentences::add);
        return sentences;
    }

    private String rejection(TuningCandidate candidate) {
        var holdout = tuner.holdoutRuns(candidate).orElseThrow();
        var goal =
                tuner.plan().goals().stream()
                        .filter(it -> !it.isMetBy(holdout))
                        .findFirst()
                        .orElseThrow();
        return "%s looked best at first, but missed %s when confirmed on %s"
                .formatted(
                        candidate.cell().label(),
                        goal,
                        Quantity.count(holdout.runs(), "fresh seed"));
    }

    private Optional<String> violations(String whose, TuningCandidate candidate) {
        return violations(whose, List.of(tuner.allRuns(candidate)));
    }

    private Optional<String> otherViolations() {
        return violations(
                "the other settings",
                tuner.candidates().stream()
                        .filter(it -> !it.equals(tuner.current()))
                        .filter(it -> !tuner.choice().chosen().equals(Optional.of(it)))
                        .map(tuner::allRuns)
                        .toList());
    }

    private static Optional<String> violations(String whose, List<TuningCandidate> all) {
        var byCheck = new TreeMap<String, Integer>();
        all.forEach(it ->
                it.violations().forEach((check, runs) -> byCheck.merge(check, runs, Integer::sum)));
        if (byCheck.isEmpty()) {
            return Optional.empty();
        }
        var checks =
                byCheck.entrySet().stream()
                        .sorted((one, other) -> other.getValue() - one.getValue())
                        .limit(MAX_CHECKS)
                        .map(it -> "%s (%s)".formatted(it.getKey(), Quantity.count(it.getValue())))
                        .collect(Collectors.joining(", "));
        return Optional.of(
                "with %s, %s of %s failed: %s%s"
                        .formatted(
                                whose,
                                Quantity.count(byCheck.values().stream().mapToLong(it -> it).sum()),
                                Quantity.count(
                                        all.stream().mapToLong(TuningCandidate::runs).sum(), "run"),
                                checks,
                                byCheck.size() > MAX_CHECKS ? ", …" : ""));
    }

    /// Among several settings, one that keeps its current value is not mentioned.
    private List<String> edges(TuningCandidate best) {
        var values = best.cell().values();
        return values.sequencedKeySet().stream()
                .filter(setting ->
                        values.size() == 1
                                || !values.get(setting)
                                        .equals(tuner.current().cell().values().get(setting)))
                .flatMap(setting -> edge(setting, values.get(setting)).stream())
                .toList();
    }

    private Optional<String> edge(String setting, String value) {
        var best = Axis.magnitudeForSorting(value);
        var range =
                tuner.candidates().stream()
                        .filter(it -> it.runs() > 0)
                        .flatMapToDouble(it ->
                                Axis.magnitudeForSorting(
                                        it.cell().values().getOrDefault(setting, ""))
                                        .stream())
                        .summaryStatistics();
        if (best.isEmpty() || best.getAsDouble() == 0 || range.getMin() == range.getMax()) {
            return Optional.empty();
        }
        boolean isSmallest = best.getAsDouble() == range.getMin();
        return isSmallest || best.getAsDouble() == range.getMax()
                ? Optional.of(
                        "warning: %s=%s is the %s value that was tried; a %s one may be better"
                                .formatted(
                                        setting,
                                        value,
                                        isSmallest ? "smallest" : "largest",
                                        isSmallest ? "smaller" : "larger"))
                : Optional.empty();
    }

    /// A timeout that is shorter by a third stands for a service that is slower by half.
    private Optional<String> margin(TuningCandidate best) {
        var goal = tuner.plan().goals().stream().filter(it -> it.budget().isEmpty()).findFirst();
        var values = best.cell().values();
        if (goal.isEmpty() || values.size() != 1) {
            return Optional.empty();
        }
        var shorter =
                TimeoutGrid.text(
                        TimeoutGrid.roundUp(
                                Axis.magnitudeForSorting(values.firstEntry().getValue()).orElse(0)
                                        / TimeoutAnswer.SLOWDOWN));
        return tuner.candidates().stream()
                .filter(it ->
                        it != best && it.runs() > 0 && it.cell().values().containsValue(shorter))
                .findFirst()
                .map(it ->
                        "margin: with two thirds of it, as if everything were slower by half, %s is %s"
                                .formatted(
                                        goal.get().metric(),
                                        TuningReport.written(
                                                goal.get().metric(),
                                                tuner.allRuns(it).value(goal.get().metric()))));
    }
}
