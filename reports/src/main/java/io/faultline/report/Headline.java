package io.faultline.report;

import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.impact.ImpactWording;
import io.faultline.report.program.Excerpts;
import io.faultline.report.program.ProgramRun;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Occurrence;
import io.faultline.report.verdict.Severity;

import java.util.List;
import java.util.Optional;

/// The first line of a verdict: what failed and what it cost, in plain words. The lines of the
/// checks and findings have the details.
///
/// It names a violated expectation, or else a severe finding. Without either, it says why the run
/// is inconclusive, or what went wrong in a run that held.
///
/// @param failures the exceptions of the run's programs
public record Headline(Result result, List<ThreadFailure> failures) {

    /// The most characters in the first line of a verdict.
    public static final int MAX_LENGTH = 160;

    /// The same on a page, which wraps it.
    public static final int MAX_PAGE_LENGTH = 400;

    /// The cost is left out before what failed gets shorter than this.
    private static final int MIN_REASON = 40;

    private static final int MAX_SCENARIO_NAME = 50;

    /// The names of these checks read as good news, and their violations name the client or
    /// command.
    private static final List<CheckKind> NAMED_AS_SUCCESS =
            List.of(CheckKind.FAILOVER, CheckKind.TEST_PASSES, CheckKind.TEST_COMMAND);

    /// The scenario's name and the sentence.
    ///
    /// @param used how many characters precede it in the line
    String withScenario(int used) {
        var name = Excerpts.truncateAtWord(result.scenario(), MAX_SCENARIO_NAME);
        var qualifiers = result.verdict().qualifiers();
        name += qualifiers.isEmpty() ? "" : " (" + qualifiers + ")";
        return name + sentence(MAX_LENGTH - used - name.length() - 2).map(": "::concat).orElse("");
    }

    /// Empty if nothing went wrong.
    public Optional<String> sentence(int room) {
        if (result.conclusion().reason().isPresent()) {
            return result.conclusion().reason().map(it -> Excerpts.truncateAtWord(it, room));
        }
        var grave = Finding.grave(result.findings(), result.outcome().clock());
        var reason =
                result.reason().filter(it -> grave.isEmpty() || it.answer() == Answer.VIOLATED);
        var named =
                reason.isPresent()
                        ? reason.flatMap(this::forbiddenFinding)
                        : grave.stream().findFirst();
        var what =
                named.map(it -> List.of(describe(it)))
                        .or(() -> reason.map(it -> List.of(describe(it), summarize(it))))
                        .or(this::uncheckedHarm);
        var unresolved =
                grave.stream()
                        .filter(it -> !named.map(Finding::label).equals(Optional.of(it.label())))
                        .findFirst();
        var impact =
                result.impact()
                        .filter(_ ->
                                !grave.isEmpty() || result.verdict().answer() == Answer.VIOLATED);
        var failedCalls = reason.flatMap(this::costToClients);
        var cost = clause(impact.flatMap(it -> ImpactWording.cost(it, true)).or(() -> failedCalls));
        var shortCost =
                clause(impact.flatMap(it -> ImpactWording.cost(it, false)).or(() -> failedCalls));
        var end = clause(unresolved.map(Finding::summary));
        var shortEnd = clause(unresolved.map(it -> "then " + it.diagnosis()));
        var endings = List.of(end + cost, end + shortCost, shortEnd + shortCost);
        return what.map(
                it -> fit(it.stream().map(Quantity::inMilliseconds).toList(), endings, room));
    }

    /// A violation of safety or of a threshold states its own cost.
    private Optional<String> costToClients(Judgement reason) {
        return reason.answer() == Answer.VIOLATED && reason.concern() == Concern.LIVENESS
                ? result.programs().flatMap(ProgramRun::cost)
                : Optional.empty();
    }

    private static String clause(Optional<String> text) {
        return text.map("; "::concat).orElse("");
    }

    /// Takes the first wording and ending that fit. If none do, the last ending displaces the end
    /// of the last wording.
    private static String fit(List<String> wordings, List<String> endings, int room) {
        for (var what : wordings) {
            for (var ending : endings) {
                if (what.length() + ending.length() <= room) {
                    return what + ending;
                }
            }
        }
        int left = room - endings.getLast().length();
        return left >= MIN_REASON
                ? Excerpts.truncateAtWord(wordings.getLast(), left) + endings.getLast()
                : Excerpts.truncateAtWord(wordings.getLast(), room);
    }

    /// The finding that violates a check, if a diagnosis is forbidden.
    private Optional<Finding> forbiddenFinding(Judgement reason) {
        return Optional.of(reason)
                .filter(it -> it.is(CheckKind.NEVER) && it.answer() == Answer.VIOLATED)
                .flatMap(it -> Diagnosis.first(it.check().key(), result.findings()));
    }

    private static String describe(Finding finding) {
        return finding.diagnosis() + " from " + finding.from() + ": " + finding.summary();
    }

    /// Leaves out the name of a check if the finding contradicts it.
    private static String describe(Judgement reason) {
        if (reason.is(CheckKind.RECOVERY)) {
            return reason.summary();
        }
        if (reason.concern() == Concern.COMPLETION
                || reason.is(CheckKind.HAS_EXPECTATIONS)
                || reason.is(CheckKind.TESTS_SOMETHING)
                || reason.is(CheckKind.CLIENT_PROGRESS)
                || reason.answer() == Answer.VIOLATED
                        && NAMED_AS_SUCCESS.stream().anyMatch(reason::is)) {
            return reason.finding();
        }
        var name =
                Diagnosis.named(reason.check().key())
                        .map(kind -> reason.check().kind().idWithKey(kind.name()).name())
                        .orElse(reason.name());
        return (reason.is(CheckKind.THRESHOLD) ? "expected " : "") + name + ", " + reason.remark();
    }

    /// The error of a program that failed to start needs the room of the check's name.
    private static String summarize(Judgement reason) {
        return reason.is(CheckKind.STARTUP)
                ? reason.summary()
                : describe(reason.withFinding(reason.summary()));
    }

    /// What went wrong in a run whose checks held; the longest wording comes first.
    private Optional<List<String>> uncheckedHarm() {
        return result.found().stream()
                .filter(found -> found.harm() == Severity.DATA)
                .findFirst()
                .map(Headline::describeHarmToData)
                .or(() -> uncaught(failures).or(() -> unplannedExit(result)).map(List::of));
    }

    private static List<String> describeHarmToData(UnexpectedFinding found) {
        var remedy = found.yamlToForbid().map("; to fail on that, expect "::concat).orElse("");
        if (found.check().filter(it -> it.kind() == CheckKind.EFFECT).isPresent()) {
            var what = "the checks held, but effects differed";
            return List.of(what + " (" + found.name() + ")" + remedy, what + remedy);
        }
        var what = "the checks held, but data was lost or incorrect";
        var when = what + " (%s at %s)".formatted(found.name(), found.from());
        return List.of(when + remedy, what + remedy, when);
    }

    private static Optional<String> uncaught(List<ThreadFailure> failures) {
        int count =
                failures.stream()
                        .filter(ThreadFailure::isUncaught)
                        .mapToInt(ThreadFailure::count)
                        .sum();
        return Optional.of(Quantity.count(count, "uncaught exception")).filter(_ -> count > 0);
    }

    private static Optional<String> unplannedExit(Result result) {
        return result.found().stream()
                .filter(found -> found.name().equals(Occurrence.UNPLANNED_EXIT.label()))
                .findFirst()
                .map(found -> "unplanned exit at " + found.from());
    }
}
