package io.faultline.scenario.judge;

import io.faultline.report.verdict.Judgement;

import java.util.List;

/// One aspect of a run's verdict. Checks are independent of each other; [Validity] then decides
/// which of their results stand.
@FunctionalInterface
interface Check {

    /// The results; empty if the check does not apply to the run.
    List<Judgement> judge(FinishedRun run);
}
