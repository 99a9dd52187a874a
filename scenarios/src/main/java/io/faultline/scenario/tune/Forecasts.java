package io.faultline.scenario.tune;

import io.faultline.model.RecordCopier;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Metrics;
import io.faultline.scenario.Scenario;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The forecasts of one tuning. That of failovers takes many runs, and is needed more than once.
public final class Forecasts {

    private final Map<Scenario, Forecast> failovers = new ConcurrentHashMap<>(); // never iterated

    /// The first call for a scenario may simulate it, and so must not hold a monitor: a
    /// continuation that yields takes its thread's monitors with it.
    ///
    /// @param metric needless failovers, broken rounds or the error rate
    Forecast of(Scenario scenario, Metric metric) {
        if (metric == Metrics.ROUNDS_BROKEN) {
            return ClosedForms.ofRounds(scenario);
        }
        if (metric != Metrics.NEEDLESS_FAILOVERS) {
            return ClosedForms.ofRequests(scenario);
        }
        var key = RecordCopier.in(scenario, "params", Map.of(), "thresholds", Map.of());
        if (!failovers.containsKey(key)) {
            failovers.put(key, FailoverForecast.of(key));
        }
        return failovers.get(key);
    }
}
