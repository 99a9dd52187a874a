package io.faultline.report.invariant;

import io.faultline.report.course.Course;
import io.faultline.report.invariant.history.HistoryCheck;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Severity;

import java.util.Optional;
import java.util.function.BiConsumer;

/// The definition of how a built-in invariant is checked: the function that finds its violations,
/// when it applies, and how severe a violation is. A *law* must hold in every run, or the model has
/// a bug; a *promise* is a guarantee that the simulated system may violate.
///
/// @param kind the kind of observation without which the invariant cannot be violated, if any
/// @param harm the severity of a violation for users; empty for a law
/// @param isOfTruth whether it depends only on the ground truth, not on a controller's view
/// @param isImplied whether it is checked in every run, not only if the scenario names it
record InvariantDefinition(
        Watcher watcher,
        Optional<Class<?>> kind,
        Optional<Severity> harm,
        boolean isOfTruth,
        boolean isImplied) {

    /// Subscribes to a trace replay and reports violations.
    @FunctionalInterface
    interface Watcher {
        void watch(Course course, Rules rules, Breaches breaches);
    }

    static InvariantDefinition law(Watcher watcher) {
        return new InvariantDefinition(watcher, Optional.empty(), Optional.empty(), false, true);
    }

    /// A law that does not depend on the protocol's settings.
    static InvariantDefinition law(BiConsumer<Course, Breaches> watcher) {
        return law((course, _, breaches) -> watcher.accept(course, breaches));
    }

    static InvariantDefinition promise(Severity harm, Watcher watcher) {
        return new InvariantDefinition(watcher, Optional.empty(), Optional.of(harm), false, true);
    }

    /// A promise that does not depend on the protocol's settings.
    static InvariantDefinition promise(Severity harm, BiConsumer<Course, Breaches> watcher) {
        return promise(harm, (course, _, breaches) -> watcher.accept(course, breaches));
    }

    /// A check of client histories, which applies only if a scenario names it.
    static InvariantDefinition clients(HistoryCheck check) {
        return promise(Severity.DATA, history(check)).ofTruth().ifNamed();
    }

    /// Applies a check of client histories once the whole run has been read.
    private static Watcher history(HistoryCheck check) {
        return (course, _, breaches) ->
                breaches.inWhole(() -> {
                    var trace = course.trace();
                    var outcome = check.check(course.clientHistory());
                    breaches.orElse(
                            outcome.isConclusive() ? Answer.HELD : Answer.INCONCLUSIVE,
                            outcome.finding());
                    outcome.anomalies().stream().findFirst().ifPresent(breaches::beginWith);
                    return outcome.anomalies().stream()
                            .map(it -> new Violation(trace.get(it.entry()), it.sentence()))
                            .toList();
                });
    }

    /// Skips the check in runs without observations of the given kind.
    InvariantDefinition of(Class<?> kind) {
        return new InvariantDefinition(watcher, Optional.of(kind), harm, isOfTruth, isImplied);
    }

    InvariantDefinition ofTruth() {
        return new InvariantDefinition(watcher, kind, harm, true, isImplied);
    }

    InvariantDefinition ifNamed() {
        return new InvariantDefinition(watcher, kind, harm, isOfTruth, false);
    }
}
