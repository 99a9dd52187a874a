package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Finding;

import java.util.List;

/// Checks `expect.observed` and `expect.order`.
final class ObservationCheck implements Check {

    @Override
    public List<Judgement> judge(FinishedRun run) {
        return run.expect().judge(run.trace(), run.scenario().phases()).stream()
                .map(it -> judgement(it, run.trace()))
                .toList();
    }

    private static Judgement judgement(Finding finding, Trace trace) {
        return new Judgement(
                        CheckKind.OBSERVATION.of(finding.expected()),
                        Concern.SAFETY,
                        finding.held() ? Answer.HELD : Answer.VIOLATED,
                        finding.text(),
                        finding.witness())
                .about(finding.witness().stream().mapToObj(it -> trace.get(it).actor()).toList());
    }
}
