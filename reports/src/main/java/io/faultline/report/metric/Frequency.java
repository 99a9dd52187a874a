package io.faultline.report.metric;

import org.apache.commons.math3.distribution.ChiSquaredDistribution;

import java.util.OptionalDouble;

/// The measured value of a rate metric: an event count over an exposure time. Reports it per day,
/// with one-sided 95% Poisson confidence bounds.
///
/// @param count the number of events
/// @param micros the exposure time in microseconds, summed over everything that was observed
public record Frequency(long count, long micros) implements Measurement {

    private static final double CONFIDENCE = 0.95;
    private static final double MICROS_PER_DAY = 86_400e6;

    /// Returns the events per day.
    public double perDay() {
        return perDay(count);
    }

    /// Returns the lower 95% confidence bound per day, assuming a constant rate.
    public double lowerBoundPerDay() {
        return count == 0 ? 0 : perDay(halfChiSquaredQuantile(2.0 * count, 1 - CONFIDENCE));
    }

    /// Returns the upper 95% confidence bound per day; with no events, this is the rule of three.
    public double upperBoundPerDay() {
        return perDay(halfChiSquaredQuantile(2.0 * count + 2, CONFIDENCE));
    }

    private static double halfChiSquaredQuantile(double degrees, double share) {
        // Without a generator, whose seeding would cost more than the quantile.
        return new ChiSquaredDistribution(null, degrees).inverseCumulativeProbability(share) / 2;
    }

    private double perDay(double count) {
        return count / micros * MICROS_PER_DAY;
    }

    @Override
    public boolean isEmpty() {
        return micros == 0;
    }

    @Override
    public OptionalDouble value(Statistic statistic) {
        return isEmpty() || statistic != Statistic.Plain.VALUE
                ? OptionalDouble.empty()
                : OptionalDouble.of(perDay());
    }
}
