package io.faultline.report.invariant.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The result of one consistency check of a run's client history: the anomalies found, or whether
/// their absence is conclusive.
///
/// @param anomalies in trace order
/// @param isConclusive whether the absence of anomalies proves the property
/// @param summaryIfNoAnomalies the sentence to report if there are no anomalies
public record HistoryCheckResult(
        List<Anomaly> anomalies, boolean isConclusive, String summaryIfNoAnomalies) {

    public HistoryCheckResult {
        anomalies = anomalies.stream().sorted(Comparator.comparingInt(Anomaly::entry)).toList();
    }

    /// @param gap why the check proves nothing, if that is so
    /// @param held the sentence to report otherwise
    static HistoryCheckResult of(List<Anomaly> anomalies, Optional<String> gap, String held) {
        return new HistoryCheckResult(anomalies, gap.isEmpty(), gap.orElse(held));
    }
}
