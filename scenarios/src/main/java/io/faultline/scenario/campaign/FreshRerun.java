package io.faultline.scenario.campaign;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Selects the failing runs of a search that must be confirmed in a fresh JVM, as the printed
/// replay command would run them: each that could become the lowest seed of its failure signature.
/// For entities, the first clean seed is confirmed too.
///
/// A failure that reproduces keeps its record unchanged, so the results do not depend on which
/// additional failures were rerun because of the order in which runs finished.
final class FreshRerun {

    private final Map<Signature, Long> lowestReproducedSeeds =
            new HashMap<>(); // looked up, never iterated

    synchronized boolean isNeeded(RunRecord record) {
        return record.isFailure()
                && !record.isProvisional()
                && record.exitCode() != RunRecord.NOT_REPEATABLE
                && record.byFailure().stream().anyMatch(this::isLowest);
    }

    /// Whether a clean run could become the lowest such seed to be confirmed.
    synchronized boolean isFirstClean(RunRecord record) {
        return record.signature().isClean() && isLowest(record);
    }

    private boolean isLowest(RunRecord record) {
        return record.seed()
                <= lowestReproducedSeeds.getOrDefault(record.signature(), Long.MAX_VALUE);
    }

    /// Returns the failure's record, marked as not reproducible if the rerun diverged.
    synchronized RunRecord markIfDiverged(RunRecord failure, RunRecord rerun) {
        var compared = failure.comparedWith(rerun, "the rerun in a fresh JVM");
        if (compared.exitCode() != RunRecord.NOT_REPEATABLE) {
            Stream.concat(Stream.of(failure), failure.byFailure().stream())
                    .forEach(it ->
                            lowestReproducedSeeds.merge(it.signature(), it.seed(), Math::min));
        }
        return compared;
    }
}
