package io.faultline.scenario.judge;

import io.faultline.model.fault.IncompleteRecovery;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.sequence.StruckCall;
import io.faultline.report.text.Printable;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.Programs;

import java.util.ArrayList;
import java.util.List;

/// Computes the verdict of a finished run: applies every [Check] in a fixed order, adds notes and
/// hints, and lets [InconclusiveRules] mark unsupported results as inconclusive.
public final class RunChecks {

    /// In the order in which their results are reported.
    private static final List<Check> CHECKS =
            List.of(
                    run -> run.startupFailure().map(StartupFailure::judgement).stream().toList(),
                    run ->
                            run.scenario()
                                    .clients()
                                    .map(it ->
                                            new DeclaredClientCheck(
                                                            it,
                                                            run.scenario().system(),
                                                            run.trace(),
                                                            run.timeline(),
                                                            run.clientHistory())
                                                    .judge(run.isComplete()))
                                    .orElse(List.of()),
                    new TestTemplateCheck(),
                    TestCheck::judgeAll,
                    SettledStateCheck::judgeAll,
                    run -> new EffectCheck(run).judge(),
                    new ObservationCheck(),
                    new OccurrenceCheck(),
                    new GoalCheck(),
                    new ThresholdCheck(),
                    new EntityInvariantCheck(),
                    new InvariantCheck(),
                    new GuestCheck(),
                    FinishedRun::assertionResults,
                    ProgramCheck::judge,
                    run ->
                            run.progressCheck().flatMap(it -> it.judge(run.isComplete())).stream()
                                    .toList(),
                    FailoverCheck::judge,
                    RunChecks::judgeSevereFindings,
                    new CoverageCheck(),
                    run -> SubstituteChecks.judgeRefusedRequests(run.trace()));

    private RunChecks() {}

    public static Verdict computeVerdict(FinishedRun run) {
        var results = new ArrayList<Judgement>();
        CHECKS.forEach(check -> results.addAll(check.judge(run)));
        var notes = collectNotes(run);
        LaunchHints.addHints(results, notes, run.scenario().system(), run.trace());
        var missing = new MissingWrites(run);
        var decided =
                new InconclusiveRules(run).apply(results).stream().map(missing::refine).toList();
        missing.settlingTimeHint(decided).ifPresent(notes::add);
        return new Verdict(decided, notes);
    }

    /// Programs have the progress check instead.
    private static List<Judgement> judgeSevereFindings(FinishedRun run) {
        return run.history().programs().isPresent()
                ? List.of()
                : new SevereFindingCheck(run.scenario(), run.measurements())
                        .judge(Finding.grave(run.diagnosisFindings(), run.endTime()));
    }

    private static List<Note> collectNotes(FinishedRun run) {
        var system = run.scenario().system();
        var notes = new ArrayList<>(SubstituteChecks.notes(run.trace(), system));
        if (system instanceof Programs programs) {
            notes.addAll(ServerNotes.of(programs, run.trace()));
        }
        NativeCodeNote.of(run.trace()).ifPresent(notes::add);
        if (system instanceof Programs programs) {
            notes.addAll(new LaunchNotes(programs, run.trace()).notes());
            StruckCall.describeAll(run.trace(), run.timeline())
                    .forEach(it -> notes.add(new Note("calls", it)));
            IncompleteRecovery.in(run.trace())
                    .ifPresent(it ->
                            notes.add(
                                    new Note(
                                            "episodes",
                                            "the system did not recover from episode %s: %s"
                                                    .formatted(
                                                            it.episode(),
                                                            Printable.sanitize(it.describe())))));
            notes.addAll(OrchestrationNotes.of(programs, run));
            notes.addAll(UnreachedAddresses.staleAddressNotes(run));
            notes.addAll(ComposeNotes.of(programs, run));
        }
        new EffectCheck(run).note().ifPresent(notes::add);
        ProgramFindings.in(run).forEach(it -> it.note().ifPresent(notes::add));
        TestCheck.of(run).forEach(it -> it.note().ifPresent(notes::add));
        TestTemplateCheck.note(run).ifPresent(notes::add);
        UnreadCalls.in(run).forEach(it -> notes.add(it.note()));
        var servers = run.clientHistory().ignoredServers();
        if (!servers.isEmpty()) {
            notes.add(
                    new Note(
                            "client history",
                            "ignores the call lines of servers: " + String.join(", ", servers)));
        }
        return notes;
    }
}
