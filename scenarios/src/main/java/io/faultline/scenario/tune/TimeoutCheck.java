package io.faultline.scenario.tune;

import io.faultline.report.metric.Ratio;
import io.faultline.scenario.compare.ComparedMetric;

/// Holds a [TimeoutAnswer] against whole runs of the value that it advises.
final class TimeoutCheck {

    /// The runs overrule the forecast if their count has a p-value below this.
    private static final double SIGNIFICANCE = 0.001;

    private TimeoutCheck() {}

    static TuningCandidate candidateOf(TimeoutAnswer answer, Tuner tuner) {
        return answer.subject().equals(answer.current())
                ? tuner.current()
                : tuner.candidates().getLast();
    }

    static TimeoutAnswer apply(TimeoutAnswer answer, Tuner tuner) {
        var trial = answer.advised().orElse(null);
        if (trial == null) {
            return answer;
        }
        var runs = tuner.allRuns(candidateOf(answer, tuner));
        var counted = answer.goal().figure(count(answer.goal(), runs), trial.forecast());
        if (counted.low()
                > Math.max(
                        trial.figure().high(),
                        Double.isFinite(answer.goal().allowed()) ? answer.goal().allowed() : 0)) {
            return answer.withdrawn(
                    counted,
                    "whole runs with %s fail more often than the forecast explains"
                            .formatted(trial.text()));
        }
        if (failing(runs) > failing(tuner.allRuns(tuner.current()))) {
            return answer.withdrawn(
                    trial.figure(),
                    "with %s, runs violate %s"
                            .formatted(
                                    trial.text(), String.join(", ", runs.violations().keySet())));
        }
        return answer;
    }

    private static double failing(TuningCandidate runs) {
        return runs.value(ComparedMetric.FAILURE_RATE).orElse(0);
    }

    private static Estimate count(TimeoutGoal goal, TuningCandidate runs) {
        if (!(goal instanceof TimeoutGoal.Share)) {
            return runs.rate(goal.metric());
        }
        return runs.pooledMeasurement(new ComparedMetric(goal.metric().key())).orElse(null)
                                instanceof Ratio errors
                        && !errors.isEmpty()
                ? Estimate.ofCount(errors.hits(), SIGNIFICANCE).times(1.0 / errors.of())
                : Estimate.ZERO;
    }
}
