package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.UnsupportedFeature;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The first point of a run at which a program needed something that Faultline does not simulate.
/// From there on the program did not behave as on a real host, so only earlier violations stand.
///
/// @param check the result that reports it. It is not a matter of coverage, so allowing vacuous
///   runs does not turn it green
public record Limitation(Judgement check, SimTime time) {

    /// The name of the check, unless a substitute refused the request.
    public static final String NAME = "Faultline supports the programs";

    /// Finds the limitation that decides a run, if there is one.
    ///
    /// @param refusal why Faultline ended the run, if it did
    /// @param judgements the results so far. A program that handled a refusal matters only if a
    ///   later check failed
    public static Optional<Limitation> of(
            Trace trace, Optional<String> refusal, SimTime end, List<Judgement> judgements) {
        return Stream.of(
                        SubstituteChecks.firstRefusal(trace),
                        needed(trace, judgements),
                        refusal.map(why -> new Limitation(check(why, OptionalInt.empty()), end)))
                .flatMap(Optional::stream)
                .min(Comparator.comparingInt(Limitation::index));
    }

    private static Optional<Limitation> needed(Trace trace, List<Judgement> judgements) {
        boolean isFatal = trace.all(UnsupportedFeature.class).anyMatch(UnsupportedFeature::fatal);
        for (var entry : trace.only(UnsupportedFeature.class)) {
            var feature = (UnsupportedFeature) entry.what();
            var found =
                    new Limitation(
                            check(
                                    entry.actor() + " " + feature.reason(),
                                    OptionalInt.of(entry.index())),
                            entry.time());
            if (feature.fatal() || !isFatal && judgements.stream().anyMatch(found::mayExplain)) {
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    private static Judgement check(String finding, OptionalInt witness) {
        return new Judgement(NAME, Concern.COMPLETION, Answer.INCONCLUSIVE, finding, witness);
    }

    private int index() {
        return check.witness().orElse(Integer.MAX_VALUE);
    }

    private boolean mayExplain(Judgement judgement) {
        return judgement.answer() != Answer.HELD
                && judgement.witness().orElse(Integer.MAX_VALUE) >= index();
    }

    /// Puts the check first, where it becomes the headline, and leaves later violations open.
    public void applyTo(List<Judgement> judgements) {
        judgements.removeIf(it -> it.name().equals(check.name()));
        judgements.replaceAll(this::excuse);
        judgements.addFirst(check);
    }

    private Judgement excuse(Judgement judgement) {
        return judgement.answer() == Answer.VIOLATED && mayExplain(judgement)
                ? new Judgement(
                        judgement.name(),
                        judgement.concern(),
                        Answer.INCONCLUSIVE,
                        "not tested because Faultline refused an unsupported request at %s: %s"
                                .formatted(time, judgement.remark()))
                : judgement;
    }
}
