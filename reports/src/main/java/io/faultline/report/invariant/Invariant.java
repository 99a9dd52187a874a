package io.faultline.report.invariant;

import io.faultline.kernel.Trace;
import io.faultline.report.course.Authority;
import io.faultline.report.course.Course;
import io.faultline.report.invariant.history.Anomaly;
import io.faultline.report.text.Kinds;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Severity;
import io.faultline.report.verdict.Watched;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Something that holds at every moment of a run.
///
/// A *law* holds whatever goes wrong in the run and whatever the protocol is told to do: if it does
/// not, the model has a defect. A *promise* is what the protocol is there to give, and what it
/// gives away under faults that it was not made for, or by its own rules: it acts on what it
/// believes, and belief may be wrong. A breach of a promise is a violation unless the scenario
/// names it: as one that it is there to show, or as one that may happen.
public sealed interface Invariant permits Invariants, OwnInvariant {

    /// The name in files, such as `time-monotone`.
    String key();

    /// What holds, in one sentence.
    String description();

    /// What a breach does to those who use the system; nothing if it is a law.
    default Optional<Severity> harm() {
        return Optional.of(Severity.RISK);
    }

    /// Whether it is a law.
    default boolean isLaw() {
        return harm().isEmpty();
    }

    /// Whether every run is judged by it, not only those whose scenarios name it.
    default boolean isImplied() {
        return true;
    }

    /// Whether it rests on no belief or decision of a controller, so that it makes no difference
    /// whose are read.
    default boolean isOfTruth() {
        return false;
    }

    /// Watches for places where it does not hold.
    ///
    /// @param course of a run as one controller sees it, which is read afterwards
    void watch(Course course, Rules rules, Breaches breaches);

    /// The places where it does not hold, in order of the trace.
    ///
    /// @param trace as one controller sees the run
    default List<Violation> check(Trace trace, Rules rules) {
        var course = new Course(trace);
        var breaches = new Breaches();
        watch(course, rules, breaches);
        course.read();
        return breaches.violations();
    }

    /// Whether it has held, in a run that was read once for several invariants.
    default Judgement judge(TermInvariants mandates) {
        var trace = mandates.controllerTrace();
        var violations = mandates.violations(this);
        if (violations.isEmpty()) {
            return mandates.lastTermBreaches(this)
                    .defaultResult(CheckKind.INVARIANT.idWithKey(key()), trace);
        }
        var first = violations.getFirst();
        var anomaly = mandates.lastTermBreaches(this).anomaly();
        var judgement =
                new Judgement(
                        CheckKind.INVARIANT.idWithKey(key()),
                        Concern.SAFETY,
                        Answer.VIOLATED,
                        anomaly.isPresent() ? anomalies(violations) : sentence(violations, trace),
                        OptionalInt.of(first.entry()));
        var summary =
                anomaly.filter(it -> it.entry() == first.entry())
                        .map(Anomaly::summary)
                        .orElse(first.sentence());
        return anomaly.map(judgement::showing)
                .orElse(judgement)
                .withSummary("at " + first.time() + ": " + summary);
    }

    private static String anomalies(List<Violation> violations) {
        return Violation.sentence(violations.subList(0, 1))
                + (violations.size() == 1
                        ? ""
                        : " (the first of " + Quantity.count(violations.size()) + " anomalies)");
    }

    private Judgement withAnomaly(Judgement judgement, TermInvariants mandates) {
        return mandates.lastTermBreaches(this).anomaly().map(judgement::showing).orElse(judgement);
    }

    /// What is wrong, and whose belief or decision it is if several controllers judge.
    private String sentence(List<Violation> violations, Trace trace) {
        return Violation.sentence(violations)
                + Optional.of(trace)
                        .filter(_ -> !isOfTruth())
                        .flatMap(Authority::shownIn)
                        .map(who -> ", as seen by " + who)
                        .orElse("");
    }

    /// Judges a run that is there to show the breach of a promise, and shows nothing without it.
    default Judgement judgeBroken(TermInvariants mandates) {
        var violations = mandates.violations(this);
        var check = CheckKind.BREAKS.idWithKey(key());
        if (violations.isEmpty()) {
            return Judgement.untested(
                    check, "the guarantee held, so the run did not show the expected violation");
        }
        return withAnomaly(
                Judgement.held(
                        check,
                        Concern.COVERAGE,
                        times("broken as expected", violations),
                        Watched.throughout(violations.size(), "violation")),
                mandates);
    }

    /// Judges a run in which the breach of a promise is neither wanted nor held against it.
    default Judgement judgeTolerated(TermInvariants mandates) {
        var violations = mandates.violations(this);
        return Judgement.held(
                CheckKind.TOLERATES.idWithKey(key()),
                Concern.SAFETY,
                violations.isEmpty() ? "the guarantee held" : times("tolerated", violations),
                Watched.throughout(mandates.controllerTrace().size(), "observation"));
    }

    private static String times(String how, List<Violation> violations) {
        return "%s %s, first %s"
                .formatted(
                        how,
                        Quantity.count(violations.size(), "time"),
                        Violation.sentence(violations.subList(0, 1)));
    }

    /// All invariants.
    static List<Invariant> all() {
        return Kinds.of(Invariant.class);
    }

    /// All promises.
    static List<Invariant> promises() {
        return all().stream().filter(invariant -> !invariant.isLaw()).toList();
    }
}
