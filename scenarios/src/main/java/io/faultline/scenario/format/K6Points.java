package io.faultline.scenario.format;

import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// Collects the data points of a k6 run, and reads those of the chosen metric.
final class K6Points {

    /// @param nanos parses the value in a unit; only those of the chosen metric are parsed
    record DataPoint(String time, Function<TimeUnit, BigDecimal> nanos, boolean hasFailed) {}

    private final Set<String> metrics = new HashSet<>();
    private final Set<String> notTimes = new HashSet<>();
    private final Map<String, List<DataPoint>> times = new TreeMap<>();

    void declareNotTime(String metric) {
        notTimes.add(metric);
    }

    void add(String metric, DataPoint point) {
        metrics.add(metric);
        if (K6Metrics.mayBeTime(metric) && !notTimes.contains(metric)) {
            times.computeIfAbsent(metric, _ -> new ArrayList<>()).add(point);
        }
    }

    LatencySeries read(LatencyFile file, String format) {
        var chosen = K6Metrics.choose(file, times.keySet(), metrics.size());
        var counts = new TreeMap<BigDecimal, Long>();
        long failed = 0;
        for (var metric : chosen) {
            var unit = K6Metrics.unit(file, metric);
            times.get(metric)
                    .forEach(point -> counts.merge(point.nanos().apply(unit), 1L, Long::sum));
            failed += times.get(metric).stream().filter(DataPoint::hasFailed).count();
        }
        if (failed > 0) {
            file.note(
                    "the values include %s, as in k6's own summary"
                            .formatted(Quantity.count(failed, "failed request")));
        }
        var points = times.get(chosen.getFirst());
        return LatencySeries.ofRequests(
                format, counts, between(points.getFirst().time(), points.getLast().time()));
    }

    private static Optional<Duration> between(String first, String last) {
        try {
            return Optional.of(sinceEpoch(last).minus(sinceEpoch(first)))
                    .filter(Duration::isPositive);
        } catch (DateTimeParseException | NumberFormatException _) {
            return Optional.empty(); // A spreadsheet has reformatted the times.
        }
    }

    /// Parses RFC 3339, or a Unix timestamp in any unit: ten digits are seconds.
    private static Duration sinceEpoch(String time) {
        if (time.matches("\\d{10,19}")) {
            return Duration.ofNanos(Long.parseLong(time + "0".repeat(19 - time.length())));
        }
        var moment = OffsetDateTime.parse(time);
        return Duration.ofSeconds(moment.toEpochSecond(), moment.getNano());
    }
}
