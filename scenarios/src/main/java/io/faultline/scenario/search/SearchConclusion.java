package io.faultline.scenario.search;

import io.faultline.report.Conclusion;
import io.faultline.report.Conclusion.Status;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.RunRecord;

/// Decides the status and the exit code of a search.
record SearchConclusion(SearchReport report) {

    Conclusion decide() {
        if (report.ending() == Campaign.Ending.INTERRUPTED) {
            return Conclusion.INTERRUPTED;
        }
        var ofRuns = ofRuns();
        return report.outsideEvents().overrule(ofRuns.exitCode()).orElse(ofRuns);
    }

    /// What the runs have shown so far. A violation without faults counts even if no seed shows it.
    Conclusion ofRuns() {
        var summary = report.summary();
        int code = report.allowsVacuous() ? summary.exitCodeAllowingVacuous() : summary.exitCode();
        for (var failure : report.uncounted()) {
            code = RunRecord.worse(code, failure.exitCode());
        }
        if (report.hasFailures()) {
            return new Conclusion(
                    Status.FAILURES,
                    report.isViolatedWithoutFaults() ? RunRecord.worse(code, 1) : code);
        }
        var inconclusive = new Conclusion(Status.INCONCLUSIVE, Verdict.INCONCLUSIVE);
        if (code != Verdict.ALL_HELD) {
            return inconclusive;
        }
        boolean hasCleanRun = summary.runCount(Verdict.ALL_HELD) > 0;
        if (!hasCleanRun && hasOnlyIneffectiveFaults()) {
            return inconclusive.because(
                    "no fault took effect in any run, so the search tested nothing, even with"
                            + " --allow-vacuous");
        }
        if (!hasCleanRun && hasNothingToCheck()) {
            return inconclusive.because(
                    "there are no faults or expectations, so the search tested nothing, even with"
                            + " --allow-vacuous");
        }
        if (report.hasFindingsAboutData()) {
            return new Conclusion(Status.FINDINGS, code);
        }
        boolean isAllTested = hasCleanRun && summary.assertions().unsatisfied().isEmpty();
        return new Conclusion(isAllTested ? Status.CLEAN : Status.VACUOUS, code);
    }

    private boolean hasOnlyIneffectiveFaults() {
        var scenario = report.plan().scenario();
        return (!scenario.faults().isEmpty() || scenario.swarm().isPresent())
                && report.summary().coverage().runs().isEmpty();
    }

    private boolean hasNothingToCheck() {
        var check = CheckKind.TESTS_SOMETHING.idWithoutKey().name();
        return report.summary().groups().values().stream()
                .allMatch(group -> group.findings().containsKey(check));
    }
}
