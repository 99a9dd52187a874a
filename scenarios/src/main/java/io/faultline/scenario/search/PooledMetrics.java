package io.faultline.scenario.search;

import io.faultline.report.impact.ImpactDistribution;
import io.faultline.report.metric.Measurement;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// What the counted runs of a search measured.
///
/// @param totals the metrics pooled over the runs, by name
/// @param spreads the distribution of each metric across runs, by name
/// @param impact the impact of the faults, in the runs that recorded it
/// @param partial for each metric that covers only some of the runs, how many
/// @param unmeasuredRuns the number of runs that no metric covers, because their measurements were
///   not stored and they have not been repeated
public record PooledMetrics(
        SequencedMap<String, Measurement> totals,
        SequencedMap<String, MetricDistribution> spreads,
        ImpactDistribution impact,
        SequencedMap<String, Long> partial,
        long unmeasuredRuns) {

    public PooledMetrics {
        totals = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(totals));
        spreads = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(spreads));
        partial = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(partial));
    }
}
