package io.faultline.scenario.judge;

import io.faultline.report.Found;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.invariant.Invariant;
import io.faultline.scenario.Judge;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What went wrong in a run although no expectation covers it. It does not change the verdict.
public record UnexpectedFindings(FinishedRun run) {

    /// The findings to report beside the verdict, the worst first.
    public List<Found> reported() {
        var found = new ArrayList<>(unnamed());
        run.progress().flatMap(ProgressJudge::found).ifPresent(found::add);
        return run.expect().never().contains(Judge.ANYTHING)
                ? found.stream().filter(it -> it.check().isEmpty()).toList()
                : List.copyOf(found);
    }

    /// The diagnoses, broken guarantees and uncaught exceptions that the scenario does not name.
    List<Found> unnamed() {
        var mandates = run.mandates();
        var breaches = new ArrayList<Found>();
        for (var promise : Invariant.promises()) {
            if (promise.isImplied()
                    && !InvariantCheck.isRequired(promise, run.expect())
                    && !isNamed(promise)
                    && !mandates.hold(promise)) {
                breaches.add(
                        Found.of(
                                promise.key(),
                                promise.harm().orElseThrow(),
                                promise.judge(mandates),
                                mandates.trace()));
            }
        }
        new ProgramJudge(run.scenario(), mandates.trace()).uncaught().ifPresent(breaches::add);
        return Found.of(run.findings(), this::isNamed, breaches, run.end());
    }

    private boolean isNamed(Invariant promise) {
        return run.expect().breaks().contains(promise.key())
                || run.expect().tolerates().contains(promise.key());
    }

    private boolean isNamed(Finding finding) {
        var expect = run.expect();
        return Stream.of(expect.never(), expect.sometimes(), expect.tolerates())
                .flatMap(List::stream)
                .anyMatch(finding::is);
    }
}
