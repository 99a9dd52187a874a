package io.faultline.scenario.campaign;

import io.faultline.kernel.Outcome;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.Run;
import io.faultline.scenario.execution.DeterminismCheck;

import java.util.Optional;

/// What is kept of a [brief][Run#briefly] run that has come to its end.
///
/// @param clean its record; empty if it needs a report, and so a full run
record BriefRun(Optional<RunRecord> clean, Answer answer, DeterminismCheck.Side events) {

    /// Empty if an error, or a limit of time or memory, has ended the run.
    static Optional<BriefRun> of(Task task, Run.Decided decided) {
        var output = decided.run().output();
        if (output.failure().isPresent()
                || output.memory().isPresent()
                || output.outcome().ending() == Outcome.Ending.INTERRUPTED) {
            return Optional.empty();
        }
        return Optional.of(
                new BriefRun(
                        RunRecord.ifClean(task, decided),
                        decided.verdict().answer(),
                        new DeterminismCheck.Side(
                                output.fingerprint(),
                                output.eventHash(),
                                output.outcome().events(),
                                Optional.empty())));
    }

    /// The record of the full run of the same seed, unless that had other events than this
    /// violation. An inconclusive run may have gone on for longer, for lack of its messages.
    RunRecord comparedWithFull(RunRecord full) {
        if (answer != Answer.VIOLATED || full.isProvisional() || full.isFault()) {
            return full;
        }
        // The fingerprint of an uncaught exception covers its stack trace, which this run may lack.
        return full.comparedWith(
                full.repeatedAs(
                        new DeterminismCheck.Side(
                                full.fingerprint(),
                                events.eventHash(),
                                events.events(),
                                Optional.empty())));
    }
}
