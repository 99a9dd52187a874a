package io.faultline.scenario.tune;

import io.faultline.scenario.campaign.Confidence;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.DoubleStream;

/// How often a scenario fails needlessly, however rare that is: failovers or broken rounds per day,
/// or the share of requests.
///
/// @param ofLosses what lost heartbeats add
/// @param detection the longest time that a first failover took, in nanoseconds; empty if none was
///   seen
/// @param lostHeartbeats how many in a row cause no failover; empty if that is unknown
/// @param omitted the causes that it leaves out, so that only whole runs show them
record Forecast(
        List<Cause> causes,
        Estimate ofLosses,
        OptionalLong detection,
        OptionalLong lostHeartbeats,
        List<String> omitted) {

    /// Whole runs overrule the rate if their count has a p-value below this.
    private static final double SIGNIFICANCE = 0.001;

    /// From this count on, whole runs are the better estimate.
    private static final int MANY = 200;

    static Forecast of(Cause cause) {
        return new Forecast(
                List.of(cause),
                Estimate.ZERO,
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of());
    }

    static Forecast omitting(String cause) {
        return new Forecast(
                List.of(),
                Estimate.ZERO,
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of(cause));
    }

    Estimate rate() {
        return rate(1);
    }

    /// @param slowdown the factor by which every length grows
    Estimate rate(double slowdown) {
        return causes.stream().map(it -> it.estimate(slowdown)).reduce(ofLosses, Estimate::plus);
    }

    /// The one with the highest bound.
    Optional<Cause> mainCause() {
        return causes.stream().max(Comparator.comparingDouble(it -> it.estimate(1).high()));
    }

    /// The rate, given also what whole runs have counted.
    ///
    /// @param counts of each run
    /// @param exposure that of one run
    Estimate with(double[] counts, Duration exposure) {
        var rate = rate();
        if (counts.length == 0) {
            return rate;
        }
        double total = DoubleStream.of(counts).sum();
        double perDay = SilenceSource.NANOS_PER_DAY / exposure.toNanos() / counts.length;
        if (total >= MANY && counts.length > 1) {
            double error =
                    Confidence.studentQuantile(counts.length - 1)
                            * Confidence.deviation(counts)
                            * Math.sqrt(counts.length)
                            / total;
            return Estimate.exactly(total * perDay).widened(error);
        }

        // Failovers come in groups, so the runs that have any are the independent events.
        double events = DoubleStream.of(counts).filter(it -> it > 0).count();
        double scale = perDay * (events == 0 ? 1 : total / events);
        var counted = Estimate.ofCount(events).times(scale);
        boolean isContradicted =
                Estimate.ofCount(events, SIGNIFICANCE).low() * scale > rate.high()
                        || events > 0 && rate.high() < SIGNIFICANCE * scale;
        return omitted.isEmpty() && !isContradicted ? rate : counted.atLeast(rate);
    }
}
