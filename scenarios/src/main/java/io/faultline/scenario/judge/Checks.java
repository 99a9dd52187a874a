package io.faultline.scenario.judge;

import io.faultline.report.diagnosis.Finding;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Verdict;

import java.util.ArrayList;
import java.util.List;

/// Applies all checks to a run.
public final class Checks {

    /// In the order in which their results are reported.
    private static final List<Check> ALL =
            List.of(
                    run -> run.falseStart().map(FalseStart::judgement).stream().toList(),
                    new ObservationCheck(),
                    new OccurrenceCheck(),
                    new GoalCheck(),
                    new ThresholdCheck(),
                    new InvariantCheck(),
                    FinishedRun::assertions,
                    ProgramJudge::judge,
                    run ->
                            run.progress().flatMap(it -> it.judge(run.isComplete())).stream()
                                    .toList(),
                    run ->
                            new BadEnd(run.scenario(), run.measurements())
                                    .judge(Finding.grave(run.findings(), run.end())),
                    new CoverageCheck(),
                    run -> SubstituteChecks.of(run.trace()));

    private Checks() {}

    public static Verdict verdict(FinishedRun run) {
        var results = new ArrayList<Judgement>();
        ALL.forEach(check -> results.addAll(check.judge(run)));
        run.scenario().programs().ifPresent(it -> new LaunchNotes(it, run.trace()).addTo(results));
        return new Verdict(new Validity(run).apply(results));
    }
}
