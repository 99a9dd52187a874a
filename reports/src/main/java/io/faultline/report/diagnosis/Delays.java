package io.faultline.report.diagnosis;

import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.timeline.Interval;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The statistics of the delays of writes, and how much evidence they need.
final class Delays {

    static final int MIN_WRITES = 5;

    /// A backlog must be watched in three parts of a period to show a trend.
    static final int PARTS = 3;

    static final long MIN_PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

    static final double SIGNIFICANCE_SIGMAS = 3;

    /// Delays that differ by less than this share are the same.
    static final double TOLERANCE = 0.1;

    private Delays() {}

    static List<Interval> partsOf(Interval period) {
        var parts = new ArrayList<Interval>();
        for (int i = 0; i < PARTS; i++) {
            parts.add(
                    new Interval(
                            period.from() + period.length() * i / PARTS,
                            period.from() + period.length() * (i + 1) / PARTS));
        }
        return parts;
    }

    static long medianDelayNanos(List<Write> writes) {
        var delays = writes.stream().mapToLong(Write::delayNanos).sorted().toArray();
        return delays.length == 0 ? 0 : delays[delays.length / 2];
    }

    /// Welch's test of the mean delays.
    static boolean isSlower(List<Write> writes, List<Write> others) {
        return Math.min(writes.size(), others.size()) > 1
                && meanDelay(writes) - meanDelay(others)
                        > SIGNIFICANCE_SIGMAS
                                * Math.sqrt(varianceOfMean(writes) + varianceOfMean(others));
    }

    private static double meanDelay(List<Write> writes) {
        return writes.stream().mapToDouble(Delays::likelyDelay).average().orElseThrow();
    }

    private static double varianceOfMean(List<Write> writes) {
        double mean = meanDelay(writes);
        return writes.stream()
                        .mapToDouble(it -> (likelyDelay(it) - mean) * (likelyDelay(it) - mean))
                        .sum()
                / (writes.size() * (writes.size() - 1.0));
    }

    /// Halfway between the last list that lacked it and the first that had it.
    private static double likelyDelay(Write write) {
        return (write.minDelayNanos() + write.delayNanos()) / 2.0;
    }
}
