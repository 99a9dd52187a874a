package io.faultline.scenario.definition;

import io.faultline.report.metric.EntityMetrics;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The metrics that even a brief run of entities measures: those of clients, detection and
/// recovery, the entities' own, and those that a threshold names.
public record NeededMetrics(Scenario scenario) {

    private static final Set<String> ALWAYS =
            Stream.<Metric>concat(
                            ProgramMetrics.callMetrics().stream(),
                            Stream.concat(
                                    EntityMetrics.OF_BELIEFS.stream(),
                                    EntityMetrics.OF_STATEMENTS.stream()))
                    .map(Metric::key)
                    .collect(Collectors.toUnmodifiableSet());

    /// Whether a threshold names another metric, which may count messages, timers or losses.
    public boolean mayReadTraffic() {
        for (var measured : scenario.thresholds().keySet()) {
            if (!ALWAYS.contains(Judge.part(measured).metric().key())) {
                return true;
            }
        }
        return false;
    }

    /// Whether every run of the scenario has a measurement, unless it has nothing to measure.
    ///
    /// @param name that of a metric, or of a part such as `client.latency{operation:read}`
    public boolean include(String name) {
        int tags = name.indexOf('{');
        return scenario.entities().isEmpty()
                || ALWAYS.contains(tags < 0 ? name : name.substring(0, tags))
                || scenario.thresholds().keySet().stream()
                        .anyMatch(it -> Judge.part(it).name().equals(name));
    }
}
