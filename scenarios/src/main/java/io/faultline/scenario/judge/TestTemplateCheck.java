package io.faultline.scenario.judge;

import io.faultline.kernel.Annotation;
import io.faultline.model.observation.ProgramObserved.AntithesisOutput;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.runtime.TestTemplates;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Assertion;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;

import java.util.List;
import java.util.stream.Stream;

/// Makes a run inconclusive if a harness for Antithesis has completed its set-up, and so waits for
/// test commands that Faultline does not schedule.
final class TestTemplateCheck implements Check {

    @Override
    public List<Judgement> judge(FinishedRun run) {
        return Annotation.in(run.trace(), TestTemplates.class).stream()
                .limit(1)
                .filter(_ -> isSetupComplete(run))
                .map(it ->
                        new Judgement(
                                        CheckKind.TEST_TEMPLATES.idWithoutKey(),
                                        Concern.COVERAGE,
                                        Answer.INCONCLUSIVE,
                                        "%s has Antithesis test commands, such as %s, which Faultline does not schedule; run them as clients, and pass --allow-vacuous"
                                                .formatted(
                                                        it.entry().actor(),
                                                        it.value().commands().getFirst()))
                                .about(List.of(it.entry().actor()))
                                .withSummary(
                                        "Faultline does not schedule "
                                                + it.value().commands().getFirst()))
                .toList();
    }

    private static boolean isSetupComplete(FinishedRun run) {
        return Stream.concat(
                        run.trace().all(AntithesisOutput.class).map(AntithesisOutput::line),
                        run.trace().all(Printed.class).map(Printed::line))
                .flatMap(it -> Assertion.in(it).stream())
                .anyMatch(it -> it.assertion().equals(Assertion.SETUP_COMPLETE));
    }
}
