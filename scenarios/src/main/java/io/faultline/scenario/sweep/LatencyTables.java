package io.faultline.scenario.sweep;

import io.faultline.report.html.Html;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.sweep.SweepCells.Found;

import java.util.ArrayList;
import java.util.List;

/// Renders the latency percentile tables of a sweep's HTML report. Each cell's percentiles are
/// computed from the pooled samples of all its runs, because the mean of per-run percentiles, shown
/// elsewhere in the report, hides the tail.
///
/// @param cells the cells that have runs
/// @param metrics the metric names, the largest difference first; only latencies are shown
record LatencyTables(List<Found> cells, List<String> metrics) {

    private static final int MAX_ROWS = 100;

    private static final List<Statistic> COLUMNS =
            List.of(
                    Statistic.p(50),
                    Statistic.p(90),
                    Statistic.p(99),
                    Statistic.p(99.9),
                    Statistic.Plain.MAX);

    void write(Html html) {
        var latencies =
                metrics.stream()
                        .filter(metric ->
                                cells.stream()
                                        .anyMatch(found ->
                                                found.pooled().get(metric) instanceof Samples))
                        .toList();
        if (latencies.isEmpty()) {
            return;
        }
        html.section("Latencies pooled across runs");
        html.appendRaw("<div class=\"tables\">\n");
        latencies.forEach(metric -> writeTable(metric, html));
        html.appendRaw("</div>\n");
    }

    private void writeTable(String metric, Html html) {
        html.write("<div class=\"card\"><h3>%s</h3>", metric);
        var shown = new ArrayList<>(cells.subList(0, Math.min(MAX_ROWS, cells.size())));
        shown.removeIf(found -> !(found.pooled().get(metric) instanceof Samples));
        var table =
                html.matrix(shown)
                        .matrixColumns(cells.getFirst().cell().values().sequencedKeySet());
        table.matrixColumns(List.of("samples")).matrixColumns(COLUMNS);
        table.writeRows(found -> writeRow(found, (Samples) found.pooled().get(metric), html));
        if (cells.size() > MAX_ROWS) {
            html.appendElement(
                    "p",
                    "… and %s; see cells.csv."
                            .formatted(Quantity.count(cells.size() - MAX_ROWS, "more cell")));
        }
        html.appendRaw("</div>\n");
    }

    private static void writeRow(Found found, Samples samples, Html html) {
        found.cell().values().sequencedValues().forEach(html::appendRowHeading);
        html.appendCell("gap", Quantity.count(samples.count()));
        for (var statistic : COLUMNS) {
            var value = samples.value(statistic);
            html.appendElement(
                    "td",
                    samples.isEmpty() || value.isEmpty()
                            ? "–"
                            : Quantity.time(Math.round(value.getAsDouble())));
        }
    }
}
