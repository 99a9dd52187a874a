package io.faultline.report.page;

import io.faultline.report.Result;
import io.faultline.report.TextSummary;
import io.faultline.report.html.Html;
import io.faultline.report.metric.Frequency;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Most;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Tally;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Renders the metrics section of a run's HTML report: a table of latencies and a list of counts.
/// Each name expands to its definition; metrics that are zero or have no samples are collapsed.
record MetricsSection(Result result, Predicate<String> isShown, Html html) {

    private static final List<String> STATISTIC_NAMES =
            List.of("min", "mean", "p50", "p90", "p99", "p99.9", "max");

    /// The formatted values that mean zero or not measured.
    private static final Set<String> EMPTY_VALUES = Set.of("0", "0 %", "–");

    static void write(Result result, Html html) {
        var measured = new MetricsSection(result, _ -> true, html);
        measured.writeLatencies(false);
        measured.writeCounts();
    }

    /// Omits the metrics of messages, which for programs only repeat the configured network.
    static void writeForPrograms(Result result, Html html) {
        Predicate<String> isShown = name -> !name.startsWith("message");
        if (result.measurements().keySet().stream().anyMatch(isShown)) {
            html.section("metrics", "Metrics");
            var measured = new MetricsSection(result, isShown, html);
            measured.writeLatencies(true);
            measured.writeCounts();
        }
    }

    private void beginSection(String title) {
        html.appendRaw("<div class=\"card\"><h3>" + title + "</h3>");
        html.appendRaw("<p class=\"look\">Click a name to see its definition.</p>");
    }

    /// @param withParts whether each latency is followed by its tagged parts
    private void writeLatencies(boolean withParts) {
        beginSection("Latencies");
        var without = new ArrayList<String>();
        var rows = new LinkedHashMap<String, Samples>();
        result.latencies()
                .forEach((name, samples) -> {
                    if (!isShown.test(name)) {
                        return;
                    }
                    if (samples.count() == 0) {
                        without.add(name);
                    } else {
                        rows.put(name, samples);
                    }
                    if (withParts && result.parts().containsKey(name)) {
                        result.parts()
                                .get(name)
                                .forEach((tags, part) -> rows.put(name + "{" + tags + "}", part));
                    }
                });
        if (!rows.isEmpty()) {
            var table =
                    html.startTable("latencies", rows.keySet())
                            .textColumns("Metric")
                            .numberColumns("n");
            STATISTIC_NAMES.forEach(table::numberColumns);
            table.writeRows(name -> writeRow(name, rows.get(name)));
            html.appendRaw("\n");
        }
        if (!without.isEmpty()) {
            html.write(
                    "<details><summary>%s without samples</summary><div class=\"counts\">",
                    Quantity.count(without.size(), "latency"));
            without.forEach(name -> writeWithDefinition(name, "–"));
            html.appendRaw("</div></details>\n");
        }
        html.appendRaw("</div>\n");
    }

    private void writeRow(String name, Samples samples) {
        html.appendCell(() -> writeWithDefinition(name, ""));
        html.numberCell("n", Quantity.count(samples.count()));
        for (var statistic : STATISTIC_NAMES) {
            html.numberCell(statistic, TextSummary.time(samples, Statistic.parse(statistic)));
        }
    }

    private void writeCounts() {
        var values = new LinkedHashMap<String, String>();
        result.measurements()
                .forEach((name, measurement) -> {
                    if (isShown.test(name) && !(measurement instanceof Samples)) {
                        values.put(name, formatValue(measurement));
                    }
                });
        // Where these count the same failures, one name is enough.
        values.remove(Metrics.NEEDLESS_FAILOVERS.key(), values.get(Metrics.FALSE_FAILURES.key()));
        beginSection("Counts");
        writeCounts(values, false);
        if (values.values().stream().anyMatch(EMPTY_VALUES::contains)) {
            html.appendRaw("<details><summary>Counts that are zero or were not measured</summary>");
            writeCounts(values, true);
            html.appendRaw("</details>\n");
        }
        html.appendRaw("</div>\n");
    }

    private void writeCounts(Map<String, String> values, boolean areNone) {
        html.appendRaw("<div class=\"counts\">");
        values.forEach((name, value) -> {
            if (EMPTY_VALUES.contains(value) == areNone) {
                writeWithDefinition(name, value);
            }
        });
        html.appendRaw("</div>\n");
    }

    private static String formatValue(Measurement measurement) {
        return switch (measurement) {
            case Tally(var count) -> Quantity.count(count);
            case Most(var number) -> Quantity.count(number);
            case Ratio ratio when ratio.isEmpty() -> "–";
            case Ratio ratio -> Quantity.share(ratio.share());
            case Frequency rate when rate.isEmpty() -> "–";
            case Frequency rate ->
                    Quantity.rate(rate.perDay())
                            + ", at most "
                            + Quantity.rate(rate.upperBoundPerDay());
            case Samples _ ->
                    throw new IllegalArgumentException("a distribution has no single value");
        };
    }

    /// Writes a name and its value, if any, that expand to the metric's definition.
    private void writeWithDefinition(String name, String value) {
        html.write("<details><summary><code>%s</code>", name);
        if (!value.isEmpty()) {
            html.appendElement("b", value);
        }
        var description = Html.capitalise(result.metric(name).description());
        html.write("</summary><p>%s.</p></details>", description);
    }
}
