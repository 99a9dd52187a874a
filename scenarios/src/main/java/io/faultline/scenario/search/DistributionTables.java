package io.faultline.scenario.search;

import io.faultline.report.html.Html;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Samples;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Stream;

/// Renders the metric distribution tables of a search's HTML report: durations pooled over all
/// runs, and per-run counts that vary between seeds. Each row has a histogram and names the seed
/// with the maximum.
///
/// @param summary the aggregated results of the runs
record DistributionTables(SearchSummary summary) {

    private static final int HISTOGRAM_BINS = 40;

    /// The ratio between the two ends of the logarithmic time axis.
    private static final double TIME_AXIS_RATIO = 1e4;

    private static final List<String> DURATION_COLUMNS = List.of("Median", "p99", "Max");
    private static final List<String> COUNT_COLUMNS = List.of("Min", "Median", "Max");

    /// The table row of one metric.
    ///
    /// @param numberCells the cells of the numeric columns
    /// @param seedOfMaximum the seed of a run with the maximum
    /// @param binCounts the histogram bins, in ascending order of value
    private record Row(
            String name, List<String> numberCells, long seedOfMaximum, long[] binCounts) {}

    void write(Html html) {
        if (summary.runCount() < 2 || summary.areRunsIdentical()) {
            return; // One run has no distribution.
        }
        var drawn = new ArrayList<Row>();
        var others = new ArrayList<Row>();
        var numbers = new ArrayList<Row>();
        var axis = axisMaximum();
        summary.metrics()
                .totals()
                .forEach((name, found) -> {
                    var spread = Optional.ofNullable(summary.metrics().spreads().get(name));
                    if (found instanceof Samples samples) {
                        spread.filter(it -> it.most() > 0)
                                .map(it -> renderDurations(name, samples, it, axis))
                                .ifPresent((isPlottedMetric(name) ? drawn : others)::add);
                    } else {
                        spread.filter(MetricDistribution::variesBySeed)
                                .map(it -> countRow(name, it))
                                .ifPresent(numbers::add);
                    }
                });
        if (drawn.size() + others.size() + numbers.size() == 0) {
            return;
        }
        html.section("Distributions over " + Quantity.count(summary.runCount(), "run"));
        if (drawn.size() + others.size() > 0) {
            html.appendRaw("<div class=\"card\">");
            renderDurations(drawn, others, html);
            html.write(
                    "<p>%s</p></div>\n",
                    "Samples are pooled across runs. The histograms share one logarithmic axis, up"
                            + " to "
                            + Quantity.time(axis)
                            + ".");
        }
        if (!numbers.isEmpty()) {
            html.appendRaw("<div class=\"card\">");
            writeTable("Per run", COUNT_COLUMNS, numbers, html);
            html.appendElement("p", "Metrics with the same value in every run are omitted.");
            html.appendRaw("</div>\n");
        }
        CampaignHtml.writeDefinitions(
                Stream.of(drawn, others, numbers).flatMap(List::stream).map(Row::name).toList(),
                html);
    }

    private void renderDurations(List<Row> drawn, List<Row> others, Html html) {
        if (!drawn.isEmpty()) {
            writeTable("Duration", DURATION_COLUMNS, drawn, html);
        }
        if (!others.isEmpty()) {
            html.appendRaw(drawn.isEmpty() ? "<details open>" : "<details>");
            html.appendElement("summary", Quantity.count(others.size(), "more duration"));
            writeTable("Duration", DURATION_COLUMNS, others, html);
            html.appendRaw("</details>\n");
        }
    }

    private static boolean isPlottedMetric(String name) {
        return Metric.all().stream()
                .filter(metric -> metric.key().equals(name))
                .allMatch(metric -> metric.isLatency() && metric.isDrawn());
    }

    /// The longest duration of any metric, which ends the shared axis.
    private long axisMaximum() {
        return summary.metrics().totals().values().stream()
                .filter(found -> found instanceof Samples samples && !samples.isEmpty())
                .mapToLong(found -> ((Samples) found).percentile(100))
                .max()
                .orElse(0);
    }

    private static Row renderDurations(
            String name, Samples samples, MetricDistribution spread, long axis) {
        return new Row(
                name,
                List.of(
                        Quantity.time(samples.percentile(50)),
                        Quantity.time(samples.percentile(99)),
                        Quantity.time(spread.most())),
                spread.seed(),
                countPerBin(
                        samples,
                        value -> 1 + Math.log(value / (double) axis) / Math.log(TIME_AXIS_RATIO)));
    }

    private static Row countRow(String name, MetricDistribution spread) {
        var values = spread.values();
        long low = values.percentile(0);
        double width = spread.most() - low;
        return new Row(
                name,
                List.of(
                        spread.format(low),
                        spread.format(values.percentile(50)),
                        spread.format(spread.most())),
                spread.seed(),
                countPerBin(values, value -> (value - low) / width));
    }

    /// @param place maps a value to its position on the axis, from 0 to 1
    private static long[] countPerBin(Samples samples, LongToDoubleFunction place) {
        long[] bins = new long[HISTOGRAM_BINS];
        samples.counts()
                .forEach((value, count) -> {
                    int bin = (int) (place.applyAsDouble(value) * HISTOGRAM_BINS);
                    bins[Math.clamp(bin, 0, HISTOGRAM_BINS - 1)] += count;
                });
        return bins;
    }

    /// Empty for a metric that covers every run.
    String describeScope(String name) {
        var runs = summary.metrics().partial().get(name);
        return runs == null ? "" : " (only " + Quantity.count(runs, "run") + ")";
    }

    private void writeTable(String what, List<String> columns, List<Row> rows, Html html) {
        var table = html.startTable("numbers spreads", rows).textColumns(what);
        columns.forEach(table::numberColumns);
        table.numberColumns("Seed of max").textColumns("Distribution");
        table.writeRows(row -> {
            html.write("<td><code>%s</code>%s</td>", row.name(), describeScope(row.name()));
            for (int i = 0; i < columns.size(); i++) {
                html.numberCell(columns.get(i), row.numberCells().get(i));
            }
            html.numberCell("Seed of max", Long.toString(row.seedOfMaximum()));
            html.appendCell(() -> CampaignHtml.distribution(row.binCounts(), html));
        });
        html.appendRaw("\n");
    }
}
