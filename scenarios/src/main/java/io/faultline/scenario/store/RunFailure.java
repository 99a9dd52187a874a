package io.faultline.scenario.store;

import io.faultline.model.Kind;
import io.faultline.report.Conclusion;
import io.faultline.report.text.Printable;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Run;
import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.campaign.RunRecord;

import java.util.List;

/// How a run failed, in the terms that every version stores and that do not depend on the times or
/// the random numbers of the run.
///
/// @param answer the verdict
/// @param checks the names of the checks that have this answer; none if it held
/// @param isError whether an exception ended the run, whatever its verdict was until then
public record RunFailure(Answer answer, List<String> checks, boolean isError) {

    public RunFailure {
        checks = answer == Answer.HELD || isError ? List.of() : List.copyOf(checks);
    }

    public static RunFailure of(Run run) {
        var verdict = run.result().verdict();
        return new RunFailure(
                verdict.answer(),
                verdict.judgements().stream()
                        .filter(it -> it.answer() == verdict.answer())
                        .map(Judgement::name)
                        .toList(),
                run.failure().isPresent());
    }

    /// A record tells the answer only of its first check, after which its signature is named.
    static RunFailure of(RunRecord record) {
        int findingsAboutRerun = record.exitCode() == RunRecord.NOT_REPEATABLE ? 1 : 0;
        return new RunFailure(
                record.answer(),
                record.findings().keySet().stream().skip(findingsAboutRerun).limit(1).toList(),
                record.exitCode() == RunRecord.BROKEN_DOWN);
    }

    /// @param result the content of a `result.json`
    static RunFailure of(Fields result) {
        var answer = StoredRuns.parseAnswer(result.text("verdict"));
        return new RunFailure(
                answer,
                result.objects("judgements").stream()
                        .filter(it -> StoredRuns.parseAnswer(it.text("answer")) == answer)
                        .map(it -> it.text("name"))
                        .toList(),
                result.number("exitCode") == Conclusion.ERROR_EXIT_CODE);
    }

    /// Whether this names checks that failed, and so can be recognised in another run.
    public boolean hasChecks() {
        return !checks.isEmpty();
    }

    /// Whether all these checks fail in the same way in another run, in which more may fail.
    public boolean recursIn(RunFailure other) {
        return hasChecks() && answer == other.answer && other.checks.containsAll(checks);
    }

    /// As in `violated (linearizable)`.
    public String describe() {
        if (isError) {
            return "an error";
        }
        return hasChecks()
                ? "%s (%s)"
                        .formatted(Kind.name(answer), Printable.sanitize(String.join(", ", checks)))
                : Kind.name(answer);
    }
}
