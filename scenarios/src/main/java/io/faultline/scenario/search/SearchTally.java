package io.faultline.scenario.search;

import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;

import java.util.HashSet;
import java.util.Set;

/// Counts the runs of a search as they finish, for its progress line. A [Search] receives them in
/// the order of their seeds, so one slow seed hides all later failures from it.
public final class SearchTally {

    private final Set<String> signatures; // never iterated
    private long failures;
    private long inconclusive;

    /// Starts with the runs in the log, when the search has received all that it can of them.
    public SearchTally(Search search, RunLog log) {
        var summary = search.summary();
        failures = summary.failureCount();
        inconclusive = summary.runCount(Verdict.INCONCLUSIVE);
        signatures = new HashSet<>(summary.groups().keySet());
        UncountedFailures.forEachWaiting(search.plan().seeds(), summary, log, this::add);
    }

    public synchronized void add(RunRecord record) {
        if (record.isFailure()) {
            failures++;
        } else if (record.exitCode() == Verdict.INCONCLUSIVE) {
            inconclusive++;
        }
        record.byFailure().forEach(it -> signatures.add(it.signature().text()));
    }

    public synchronized long failureCount() {
        return failures;
    }

    /// The number of distinct signatures among the runs that are not clean.
    public synchronized int signatureCount() {
        return signatures.size();
    }

    /// @param unconfirmed how many runs have failed, and are being reduced or repeated
    public synchronized String describe(int unconfirmed) {
        return Quantity.count(failures, "failure")
                + (unconfirmed == 0 ? "" : " and " + Quantity.count(unconfirmed) + " unconfirmed")
                + (inconclusive == 0 ? "" : ", " + Quantity.count(inconclusive) + " inconclusive")
                + ", "
                + Quantity.count(signatures.size(), "signature");
    }
}
