package io.faultline.scenario.search;

import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Signature;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;

/// Finds the failures that a search has seen, but was cut short before it could count: those that
/// were being reduced or confirmed, and those that waited for the run of an earlier seed.
final class UncountedFailures {
    private UncountedFailures() {}

    /// The first of each signature, the most severe first.
    ///
    /// @param unconfirmed the failures of the tasks that were interrupted
    static List<RunRecord> of(SearchReport report, RunLog log, List<RunRecord> unconfirmed) {
        if (report.ending() != Campaign.Ending.INTERRUPTED
                && report.ending() != Campaign.Ending.BUDGET) {
            return List.of(); // Its result must not depend on which later runs happened to finish.
        }
        var failures = new ArrayList<>(unconfirmed);
        failures.removeIf(it -> log.has(0, it.seed())); // It was only repeated to be measured.
        forEachWaiting(
                report.plan().seeds(),
                report.summary(),
                log,
                it -> {
                    if (it.isFailure()) {
                        failures.add(it);
                    }
                });
        var signatures = new HashSet<Signature>(); // looked up, never iterated
        return failures.stream()
                .flatMap(it -> it.byFailure().stream())
                .sorted(
                        Comparator.comparingInt((RunRecord it) -> RunRecord.gravity(it.exitCode()))
                                .thenComparingLong(RunRecord::seed))
                .filter(it -> signatures.add(it.signature()))
                .toList();
    }

    /// Reads the logged runs that wait for the run of an earlier seed.
    static void forEachWaiting(
            Seeds planned, SearchSummary summary, RunLog log, Consumer<RunRecord> reader) {
        long counted = summary.runCount();
        long waiting = log.size(planned) - counted;
        var seeds = planned.iterator();
        for (long position = 0; waiting > 0 && seeds.hasNext(); position++) {
            long seed = seeds.next();
            if (position >= counted && log.has(0, seed)) {
                waiting--;
                log.find(0, seed).ifPresent(reader);
            }
        }
    }
}
