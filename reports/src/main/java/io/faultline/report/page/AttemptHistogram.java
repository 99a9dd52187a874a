package io.faultline.report.page;

import io.faultline.model.history.AttemptSeries.Outcome;
import io.faultline.report.html.Html;
import io.faultline.report.metric.EntityMetrics;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Part;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tag;
import io.faultline.report.text.Quantity;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleToLongFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/// The latencies of one program's attempts to another, drawn as a histogram in which timeouts are
/// marked. Both axes are logarithmic, so that the rare slow attempts are visible.
///
/// @param abandoned the attempts that the caller gave up
/// @param markers the timeouts in nanoseconds, by label
public record AttemptHistogram(
        String title, Samples answered, Samples abandoned, SequencedMap<String, Long> markers) {

    private static final int WIDTH = 760;
    private static final int HEIGHT = 110;
    private static final int LINE_HEIGHT = 14;
    private static final int MARGIN = 64;
    private static final int BINS_PER_DECADE = 10;
    private static final int MAX_DEPENDENCIES = 12;
    private static final int MAX_PARTS = 50;
    private static final long MICROSECOND = 1000;

    /// Writes a histogram for deferred writes, and for each dependency that has measurements.
    ///
    /// @param timeouts those of the declared clients, by name
    /// @param scope follows the heading, if the attempts are not those of every run
    public static void writeAll(
            Map<String, Measurement> measurements,
            Map<String, Duration> timeouts,
            String scope,
            Html html) {
        writeVisibility(measurements, html);
        var dependencies =
                measurements.keySet().stream()
                        .filter(it -> it.startsWith(ProgramMetrics.ATTEMPT_LATENCY.key()))
                        .map(it -> Part.parse(it).tags())
                        .filter(it -> it.keySet().equals(Set.of(Tag.FROM, Tag.TO, Tag.ATTEMPT)))
                        .map(it -> List.of(it.get(Tag.FROM), it.get(Tag.TO)))
                        .distinct()
                        .sorted(Comparator.comparing(List::toString))
                        .map(it -> of(it.getFirst(), it.getLast(), measurements, timeouts))
                        .filter(it -> !it.answered.isEmpty() || !it.abandoned.isEmpty())
                        .toList();
        if (dependencies.isEmpty()) {
            return;
        }
        html.section("attempts", "Latency by dependency" + scope);
        dependencies.stream().limit(MAX_DEPENDENCIES).forEach(it -> it.write(html));
        if (dependencies.size() > MAX_DEPENDENCIES) {
            html.write(
                    "<p class=\"note\">%s omitted.</p>\n",
                    Quantity.count(dependencies.size() - MAX_DEPENDENCIES, "further histogram"));
        }
    }

    private static void writeVisibility(Map<String, Measurement> measurements, Html html) {
        var key = ProgramMetrics.VISIBILITY_LATENCY.key();
        if (measurements.get(key) instanceof Samples delays && !delays.isEmpty()) {
            html.section("visibility", "Time until a write is visible");
            var histogram = new AttemptHistogram(key, delays, Samples.of(), new LinkedHashMap<>());
            histogram.write(
                    Quantity.count(delays.count(), "write") + histogram.percentiles(),
                    "writes",
                    html);
        }
    }

    /// Writes a histogram for each method, role and measurement of entities.
    ///
    /// @param parts the samples by metric and tags
    static void writeOfEntities(Map<String, SequencedMap<String, Samples>> parts, Html html) {
        var figures = Html.fragment();
        for (var metric : EntityMetrics.values()) {
            parts.getOrDefault(metric.key(), new LinkedHashMap<>()).entrySet().stream()
                    .filter(it -> !it.getValue().isEmpty())
                    .limit(MAX_PARTS)
                    .forEach(it -> {
                        var histogram =
                                new AttemptHistogram(
                                        metric.key() + "{" + it.getKey() + "}",
                                        it.getValue(),
                                        Samples.of(),
                                        new LinkedHashMap<>());
                        histogram.write(
                                Quantity.count(it.getValue().count(), "sample")
                                        + histogram.percentiles(),
                                "samples",
                                figures);
                    });
        }
        if (!figures.toString().isEmpty()) {
            html.section("histograms", "Histograms");
            html.appendRaw(figures.toString());
        }
    }

    private static AttemptHistogram of(
            String caller,
            String callee,
            Map<String, Measurement> measurements,
            Map<String, Duration> timeouts) {
        Function<Outcome, Samples> samples =
                it ->
                        (Samples)
                                measurements.getOrDefault(
                                        ProgramMetrics.attempts(caller, callee, it).name(),
                                        Samples.of());
        var abandoned = samples.apply(Outcome.ABANDONED);
        var markers = new LinkedHashMap<String, Long>();
        if (timeouts.containsKey(caller)) {
            markers.put("timeout", timeouts.get(caller).toNanos());
        } else if (!abandoned.isEmpty()) {
            markers.put("observed timeout", abandoned.percentile(50));
        }
        return new AttemptHistogram(
                caller + " → " + callee, samples.apply(Outcome.ANSWERED), abandoned, markers);
    }

    /// Its counts and percentiles, without a full stop.
    public String summary() {
        return Quantity.count(answered.count(), "attempt")
                + " answered"
                + percentiles()
                + (abandoned.isEmpty()
                        ? ""
                        : ", " + Quantity.count(abandoned.count()) + " abandoned");
    }

    private String percentiles() {
        return answered.isEmpty()
                ? ""
                : " (p50 %s, p99 %s, max %s)"
                        .formatted(
                                Quantity.time(answered.percentile(50)),
                                Quantity.time(answered.percentile(99)),
                                Quantity.time(answered.percentile(100)));
    }

    public void write(Html html) {
        write(
                summary() + ". Solid bars are answered attempts, hatched bars abandoned ones",
                "answered",
                html);
    }

    /// @param counted what the solid bars count
    private void write(String caption, String counted, Html html) {
        var range =
                Stream.of(answered.counts().keySet(), abandoned.counts().keySet(), markers.values())
                        .flatMap(Collection::stream)
                        .mapToDouble(AttemptHistogram::log10Nanos)
                        .summaryStatistics();
        int low = (int) Math.floor(range.getMin());
        int high = (int) Math.floor(range.getMax()) + 1;
        DoubleToLongFunction x =
                decades ->
                        MARGIN + Math.round((decades - low) / (high - low) * (WIDTH - 2 * MARGIN));
        int bottom = markers.size() * LINE_HEIGHT + HEIGHT;
        html.write("<figure class=\"card\"><figcaption><h3>%s</h3>", title);
        html.write("<p class=\"look\">%s; both axes are logarithmic.</p>", caption);
        html.write(
                "</figcaption><div class=\"scroll\" tabindex=\"0\"><svg width=\"%s\" height=\"%s\""
                        + " font-size=\"12\" role=\"img\" aria-label=\"Histogram of %s\">",
                WIDTH, bottom + 2 * LINE_HEIGHT, title);
        for (int decade = low; decade <= high; decade++) {
            long left = x.applyAsLong(decade);
            html.write(
                    "<line class=\"s-grid\" x1=\"%s\" x2=\"%s\" y1=\"%s\" y2=\"%s\"/>",
                    left, left, bottom - HEIGHT, bottom + 3);
            html.write(
                    "<text class=\"f-muted\" x=\"%s\" y=\"%s\" text-anchor=\"middle\">%s</text>",
                    left, bottom + LINE_HEIGHT + 3, tickLabel(decade));
        }
        writeBars(x, bottom, counted, html);
        writeMarkers(x, bottom, html);
        html.appendRaw("</svg></div></figure>\n");
    }

    private static double log10Nanos(long nanos) {
        return StrictMath.log10(Math.max(MICROSECOND, nanos));
    }

    private static String tickLabel(double decades) {
        return Quantity.time(Math.round(StrictMath.pow(10, decades)))
                .replaceFirst("\\.0+(?=\\D)", "");
    }

    private static SortedMap<Integer, Long> countsByBin(Samples samples) {
        var bins = new TreeMap<Integer, Long>();
        samples.forEach((nanos, count) ->
                bins.merge((int) (log10Nanos(nanos) * BINS_PER_DECADE), count, Long::sum));
        return bins;
    }

    private void writeBars(DoubleToLongFunction x, int bottom, String counted, Html html) {
        var series = List.of(countsByBin(answered), countsByBin(abandoned));
        long most =
                series.stream().flatMap(it -> it.values().stream()).max(Long::compare).orElse(1L);
        // At most three powers of ten have room.
        long factor = Math.powExact(10L, Math.ceilDiv(Long.toString(most).length(), 3));
        for (long count = 1; count <= most; count *= factor) {
            long y = bottom - height(count, most);
            html.write(
                    "<line class=\"s-grid\" x1=\"%s\" x2=\"%s\" y1=\"%s\" y2=\"%s\"/><text"
                            + " class=\"f-muted\" x=\"%s\" y=\"%s\" text-anchor=\"end\">%s</text>",
                    MARGIN, WIDTH - MARGIN, y, y, MARGIN - 5, y + 4, Quantity.count(count));
        }
        for (int i = 0; i < series.size(); i++) {
            for (var bin : series.get(i).entrySet()) {
                double from = (double) bin.getKey() / BINS_PER_DECADE;
                double to = from + 1.0 / BINS_PER_DECADE;
                long width = x.applyAsLong(to) - x.applyAsLong(from) - 1;
                // Where both kinds share a bin, each takes half of it.
                long own = series.get(1 - i).containsKey(bin.getKey()) ? width / 2 : width;
                long height = height(bin.getValue(), most);
                html.write(
                        "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"><title>%s"
                                + " to %s: %s %s</title></rect>",
                        i == 0 ? "f-good" : "f-suspected",
                        x.applyAsLong(from) + i * (width - own),
                        bottom - height,
                        own,
                        height,
                        tickLabel(from),
                        tickLabel(to),
                        Quantity.count(bin.getValue()),
                        i == 0 ? counted : "abandoned");
            }
        }
    }

    private static long height(long count, long most) {
        return Math.round((HEIGHT - 10) * StrictMath.log1p(count) / StrictMath.log1p(most));
    }

    private void writeMarkers(DoubleToLongFunction x, int bottom, Html html) {
        int y = 0;
        for (var marker : markers.entrySet()) {
            long left = x.applyAsLong(log10Nanos(marker.getValue()));
            boolean isRight = left > WIDTH / 2;
            html.write(
                    "<line class=\"s-bad\" stroke-dasharray=\"4 3\" x1=\"%s\" x2=\"%s\" y1=\"%s\""
                            + " y2=\"%s\"/>",
                    left, left, y, bottom);
            y += LINE_HEIGHT;
            html.write(
                    "<text class=\"f-bad\" x=\"%s\" y=\"%s\" text-anchor=\"%s\">%s %s</text>",
                    left + (isRight ? -4 : 4),
                    y - 3,
                    isRight ? "end" : "start",
                    marker.getKey(),
                    Quantity.time(marker.getValue()));
        }
    }
}
