package io.faultline.report.invariant;

import io.faultline.report.course.Course;
import io.faultline.report.invariant.history.HistoryCheck;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Harm;

import java.util.Optional;
import java.util.function.BiConsumer;

/// How breaches of an invariant are found, and what they mean.
///
/// @param kind what there must be for it to be broken, if that is one kind
/// @param harm what a breach does to users; nothing if it is a defect of the model
/// @param isOfTruth whether it rests on no belief or decision of a controller
/// @param isImplied whether every run is judged by it, not only those whose scenarios name it
record Guard(
        Watcher watcher,
        Optional<Class<?>> kind,
        Optional<Harm> harm,
        boolean isOfTruth,
        boolean isImplied) {

    /// Watches a run for breaches.
    @FunctionalInterface
    interface Watcher {
        void watch(Course course, Rules rules, Breaches breaches);
    }

    static Guard law(Watcher watcher) {
        return new Guard(watcher, Optional.empty(), Optional.empty(), false, true);
    }

    /// A law that makes no difference between protocols.
    static Guard law(BiConsumer<Course, Breaches> watcher) {
        return law((course, _, breaches) -> watcher.accept(course, breaches));
    }

    static Guard promise(Harm harm, Watcher watcher) {
        return new Guard(watcher, Optional.empty(), Optional.of(harm), false, true);
    }

    /// A promise that makes no difference between protocols.
    static Guard promise(Harm harm, BiConsumer<Course, Breaches> watcher) {
        return promise(harm, (course, _, breaches) -> watcher.accept(course, breaches));
    }

    /// A check of client histories, which applies only if a scenario names it.
    static Guard clients(HistoryCheck check) {
        return promise(Harm.DATA, history(check)).ofTruth().ifNamed();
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

    /// Where there is nothing of a kind, or of a part of the model, it cannot be broken.
    Guard of(Class<?> kind) {
        return new Guard(watcher, Optional.of(kind), harm, isOfTruth, isImplied);
    }

    Guard ofTruth() {
        return new Guard(watcher, kind, harm, true, isImplied);
    }

    Guard ifNamed() {
        return new Guard(watcher, kind, harm, isOfTruth, false);
    }
}
