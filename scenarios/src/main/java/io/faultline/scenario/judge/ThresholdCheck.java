package io.faultline.scenario.judge;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.metric.Frame;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Part;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Tag;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Threshold;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks the metrics of a finished run against the bounds in the scenario's `thresholds` section.
public final class ThresholdCheck implements Check {

    /// The error rate that goes with a count of programs' failed calls. It is empty in a run in
    /// which no call ended.
    public static Optional<Part> matchingErrorRateMetric(Part part, Frame frame) {
        return part.metric() == Metrics.REQUESTS_FAILED && frame.ofPrograms()
                ? Optional.of(new Part(ProgramMetrics.ERROR_RATE, part.tags()))
                : Optional.empty();
    }

    @Override
    public List<Judgement> judge(FinishedRun run) {
        var results = new ArrayList<Judgement>();
        var measurements = run.measurements();
        for (var threshold : run.scenario().thresholds().entrySet()) {
            var part = Judge.part(threshold.getKey());
            // That no call failed proves nothing if there were no calls.
            var measurement =
                    matchingErrorRateMetric(part, Judge.frame(run.scenario()))
                            .map(rate -> measurements.get(rate.name()))
                            .filter(Measurement::isEmpty)
                            .orElse(measurements.get(part.name()));
            for (var condition : threshold.getValue()) {
                var bound = Threshold.parse(part, condition.threshold());
                results.add(unlessWritesAreMissing(bound, bound.judge(measurement), run));
            }
        }
        return results;
    }

    /// The delay of a write that has not appeared may be any longer one.
    private static Judgement unlessWritesAreMissing(
            Threshold bound, Judgement result, FinishedRun run) {
        if (bound.part().metric() != ProgramMetrics.VISIBILITY_LATENCY
                || bound.statistic() == Statistic.Plain.COUNT
                || result.answer() != Answer.HELD) {
            return result;
        }
        var client = Optional.ofNullable(bound.part().tags().get(Tag.NODE));
        long missing =
                client.map(Set::of).orElseGet(run::callers).stream()
                        .flatMap(it ->
                                WriteVisibility.of(it, run.clientHistory(), run.endTime().nanos())
                                        .stream())
                        .flatMap(it -> it.writes().stream())
                        .filter(it -> !it.isSeen())
                        .count();
        return missing == 0
                ? result
                : new Judgement(
                        result.check(),
                        result.concern(),
                        Answer.INCONCLUSIVE,
                        "%s, but %s never appeared; expect at-least-once, which waits for late writes and reports lost ones"
                                .formatted(result.finding(), Quantity.count(missing, "write")));
    }

    /// All thresholds of a scenario, in its order.
    public static List<Threshold> thresholdsOf(Scenario scenario) {
        var all = new ArrayList<Threshold>();
        scenario.thresholds()
                .forEach((measured, conditions) -> {
                    var part = Judge.part(measured);
                    conditions.forEach(it -> all.add(Threshold.parse(part, it.threshold())));
                });
        return all;
    }

    /// The share of calls that may fail in a system that has recovered. A bound on their number
    /// allows any share.
    static double allowedErrorRate(Scenario scenario) {
        var allowed = new ArrayList<Double>();
        for (var it : thresholdsOf(scenario)) {
            var metric = it.part().metric();
            boolean isOfTheEnd =
                    !Set.of("warmup", "chaos")
                            .contains(it.part().tags().getOrDefault(Tag.DURING, ""));
            if (isOfTheEnd
                    && (metric == ProgramMetrics.ERROR_RATE || metric == Metrics.REQUESTS_FAILED)) {
                boolean isUpperBound = !it.comparison().holds(Double.MAX_VALUE, it.bound());
                allowed.add(metric == ProgramMetrics.ERROR_RATE && isUpperBound ? it.bound() : 1);
            }
        }
        return allowed.isEmpty() ? 0 : Collections.min(allowed);
    }
}
