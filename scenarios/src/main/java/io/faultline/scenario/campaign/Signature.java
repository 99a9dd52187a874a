package io.faultline.scenario.campaign;

import io.faultline.kernel.SimulationException;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.Run;
import io.faultline.scenario.worker.LostJvmException;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// What went wrong in a run, whichever partition it hit and whenever: runs with one signature have
/// most likely one cause.
///
/// It is the answer, the concern and the name of one check, and for safety the kind of the
/// observation that violated it: `violated (safety): never quorum-lost ← quorum-lost`. A run has
/// one for [each violated check][#all], so that no failure hides another.
///
/// @param text as it is stored and compared; empty if nothing is wrong
public record Signature(String text) {

    /// Nothing is wrong.
    public static final Signature CLEAN = new Signature("");

    /// Begins the signatures that can have an exact witness.
    private static final String OF_SAFETY = "violated (safety";

    /// The same run went differently a second time.
    static final Signature NOT_REPEATABLE = new Signature("not repeatable");

    /// The run took more real time than a search allows.
    static final Signature TIMED_OUT = new Signature("inconclusive: run timeout");

    /// Precedes the kind of the observation.
    private static final String ARROW = " ← ";

    /// Safety first. Only exact witnesses are compared, because the order of the others depends on
    /// what the trace omits.
    private static final Comparator<Judgement> FIRST =
            Comparator.<Judgement, Concern>comparing(it ->
                            it.answer() == Answer.VIOLATED ? it.concern() : Concern.COMPLETION)
                    .thenComparingInt(it -> exactWitness(it).orElse(Integer.MAX_VALUE))
                    .thenComparing(it -> it.witness().isEmpty())
                    .thenComparing(it -> withoutNumbers(it.name()));

    /// Stored signatures may still name a witness that is not exact, or a printed line. That is the
    /// witness of most checks of programs, so naming it tells nothing.
    public Signature {
        int arrow = text.lastIndexOf(ARROW);
        if (arrow >= 0
                && (!text.startsWith(OF_SAFETY)
                        || text.endsWith(ARROW + Kind.name(Printed.class)))) {
            text = text.substring(0, arrow);
        }
    }

    /// How a stored signature, or the name of a group that begins with one, is shown to people.
    public static String inWords(String stored) {
        return stored.replace(ARROW, ", detected at the event ");
    }

    /// The signature of a run: that of its first failure.
    public static Signature of(Run run) {
        return run.failure()
                .map(Signature::of)
                .orElseGet(() -> of(run.result().verdict(), run.result().trace()));
    }

    /// The signature of one check of a run; clean unless it is violated.
    public static Signature of(Run run, String check) {
        return violations(run).stream()
                .filter(it -> it.name().equals(check))
                .findFirst()
                .map(it -> of(it, run.result().trace()))
                .orElse(CLEAN);
    }

    /// Each violated check by its signature, that of the run first. Empty if the run broke down.
    public static SequencedMap<Signature, Judgement> all(Run run) {
        var all = new LinkedHashMap<Signature, Judgement>();
        violations(run).forEach(it -> all.putIfAbsent(of(it, run.result().trace()), it));
        return all;
    }

    private static List<Judgement> violations(Run run) {
        return run.failure().isPresent()
                ? List.of()
                : run.result().verdict().violations().stream().sorted(FIRST).toList();
    }

    private static Signature of(SimulationException broken) {
        var event = broken.event();
        int arguments = event.indexOf('(');
        return new Signature(
                "broken down: "
                        + broken.getCause().getClass().getSimpleName()
                        + " in "
                        + withoutNumbers(arguments < 0 ? event : event.substring(0, arguments)));
    }

    /// The signature of a run that could not be prepared or judged.
    static Signature of(Throwable broken) {
        return new Signature(
                "broken down: "
                        + broken.getClass().getSimpleName()
                        + place(broken)
                                .map(at -> " in " + at.getClassName() + "." + at.getMethodName())
                                .orElse(""));
    }

    /// Where something went wrong: not in the library that noticed it, but where it was called.
    /// Nothing if there was no end to the calls: how far they came is not the same every time.
    static Optional<StackTraceElement> place(Throwable broken) {
        return broken instanceof StackOverflowError
                ? Optional.empty()
                : Stream.of(broken.getStackTrace())
                        .filter(at -> !at.getClassName().startsWith("java."))
                        .findFirst();
    }

    /// The signature of a run that has its verdict, also of a brief one.
    public static Signature of(Verdict verdict, Trace trace) {
        if (verdict.answer() == Answer.HELD) {
            return CLEAN;
        }
        return first(verdict)
                .map(it -> of(it, trace))
                .orElseGet(() -> new Signature("inconclusive: nothing was judged"));
    }

    private static Signature of(Judgement guilty, Trace trace) {
        var witness = exactWitness(guilty);
        return new Signature(
                Kind.name(guilty.answer())
                        + (guilty.answer() == Answer.VIOLATED
                                ? " (" + Kind.name(guilty.concern()) + ")"
                                : "")
                        + ": "
                        + withoutNumbers(guilty.name())
                        + (witness.isPresent()
                                ? ARROW + Kind.name(trace.get(witness.getAsInt()).what())
                                : ""));
    }

    /// The judgement after which a run is called; nothing if all hold.
    public static Optional<Judgement> first(Verdict verdict) {
        return verdict.judgements().stream()
                .filter(judgement -> judgement.answer() == verdict.answer())
                .filter(judgement -> judgement.answer() != Answer.HELD)
                .min(FIRST);
    }

    /// The observation that is itself the violation. The witness of a diagnosis or of liveness is
    /// often just the last entry at some time, which may be a timer that another trace omits.
    private static OptionalInt exactWitness(Judgement judgement) {
        boolean isDiagnosis =
                judgement.is(CheckKind.NEVER)
                        && Diagnosis.named(judgement.check().key()).isPresent();
        return judgement.answer() == Answer.VIOLATED
                        && judgement.concern() == Concern.SAFETY
                        && !isDiagnosis
                ? judgement.witness()
                : OptionalInt.empty();
    }

    /// A name without the numbers of partitions and nodes, and without points in time.
    private static String withoutNumbers(String name) {
        return name.replaceAll("\\b([Pn])\\d+\\b", "$1#")
                .replaceAll("\\b(at|between|and) [0-9.]+(ns|us|ms|s|m|h|d)\\b", "$1 #");
    }

    /// Whether the machine ended the run, and not its scenario and seed: it took too long, memory
    /// was full, or its JVM was killed.
    public boolean isProvisional() {
        return equals(TIMED_OUT)
                || text.endsWith(": " + CheckKind.MEMORY.idWithoutKey().name())
                || text.startsWith("broken down: " + LostJvmException.class.getSimpleName());
    }

    public boolean isClean() {
        return text.isEmpty();
    }

    @Override
    public String toString() {
        return text;
    }
}
