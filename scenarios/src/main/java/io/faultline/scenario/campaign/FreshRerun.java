package io.faultline.scenario.campaign;

import java.util.HashMap;
import java.util.Map;

/// Decides which failures of a search are rerun in a fresh JVM, as the command that the search
/// prints would run them: each that could become the first of its signature.
///
/// A failure that reproduces leaves its record as it is, so the results do not depend on which
/// further ones were rerun because of the order in which they finished.
final class FreshRerun {

    private final Map<Signature, Long> reproduced = new HashMap<>(); // looked up, never iterated

    synchronized boolean isNeeded(RunRecord record) {
        return record.isFailure()
                && !record.isProvisional()
                && record.exitCode() != RunRecord.NOT_REPEATABLE
                && record.seed() <= reproduced.getOrDefault(record.signature(), Long.MAX_VALUE);
    }

    /// The record of a failure, or one that says that its rerun diverged.
    synchronized RunRecord compare(RunRecord failure, RunRecord rerun) {
        var compared = failure.comparedWith(rerun, "the rerun in a fresh JVM");
        if (compared.exitCode() != RunRecord.NOT_REPEATABLE) {
            reproduced.merge(failure.signature(), failure.seed(), Math::min);
        }
        return compared;
    }
}
