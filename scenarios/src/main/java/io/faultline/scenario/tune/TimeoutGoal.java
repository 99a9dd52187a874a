package io.faultline.scenario.tune;

import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.scenario.format.Durations;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Optional;

/// What one timeout is chosen for, if a [Forecast] can tell. Rates are per day.
public sealed interface TimeoutGoal {

    /// What a timeout that is too short causes.
    Metric metric();

    /// The most that the goal allows.
    double allowed();

    /// What follows a figure, as in `needless failovers per year`.
    String unit();

    /// A figure with two digits.
    String format(double value);

    /// The figure that is compared with [#allowed].
    default Estimate figure(Estimate failures, Forecast forecast) {
        return failures;
    }

    /// Empty for a goal that only whole runs can show.
    static Optional<TimeoutGoal> of(TuningGoal goal) {
        if (goal.budget().isPresent()) {
            return Optional.of(new Rate(goal.threshold().part().metric(), goal.budget().get()));
        }
        return goal.boundsErrorRate() && goal.threshold().part().isWhole()
                ? Optional.of(new Share(goal.threshold().bound()))
                : Optional.empty();
    }

    /// At most so many failovers or broken rounds.
    record Rate(Metric metric, RateBudget budget) implements TimeoutGoal {
        @Override
        public double allowed() {
            return budget.perDay();
        }

        @Override
        public String unit() {
            return (metric == Metrics.ROUNDS_BROKEN ? "broken rounds" : "needless failovers")
                    + " per "
                    + budget.period();
        }

        @Override
        public String format(double value) {
            return budget.format(value);
        }

        @Override
        public String toString() {
            return metric.key() + "<=" + budget;
        }
    }

    /// At most a share of the requests fails.
    record Share(double allowed) implements TimeoutGoal {

        /// Less than one request in a billion is none.
        private static final double LEAST = 1e-9;

        @Override
        public Metric metric() {
            return ProgramMetrics.ERROR_RATE;
        }

        @Override
        public String unit() {
            return "of requests fail";
        }

        @Override
        public String format(double value) {
            return (value < LEAST ? "< " : "")
                    + percent(Math.max(LEAST, value))
                            .round(new MathContext(2))
                            .stripTrailingZeros()
                            .toPlainString()
                    + " %";
        }

        private static BigDecimal percent(double share) {
            return BigDecimal.valueOf(share).movePointRight(2).stripTrailingZeros();
        }

        @Override
        public String toString() {
            return "error.rate<" + percent(allowed).toPlainString() + "%";
        }
    }

    /// The least downtime, in nanoseconds per day. Each failover costs the time that it takes, and
    /// each crash also the time until it is detected.
    ///
    /// @param allowed infinite without a budget
    record Downtime(RateBudget crashes, Duration failover, double allowed) implements TimeoutGoal {

        public static final String NAME = "downtime";

        @Override
        public Metric metric() {
            return Metrics.NEEDLESS_FAILOVERS;
        }

        @Override
        public Estimate figure(Estimate failures, Forecast forecast) {
            double ofCrashes =
                    crashes.perDay()
                            * (forecast.detection().orElse(Long.MAX_VALUE / 2)
                                    + failover.toNanos());
            return failures.times(failover.toNanos()).plus(Estimate.exactly(ofCrashes));
        }

        @Override
        public String unit() {
            return "of downtime per year";
        }

        @Override
        public String format(double value) {
            return DataNotes.period(value * RateBudget.DAYS_PER_YEAR / SilenceSource.NANOS_PER_DAY);
        }

        @Override
        public String toString() {
            return "the least downtime%s (crashes: %s, failover: %s)"
                    .formatted(
                            Double.isInfinite(allowed)
                                    ? ""
                                    : " within " + format(allowed) + " a year",
                            crashes,
                            Durations.print(failover));
        }
    }
}
