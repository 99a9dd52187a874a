package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.UncaughtException;
import io.faultline.report.UnexpectedFinding;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Occurrence;
import io.faultline.report.verdict.Severity;
import io.faultline.scenario.Programs;
import io.faultline.scenario.Scenario;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks what every run of programs must satisfy, whatever its scenario expects: each program
/// starts, no assertion fails, and no thread is deadlocked or stuck.
public record ProgramCheck(Scenario scenario, Trace trace) {

    /// The results of the checks that do not hold.
    static List<Judgement> judge(FinishedRun run) {
        return run.scenario().system().hasHosts() || run.trace().has(ProgramObserved.class)
                ? new ProgramCheck(run.scenario(), run.trace()).failedChecks(run.isComplete())
                : List.of();
    }

    private List<Judgement> failedChecks(boolean isComplete) {
        var judgements = new ArrayList<Judgement>();
        Stream.of(
                        Occurrence.ASSERTION_FAILED,
                        scenario.entities().isPresent()
                                ? Occurrence.UNCAUGHT_EXCEPTION
                                : Occurrence.THREAD_DEADLOCK)
                .filter(occurrence -> !scenario.expect().names(occurrence.label()))
                .map(occurrence -> occurrence.never(trace))
                .filter(judgement -> judgement.answer() == Answer.VIOLATED)
                .forEach(judgements::add);
        StuckThread.in(trace)
                .filter(stuck -> !hasDeadlock(stuck.entry().actor()))
                .map(StuckThread::judgement)
                .ifPresent(judgements::add);

        if (isComplete && scenario.system() instanceof Programs programs) {
            judgements.addAll(checkProgramsStarted(programs));
        }
        return judgements;
    }

    /// The uncaught exceptions, unless the scenario forbids, expects or tolerates them.
    public Optional<UnexpectedFinding> uncaughtExceptions() {
        var occurrence = Occurrence.UNCAUGHT_EXCEPTION;
        if (!trace.has(UncaughtException.class)
                || scenario.entities().isPresent()
                || scenario.expect().names(occurrence.label())) {
            return Optional.empty();
        }
        var judgement = occurrence.never(trace);
        var first = trace.get(judgement.witness().orElseThrow());
        long count = trace.all(UncaughtException.class).count();
        return Optional.of(
                new UnexpectedFinding(
                        occurrence.label(),
                        Severity.RISK,
                        first.time(),
                        first.time(),
                        judgement.finding()
                                + (count == 1
                                        ? ""
                                        : " (the first of "
                                                + Quantity.count(count, "exception")
                                                + ")"),
                        Optional.of(judgement.check()),
                        "tolerates: [" + occurrence.label() + "]",
                        first.index()));
    }

    private boolean hasDeadlock(String program) {
        for (var entry : trace.only(ThreadDeadlock.class)) {
            if (entry.actor().equals(program)) {
                return true;
            }
        }
        return false;
    }

    private List<Judgement> checkProgramsStarted(Programs programs) {
        var started = new HashSet<String>();
        for (var entry : trace.only(ProgramStarted.class)) {
            if (entry.time().isBefore(scenario.phases().end())) {
                started.add(entry.actor());
            }
        }
        return programs.hosts().stream()
                .filter(name -> !started.contains(name))
                .map(name ->
                        new Judgement(
                                CheckKind.HOST_STARTS.idWithKey(name),
                                Concern.COVERAGE,
                                Answer.INCONCLUSIVE,
                                programs.lateStartReason(name, scenario.phases())
                                        .or(() ->
                                                Optional.of(
                                                                programs.resolvedSettings(name)
                                                                        .dependencyNames())
                                                        .filter(it -> !it.isEmpty())
                                                        .map(it ->
                                                                "it still waited for "
                                                                        + String.join(", ", it)
                                                                        + " (depends_on) at the end"
                                                                        + " of the run"))
                                        .orElse("its host was down until the end of the run")))
                .toList();
    }
}
