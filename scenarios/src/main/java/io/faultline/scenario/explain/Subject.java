package io.faultline.scenario.explain;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.report.Result;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.invariant.Invariant;
import io.faultline.report.invariant.Rules;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.RunRecord;

import java.util.Optional;
import java.util.OptionalInt;

/// What is to be explained: an expectation that was violated, or a promise that was broken in a
/// scenario that is there to show that.
///
/// @param check the check of the judgement
/// @param finding what it found
/// @param since when what is to be explained began: the time of the observation that the judgement
///   points at, or the beginning of what was diagnosed
/// @param witness the index of the observation that the judgement points at; if it points at none,
///   of the one that [WitnessSelector] chooses
public record Subject(CheckId check, String finding, SimTime since, OptionalInt witness) {

    public String name() {
        return check.name();
    }

    /// What there is to explain in a run: its first violation, safety before liveness, or else a
    /// promise that was to be broken and was.
    public static Optional<Subject> of(Scenario scenario, Result result) {
        var verdict = result.verdict();
        return verdict.violations().stream()
                .findFirst()
                .or(() -> verdict.judgements().stream().filter(Subject::isBreach).findFirst())
                .map(judgement -> of(judgement, scenario, result));
    }

    private static boolean isBreach(Judgement judgement) {
        return judgement.is(CheckKind.BREAKS) && judgement.answer() == Answer.HELD;
    }

    private static Subject of(Judgement judgement, Scenario scenario, Result result) {
        var trace = result.reading();
        var pointed =
                isBreach(judgement) ? breach(judgement, scenario, trace) : judgement.witness();
        var witness =
                pointed.isPresent()
                        ? pointed
                        : WitnessSelector.selectWitness(judgement, scenario, trace);
        var since =
                witness.isPresent()
                        ? trace.get(witness.getAsInt()).time()
                        : result.outcome().clock();
        return new Subject(
                judgement.check(),
                judgement.remark(),
                diagnosed(judgement, result).map(Finding::from).orElse(since),
                witness);
    }

    private static Optional<Finding> diagnosed(Judgement judgement, Result result) {
        return judgement.is(CheckKind.NEVER)
                ? Diagnosis.first(judgement.check().key(), result.findings())
                : Optional.empty();
    }

    private static OptionalInt breach(Judgement judgement, Scenario scenario, Trace trace) {
        var name = judgement.check().key();
        return Invariant.promises().stream()
                .filter(promise -> promise.key().equals(name))
                .flatMap(promise -> promise.check(trace, Rules.of(scenario.protocol())).stream())
                .mapToInt(violation -> violation.entry())
                .findFirst();
    }

    /// What became of it, to be said after its name.
    String fate() {
        return check.kind() == CheckKind.BREAKS ? ", as expected" : " was violated";
    }

    /// Whether another run of the scenario ends in the same way.
    public boolean isIn(Result result) {
        var wanted = check.kind() == CheckKind.BREAKS ? Answer.HELD : Answer.VIOLATED;
        return result.verdict().judgements().stream()
                .anyMatch(judgement ->
                        judgement.check().equals(check) && judgement.answer() == wanted);
    }

    /// The same, told from what is kept of a run. What that run left open counts as well if
    /// something else was violated in it, since only the findings are kept.
    public boolean isIn(RunRecord record) {
        return check.kind() == CheckKind.BREAKS
                ? !record.findings().containsKey(name())
                : record.answer() == Answer.VIOLATED && record.findings().containsKey(name());
    }
}
