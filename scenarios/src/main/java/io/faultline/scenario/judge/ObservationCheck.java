package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Finding;

import java.util.List;

/// Checks that a run's trace contains the events that the scenario lists under `expect.observed`,
/// and the event sequences under `expect.order`.
final class ObservationCheck implements Check {

    @Override
    public List<Judgement> judge(FinishedRun run) {
        return run.expect().judge(run.trace(), run.scenario().phases()).stream()
                .map(it -> judgement(it, concern(it, run), run.trace()))
                .toList();
    }

    /// A program that fails to do something within a period, such as after a fault, violates
    /// liveness.
    private static Concern concern(Finding finding, FinishedRun run) {
        boolean isMissed =
                !finding.held()
                        && run.scenario().system().isBlackBox()
                        && run.expect().observed().stream()
                                .filter(it -> it.between().isPresent() && it.count().isEmpty())
                                .anyMatch(it ->
                                        it.name(run.scenario().phases())
                                                .equals(finding.expected()));
        return isMissed ? Concern.LIVENESS : Concern.SAFETY;
    }

    private static Judgement judgement(Finding finding, Concern concern, Trace trace) {
        return new Judgement(
                        CheckKind.OBSERVATION.of(finding.expected()),
                        concern,
                        finding.held() ? Answer.HELD : Answer.VIOLATED,
                        finding.text(),
                        finding.witness())
                .about(finding.witness().stream().mapToObj(it -> trace.get(it).actor()).toList());
    }
}
