package io.faultline.scenario.check;

import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.ProgramMetrics;

import java.util.Optional;
import java.util.stream.Collectors;

/// Checks that a metric applies to the kind of system in a scenario: real programs or the built-in
/// model. A metric of the wrong kind would measure nothing, which a threshold would read as zero.
public final class MetricScope {

    private MetricScope() {}

    /// Returns an error message if the metric does not apply to the system.
    ///
    /// @param ofPrograms whether the system consists of programs, and has no shards
    public static Optional<String> mismatchMessage(Metric metric, boolean ofPrograms) {
        if (!ofPrograms && metric instanceof ProgramMetrics) {
            return Optional.of(
                    "'%s' is measured only in scenarios with programs and without shards; see 'faultline help metrics'"
                            .formatted(metric.key()));
        }
        var available = ProgramMetrics.availableMetrics();
        if (ofPrograms
                && metric instanceof Metrics
                && !available.contains(metric)
                && !ShardlessChecks.isGenericMetric(metric.key())) {
            return Optional.of(
                    "'%s' is not measured for programs; use one of %s"
                            .formatted(
                                    metric.key(),
                                    available.stream()
                                            .map(Metric::key)
                                            .collect(Collectors.joining(", "))));
        }
        return Optional.empty();
    }
}
