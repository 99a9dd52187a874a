package io.faultline.report.baseline;

import io.faultline.report.invariant.history.TimedCall;

import java.util.Arrays;
import java.util.List;

/// Latencies in nanoseconds, in the order of their requests.
public record Latencies(List<Long> values) {

    /// Fewer show no trend.
    public static final int MIN_COUNT = 10;

    /// Latencies that differ by less than this ratio count as equal.
    private static final double EQUAL_RATIO = 0.9;

    public static Latencies of(List<TimedCall> calls) {
        return new Latencies(calls.stream().map(TimedCall::durationNanos).toList());
    }

    public int count() {
        return values.size();
    }

    /// 0 if there are none.
    public long quantile(double share) {
        var sorted = values.stream().mapToLong(it -> it).toArray();
        Arrays.sort(sorted);
        int rank = (int) (share * sorted.length);
        return rank < sorted.length ? sorted[rank] : 0;
    }

    public long median() {
        return quantile(0.5);
    }

    /// Whether they fall, as while a backlog drains.
    public boolean areFalling() {
        return count() >= MIN_COUNT
                && medianOfThird(2) < EQUAL_RATIO * Math.max(medianOfThird(0), medianOfThird(1));
    }

    /// Whether they rise, as while a backlog grows.
    public boolean areRising() {
        return count() >= MIN_COUNT && medianOfThird(0) < EQUAL_RATIO * medianOfThird(2);
    }

    /// Whether they differ, unlike those of responses that a timeout sends.
    public boolean areSpread() {
        return count() >= MIN_COUNT && quantile(0.1) < EQUAL_RATIO * quantile(0.9);
    }

    private long medianOfThird(int third) {
        return new Latencies(values.subList(third * count() / 3, (third + 1) * count() / 3))
                .median();
    }
}
