package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.report.diagnosis.Awaiting;
import io.faultline.report.diagnosis.GoodputCollapse;
import io.faultline.report.program.LastingOutage;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Interval;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.definition.Symptom;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Puts the outcome of a [RecoveryCheck] into words. What is pending makes a run inconclusive
/// instead of violated if the run did not test the deadline.
public record RecoveryResult(RecoveryCheck recovery) {

    /// Empty if nothing is pending, and there is no client to speak of.
    ///
    /// @param isDecided whether another check is violated, so that the run has not waited
    Optional<Judgement> judge(boolean isDecided) {
        var run = recovery.run;
        if (run.startupFailure().isPresent()
                || (recovery.pending.isEmpty()
                        ? !run.expectations().checksProgress()
                        : !run.isComplete())) {
            return Optional.empty();
        }
        var result =
                recovery.pending.isEmpty()
                        ? new ServedCalls(recovery).judge()
                        : Optional.of(judgeFirst());
        boolean isOpen = result.filter(it -> it.answer() == Answer.INCONCLUSIVE).isPresent();
        if (isOpen
                && (isDecided
                        || !run.isComplete()
                        || run.expectations().toleratesBrokenEnd()
                        || run.system().expectsFailure(run))) {
            return Optional.empty();
        }
        return result;
    }

    private Judgement judgeFirst() {
        var first = recovery.firstOverdue().orElse(recovery.pending.getFirst());
        var kind =
                first.symptom() == Symptom.FAILED_CALLS
                        ? CheckKind.CLIENT_PROGRESS
                        : CheckKind.RECOVERY;
        return judge(kind.idWithoutKey(), first);
    }

    Judgement judge(CheckId check, Pending it) {
        var doubt = new ExcessiveFaults(recovery.run, recovery.lasting).reason().orElse(null);
        if (doubt == null && !recovery.isOverdue(it)) {
            doubt =
                    "the run or its load ended before the deadline at %s; let it last longer"
                            .formatted(new SimTime(recovery.deadline.dueAt()));
        }
        var age = Quantity.time(it.period().to() - recovery.deadline.calmSince());
        var when =
                it.awaiting() == Awaiting.NOTHING
                        ? ""
                        : ", %s after %s".formatted(age, recovery.disruptions.nameOfLast());
        var quote =
                it.symptom() == Symptom.FAILED_CALLS && it.witness().isPresent()
                        ? " ('%s')"
                                .formatted(
                                        ProgressCheck.quote(recovery.run, it.witness().getAsInt()))
                        : "";
        var finding =
                it.description()
                        + quote
                        + (doubt == null ? when + "; " + remedyFor(it) : ", but " + doubt);
        var answer = doubt == null ? Answer.VIOLATED : Answer.INCONCLUSIVE;
        return new Judgement(
                        check,
                        Concern.LIVENESS,
                        answer,
                        Quantity.inMilliseconds(finding),
                        it.witness())
                .withSummary(Quantity.inMilliseconds(it.description()))
                .about(it.host().isEmpty() ? List.of() : List.of(it.host()));
    }

    private String remedyFor(Pending it) {
        var excuse =
                recovery.pending.stream()
                        .map(Pending::symptom)
                        .distinct()
                        .filter(other -> other != Symptom.CHANGED_WORK)
                        .map(this::excuseFor)
                        .collect(Collectors.joining(", ", "expect recovered: { except: [", "] }"));
        return switch (it.symptom()) {
            case CHANGED_WORK -> "see expect.recovered.work";
            case LATE_WRITES -> "if that is correct, raise expect.recovered.inTime";
            case FAILED_CALLS ->
                    "if some calls may fail, set a threshold on error.rate, or " + excuse;
            default -> "if that is correct, " + excuse;
        };
    }

    /// The narrowest that covers all that is pending with a symptom.
    private String excuseFor(Symptom symptom) {
        var all = recovery.pending.stream().filter(it -> it.symptom() == symptom).toList();
        var host = shared(all, Pending::host);
        return "{ symptom: %s%s%s }"
                .formatted(
                        Kind.name(symptom),
                        setting(
                                "host",
                                host.isEmpty()
                                        ? shared(all, it -> recovery.run.groupOf(it.host()))
                                        : host),
                        setting("method", shared(all, Pending::method)));
    }

    /// Empty if they differ.
    private static String shared(List<Pending> all, Function<Pending, String> part) {
        return all.stream().map(part).distinct().count() == 1 ? part.apply(all.getFirst()) : "";
    }

    private static String setting(String key, String value) {
        return value.isEmpty() ? "" : ", %s: %s".formatted(key, value);
    }

    /// The clients whose calls still fail at the deadline, or whose goodput stays low to the end.
    public List<LastingOutage> lastingOutages() {
        var outages = new ArrayList<LastingOutage>();
        for (var it :
                recovery.run.expectations().toleratesBrokenEnd()
                        ? List.<Pending>of()
                        : recovery.pending) {
            if (it.symptom() == Symptom.FAILED_CALLS
                    && recovery.isOverdue(it)
                    && recovery.run.callers().contains(it.host())) {
                outages.add(
                        new LastingOutage(
                                it.host(),
                                new Interval(recovery.deadline.calmSince(), it.period().to())));
            }
        }
        for (var finding : recovery.run.diagnosisFindings()) {
            if (outages.isEmpty()
                    && finding.isCertain()
                    && finding.certificate() instanceof GoodputCollapse.Collapse) {
                var span = new Interval(finding.from().nanos(), finding.to().nanos());
                recovery.run.callers().forEach(it -> outages.add(new LastingOutage(it, span)));
            }
        }
        return outages;
    }
}
