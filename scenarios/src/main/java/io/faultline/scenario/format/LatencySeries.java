package io.faultline.scenario.format;

import io.faultline.kernel.random.Distribution;
import io.faultline.kernel.random.Empirical;
import io.faultline.kernel.random.Histogram;
import io.faultline.kernel.random.Percentiles;
import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The durations that a file of measurements contains.
///
/// @param format the name of the file's format, for users
/// @param distribution in nanoseconds
/// @param count how many were measured; 0 if the file does not say
/// @param span for how long they were measured, if the file says
/// @param loss the share of round trips that got no reply, outside the outages
/// @param outages the lengths of the periods without replies that such loss cannot explain
public record LatencySeries(
        String format,
        Subject subject,
        Distribution distribution,
        long count,
        Optional<Duration> span,
        double loss,
        List<Duration> outages) {

    /// The most distinct values that are kept. Values are rounded to fewer digits until they fit.
    static final int MAX_DISTINCT_VALUES = 20_000;

    LatencySeries(
            String format,
            Subject subject,
            Distribution distribution,
            long count,
            Optional<Duration> span) {
        this(format, subject, distribution, count, span, 0, List.of());
    }

    /// What took that long.
    public enum Subject {
        /// A request, or anything that the file does not name.
        REQUEST,
        /// One way of a round trip on the network.
        MESSAGE,
        /// A pause of a whole process.
        PAUSE,
        /// A flush of a disk.
        FLUSH
    }

    /// Requests of which the file has only percentiles or buckets.
    static LatencySeries ofRequests(String format, Distribution distribution, long count) {
        return new LatencySeries(format, Subject.REQUEST, distribution, count, Optional.empty());
    }

    static LatencySeries ofRequests(
            String format, SortedMap<BigDecimal, Long> counts, Optional<Duration> span) {
        return ofSamples(format, Subject.REQUEST, counts, span);
    }

    /// @param counts how often each duration, in nanoseconds, was measured
    static LatencySeries ofSamples(
            String format,
            Subject subject,
            SortedMap<BigDecimal, Long> counts,
            Optional<Duration> span) {
        var kept = roundToSignificantDigits(counts, 18);
        for (int digits = 6; kept.size() > MAX_DISTINCT_VALUES; digits--) {
            kept = roundToSignificantDigits(counts, digits);
        }
        var distribution =
                kept.values().stream().allMatch(count -> count == 1)
                        ? new Empirical(List.copyOf(kept.keySet()))
                        : Histogram.of(kept);
        long count = counts.values().stream().reduce(0L, Math::addExact);
        return new LatencySeries(format, subject, distribution, count, span);
    }

    private static SortedMap<Double, Long> roundToSignificantDigits(
            SortedMap<BigDecimal, Long> counts, int digits) {
        var context = new MathContext(digits, RoundingMode.HALF_UP);
        var rounded = new TreeMap<Double, Long>();
        counts.forEach((nanos, count) ->
                rounded.merge(
                        nanos.round(context).setScale(0, RoundingMode.HALF_UP).doubleValue(),
                        count,
                        Long::sum));
        return rounded;
    }

    /// The count, the median, the 99th percentile and the maximum, by which a user can tell whether
    /// the file was read correctly.
    public String summary() {
        var max =
                distribution instanceof Percentiles it && Double.isInfinite(it.max())
                        ? "above " + time(it.points().getLast().value())
                        : time(distribution.max());
        return "%s, %smedian %s, p99 %s, maximum %s"
                .formatted(
                        format,
                        count == 0 ? "" : Quantity.count(count, "value") + ", ",
                        percentile(50),
                        percentile(99),
                        max);
    }

    /// Says so if the file does not state it.
    private String percentile(double percent) {
        var text = time(distribution.quantile(percent / 100));
        if (!(distribution instanceof Percentiles known)) {
            return text;
        }
        var before = new Percentiles.Point(0, 0);
        for (var point : known.points()) {
            if (point.percent() >= percent) {
                boolean isStated = point.percent() == percent || point.value() == before.value();
                return isStated ? text : text + " (interpolated)";
            }
            before = point;
        }
        return text + " (extrapolated)";
    }

    private static String time(double nanos) {
        return Quantity.time(Math.round(nanos));
    }
}
