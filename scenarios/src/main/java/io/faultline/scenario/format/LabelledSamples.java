package io.faultline.scenario.format;

import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The response times of a load test, by the label of the request.
final class LabelledSamples {

    private static final int MAX_LISTED_LABELS = 10;
    private static final int MAX_LISTED_CHARS = 60;

    private static final class Tally {
        private final Map<Double, Long> countsByMillis = new HashMap<>();
        private long failures;
    }

    private final Map<String, Tally> tallies = new LinkedHashMap<>();
    private long firstMillis = Long.MAX_VALUE;
    private long lastMillis = Long.MIN_VALUE;

    void add(String label, double millis, long count, long failures) {
        var tally = tallies.computeIfAbsent(label, _ -> new Tally());
        tally.countsByMillis.merge(millis, count, Long::sum);
        tally.failures += failures;
    }

    /// Extends the time for which the test ran.
    void cover(long startMillis, long endMillis) {
        firstMillis = Math.min(firstMillis, startMillis);
        lastMillis = Math.max(lastMillis, endMillis);
    }

    Set<String> labels() {
        return tallies.keySet();
    }

    /// The labels that the option `series` selects, or else all together.
    LatencySeries toSeries(LatencyFile file, String format) {
        if (tallies.isEmpty()) {
            throw new IllegalArgumentException("has no requests; check that the test has run");
        }
        var counts = new TreeMap<BigDecimal, Long>();
        long failures = 0;
        for (var label : choose(file)) {
            var tally = tallies.get(label);
            tally.countsByMillis.forEach((millis, count) ->
                    counts.merge(BigDecimal.valueOf(millis).movePointRight(6), count, Long::sum));
            failures += tally.failures;
        }
        var span =
                firstMillis < lastMillis
                        ? Optional.of(Duration.ofMillis(lastMillis - firstMillis))
                        : Optional.<Duration>empty();
        var series = LatencySeries.ofRequests(format, counts, span);
        noteFailures(file, failures, series.count());
        return series;
    }

    private Collection<String> choose(LatencyFile file) {
        if (file.option("series").isPresent()) {
            return file.chooseSeries(labels());
        }
        noteMerged(file, labels());
        return labels();
    }

    static void noteMerged(LatencyFile file, Collection<String> labels) {
        if (labels.size() > 1) {
            file.note(
                    "%s are read together (%s); series=NAME selects one"
                            .formatted(Quantity.count(labels.size(), "label"), listed(labels)));
        }
    }

    static void noteFailures(LatencyFile file, long failures, long count) {
        if (failures > 0) {
            file.note(
                    "%s of %s failed; their times are included"
                            .formatted(Quantity.count(failures), Quantity.count(count, "request")));
        }
    }

    private static String listed(Collection<String> labels) {
        return labels.stream()
                        .limit(MAX_LISTED_LABELS)
                        .map(LabelledSamples::shortened)
                        .collect(Collectors.joining(", "))
                + (labels.size() > MAX_LISTED_LABELS ? ", …" : "");
    }

    private static String shortened(String label) {
        return Printable.truncate(label.replaceAll("\\s+", " "), MAX_LISTED_CHARS);
    }
}
