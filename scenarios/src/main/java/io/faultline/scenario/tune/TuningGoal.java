package io.faultline.scenario.tune;

import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Most;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Statistic.Percentile;
import io.faultline.report.metric.Tally;
import io.faultline.report.verdict.Threshold;
import io.faultline.report.verdict.Threshold.Comparison;
import io.faultline.scenario.Judge;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.compare.ComparedMetric;

import java.util.Optional;
import java.util.regex.Pattern;

/// A constraint that the settings recommended by `tune` must meet, such as `detection.latency
/// p99<400ms`. The threshold applies to the pooled measurements of all runs of a candidate.
///
/// @param threshold the metric, statistic and bound
/// @param budget present if the bound is a rate, as in `needless.failovers<=1/year`
public record TuningGoal(Threshold threshold, Optional<RateBudget> budget) {

    private static final Pattern SYNTAX =
            Pattern.compile("\\s*([^\\s{}<>=]+(?:\\s*\\{[^{}]*})?)(.*)");

    /// Parses a goal.
    ///
    /// @throws IllegalArgumentException if it is invalid; the message gives the correct form
    public static TuningGoal parse(String text) {
        var parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "a goal must be a metric and a threshold, as in 'detection.latency p99<400ms'; got '%s'"
                            .formatted(text));
        }
        var condition = parts.group(2).split("/", 2);
        var threshold = Threshold.parse(Judge.part(parts.group(1)), condition[0].strip());
        if (condition.length == 1) {
            return new TuningGoal(threshold, Optional.empty());
        }
        if (threshold.part().metric() != Metrics.NEEDLESS_FAILOVERS
                        && threshold.part().metric() != Metrics.ROUNDS_BROKEN
                || !threshold.part().isWhole()
                || !isUpperBound(threshold)) {
            throw new IllegalArgumentException(
                    "only needless.failovers, rounds.broken and downtime take a rate, after < or <=, as in 'needless.failovers<=1/year'; got '%s'"
                            .formatted(text));
        }
        return new TuningGoal(
                threshold, Optional.of(new RateBudget(threshold.bound(), condition[1].strip())));
    }

    private static boolean isUpperBound(Threshold threshold) {
        return threshold.comparison() == Comparison.LESS
                || threshold.comparison() == Comparison.AT_MOST;
    }

    /// Whether it allows a share of the requests to fail.
    boolean boundsErrorRate() {
        return threshold.part().metric() == ProgramMetrics.ERROR_RATE
                && isUpperBound(threshold)
                && threshold.bound() > 0;
    }

    /// The statistic that the goal bounds.
    public ComparedMetric metric() {
        return new ComparedMetric((threshold.part().name() + " " + threshold.statistic()).strip());
    }

    /// An objective that improves as the margin to the bound grows.
    TuningObjective marginObjective() {
        return new TuningObjective(metric(), isLowerBound());
    }

    /// Whether a candidate's pooled runs meet the goal; false if they measured nothing. A rate
    /// meets it with its whole interval, and so do failed requests, if there are any.
    boolean isMetBy(TuningCandidate trial) {
        if (budget.isPresent()) {
            return trial.value(metric()).isPresent()
                    && trial.rate(threshold.part().metric()).high() <= budget.get().perDay();
        }
        var errors = errorsOf(trial).filter(it -> it.hits() > 0);
        return errors.isPresent()
                ? isMetBy(Confidence.ofShare(errors.get().hits(), errors.get().of()).high())
                : isMetByValue(trial);
    }

    private boolean isMetByValue(TuningCandidate trial) {
        var value = trial.value(metric());
        return value.isPresent() && isMetBy(value.getAsDouble());
    }

    /// Whether a candidate is known to miss the goal. A rate misses it with its whole interval.
    boolean isMissedBy(TuningCandidate trial) {
        return budget.isPresent()
                ? trial.rate(threshold.part().metric()).low() > budget.get().perDay()
                : !isMetByValue(trial);
    }

    /// The requests of a candidate, if the goal allows a share of them to fail.
    Optional<Ratio> errorsOf(TuningCandidate trial) {
        return boundsErrorRate()
                        && trial.pooledMeasurement(metric()).orElse(null) instanceof Ratio errors
                        && !errors.isEmpty()
                ? Optional.of(errors)
                : Optional.empty();
    }

    boolean isMetBy(double value) {
        return threshold.comparison().holds(value, threshold.bound());
    }

    /// Whether a candidate's runs so far miss the goal so clearly that further runs are
    /// statistically unlikely to meet it.
    ///
    /// @param all the total number of planned runs
    boolean isUnlikelyToBeMet(TuningCandidate trial, int all) {
        if (budget.isPresent()) {
            return trial.forecast(threshold.part().metric()).rate().high() > budget.get().perDay();
        }
        if (!isLowerBound()
                && trial.pooledMeasurement(metric()).orElse(null) instanceof Tally sum) {
            return sum.count() > threshold.bound() * all; // A count can only grow.
        }
        return !isMetByValue(trial)
                && switch (threshold.statistic()) {
                    case Percentile(double percent) -> isUnlikelyToBeMet(trial, percent / 100);
                    case Statistic.Plain.MAX -> isUnlikelyToBeMet(trial, 1.0);
                    case Statistic.Plain.MIN -> isUnlikelyToBeMet(trial, 0.0);
                    default -> isMeanUnlikelyToBeMet(trial);
                };
    }

    /// @param share the bounded quantile, from 0 to 1
    private boolean isUnlikelyToBeMet(TuningCandidate trial, double share) {
        var all = trial.pooledMeasurement(metric());
        if (!(all.orElse(null) instanceof Samples samples) || samples.isEmpty()) {
            return false;
        }
        long beyond =
                samples.counts().entrySet().stream()
                        .filter(sample ->
                                !threshold.comparison().holds(sample.getKey(), threshold.bound()))
                        .mapToLong(sample -> sample.getValue())
                        .sum();
        double allowed =
                switch (threshold.comparison()) {
                    case LESS, AT_MOST -> 1 - share;
                    case MORE, AT_LEAST -> share;
                    case EQUAL -> 1;
                };
        return beyond > 0 && Confidence.ofShare(beyond, samples.count()).low() > allowed;
    }

    private boolean isMeanUnlikelyToBeMet(TuningCandidate trial) {
        double bound = threshold.bound();
        if (trial.pooledMeasurement(metric()).orElse(null) instanceof Most) {
            return true; // Further runs cannot lower a maximum.
        }
        var values = trial.valuesPerRun(metric());
        return values.length > 1
                && Confidence.ofMean(values)
                        .map(mean -> bound < mean.low() || bound > mean.high())
                        .orElse(true);
    }

    /// Whether the threshold is a lower bound.
    private boolean isLowerBound() {
        return threshold.comparison() == Comparison.MORE
                || threshold.comparison() == Comparison.AT_LEAST;
    }

    @Override
    public String toString() {
        return threshold + budget.map(it -> "/" + it.period()).orElse("");
    }
}
