package io.faultline.scenario.sweep;

import io.faultline.model.Kind;
import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.chart.SweepChart;
import io.faultline.report.chart.ValueUnit;
import io.faultline.report.html.Html;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.sweep.SweepCells.Found;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Renders `sweep.html`, the HTML report of a parameter sweep. Each metric that differs between
/// cells gets a line chart if one setting is varied, or a heat map if two are; a table lists the
/// cells for any number of settings.
///
/// @param report the results of the sweep
/// @param plan the cells and seeds
/// @param cells the statistics of each cell
/// @param metricDifferences the metrics that differ, the largest difference first
/// @param progress a description of the progress, if the sweep is still running
public record SweepPage(
        SweepReport report,
        ParameterSweep.Plan plan,
        SweepCells cells,
        List<MetricDifference> metricDifferences,
        Optional<String> progress) {

    public static final String NAME = "sweep.html";

    private static final int MAX_CHARTS = 40;
    private static final int MAX_HEAT_MAP_CELLS = 20_000;
    private static final int MAX_ROWS = 500;
    private static final int MAX_COLUMNS = 5;
    private static final int MAX_COMMANDS = 8;

    /// The chart data of one statistic.
    ///
    /// @param identicalStatistics the names of other statistics with identical values
    /// @param means by cell index; empty where a cell has no value
    private record Shown(
            String name,
            List<String> identicalStatistics,
            ValueUnit unit,
            List<Optional<Point>> means) {

        /// @param low the lower confidence bound; the mean itself if there is no interval
        record Point(double mean, double low, double high) {}

        static Shown of(MetricDifference contrast) {
            return new Shown(
                    contrast.name(),
                    contrast.identicalStatistics(),
                    contrast.unit(),
                    contrast.cells().stream()
                            .map(cell ->
                                    cell.map(number -> {
                                        var interval = contrast.interval(number);
                                        return new Point(
                                                number.mean(), interval.low(), interval.high());
                                    }))
                            .toList());
        }

        /// The fraction of runs with a violation, unless it is the same in all cells.
        static Optional<Shown> ofViolationRate(List<Found> cells) {
            var shares =
                    cells.stream()
                            .map(found ->
                                    found.violated()
                                            .map(interval ->
                                                    new Point(
                                                            (double) found.count(Answer.VIOLATED)
                                                                    / found.conclusive(),
                                                            interval.low(),
                                                            interval.high())))
                            .toList();
            return shares.stream().flatMap(Optional::stream).map(Point::mean).distinct().count() > 1
                    ? Optional.of(new Shown("violation rate", List.of(), ValueUnit.SHARE, shares))
                    : Optional.empty();
        }

        /// A point's position between the smallest and the largest mean, from 0 to 1.
        double relativePosition(Point point) {
            var all = means.stream().flatMap(Optional::stream).mapToDouble(Point::mean);
            var ends = all.summaryStatistics();
            double span = ends.getMax() - ends.getMin();
            return span == 0 ? 0 : (point.mean() - ends.getMin()) / span;
        }
    }

    String html() {
        return CampaignHtml.page("sweep: " + plan.name(), progress, this::writeBody);
    }

    private void writeBody(Html html) {
        writeBanner(html);
        var facts = new LinkedHashMap<String, String>();
        facts.put("Runs", report.headline(progress.isPresent()));
        facts.put("Varied", String.join(", ", paths()));
        report.describeExcludedCells().ifPresent(text -> facts.put("Excluded", text));
        facts.put("Version", report.version());
        CampaignHtml.writeFacts(facts, html);
        var shown = new ArrayList<Shown>();
        Shown.ofViolationRate(cells.runnable()).ifPresent(shown::add);
        metricDifferences.stream().map(Shown::of).forEach(shown::add);
        writeDifferences(shown, html);
        if (!report.sensitivities().isEmpty()) {
            CampaignHtml.writeSectionHeading("Which settings matter", html);
            report.sensitivities().write(html);
        }
        writeTable(shown, html);
        CampaignHtml.writeDefinitions(shown.stream().map(Shown::name).toList(), html);
        new LatencyTables(
                        cells.runnable(),
                        metricDifferences.stream()
                                .map(MetricDifference::metric)
                                .distinct()
                                .limit(MAX_COLUMNS)
                                .toList())
                .write(html);
        writeCommands(html);
        html.raw(
                "<p class=\"note\">In this directory, <code>cells.csv</code> contains the metrics"
                        + " per ");
        html.raw("cell, <code>runs.csv</code> those per run, and <code>sweep.json</code> both.");
        html.raw("</p>\n");
    }

    private void writeBanner(Html html) {
        var counts = new LinkedHashMap<String, Long>();
        for (var answer : List.of(Answer.VIOLATED, Answer.INCONCLUSIVE, Answer.HELD)) {
            counts.put(
                    answer.mark() + " " + Kind.name(answer),
                    cells.all().stream().mapToLong(found -> found.count(answer)).sum());
        }
        if (progress.isPresent()) {
            Banner.inProgress("sweep", plan.name(), progress.get()).write(counts, html);
            return;
        }
        boolean hasProved = cells.all().stream().anyMatch(found -> found.conclusive() > 0);
        var word = report.isComplete() ? "Sweep" : "Interrupted";
        new Banner(
                        report.isComplete() && hasProved ? "neutral" : "inconclusive",
                        report.isComplete() && hasProved ? '≠' : '?',
                        "sweep",
                        word,
                        plan.name(),
                        (hasProved
                                        ? ""
                                        : "No run was conclusive, so it is unknown whether the"
                                                + " expectations hold. ")
                                + interpretation())
                .write(counts, html);
    }

    private String interpretation() {
        long all = cells.compared();
        if (all < 2) {
            return all == 0
                    ? "Nothing was run."
                    : "There is only one cell, so there is nothing to compare.";
        }
        if (metricDifferences.isEmpty()) {
            return "No metric differs significantly between the %s."
                    .formatted(Quantity.count(all, "cell"));
        }
        return "%s between %s; largest differences: %s."
                .formatted(
                        metricDifferences.size() == 1
                                ? "1 metric differs"
                                : Quantity.count(metricDifferences.size()) + " metrics differ",
                        Quantity.count(all, "cell"),
                        metricDifferences.stream()
                                .limit(3)
                                .map(MetricDifference::metric)
                                .collect(Collectors.joining(", ")));
    }

    private List<String> paths() {
        return List.copyOf(plan.cells().getFirst().values().sequencedKeySet());
    }

    private void writeDifferences(List<Shown> shown, Html html) {
        CampaignHtml.writeSectionHeading("Differences between cells", html);
        int paths = paths().size();
        long rows = values(0).size();
        long columns = paths == 2 ? values(1).size() : 1;
        // For a Latin hypercube sample, most of a heat map would be empty.
        boolean isMap = paths == 2 && rows * columns <= 2L * plan.cells().size();
        if (shown.isEmpty() || cells.compared() < 2) {
            html.raw("<div class=\"card\">");
            html.element("p", interpretation());
            html.raw("</div>\n");
            return;
        }
        html.write("<p class=\"look\">%s</p>", explanation());
        html.raw("\n");
        if (paths > 1 && !isMap) {
            return;
        }
        long most =
                paths == 1
                        ? MAX_CHARTS
                        : Math.max(1, MAX_HEAT_MAP_CELLS / Math.max(1, rows * columns));
        html.raw(paths == 1 ? "<div class=\"grid\">\n" : "<div class=\"tables\">\n");
        shown.stream()
                .limit(most)
                .forEach(one -> {
                    if (paths == 1) {
                        writeLineChart(one, html);
                    } else {
                        writeHeatMap(one, html);
                    }
                });
        html.raw("</div>\n");
        if (shown.size() > most) {
            html.write(
                    "<p class=\"note\">%s</p>",
                    "Not plotted for lack of space: %s."
                            .formatted(
                                    shown.stream()
                                            .skip(most)
                                            .map(Shown::name)
                                            .collect(Collectors.joining(", "))));
            html.raw("\n");
        }
    }

    private String explanation() {
        return plan.seeds().count() <= 1
                ? "The largest differences come first. Each cell has only one run, so a difference"
                        + " may be noise; use --repeat 10 to find out."
                : "The largest differences come first. Each value is the mean over the runs of a"
                        + " cell, with its 95 % confidence interval. Metrics without a significant"
                        + " difference are omitted.";
    }

    /// The values of a setting, in order of first appearance.
    private List<String> values(int path) {
        var name = paths().get(path);
        return List.copyOf(
                plan.cells().stream()
                        .map(cell -> cell.values().get(name))
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private void writeLineChart(Shown shown, Html html) {
        var points = new ArrayList<SweepChart.Point>();
        var runnable = cells.runnable();
        for (int i = 0; i < runnable.size(); i++) {
            var label = runnable.get(i).cell().values().firstEntry().getValue();
            shown.means()
                    .get(i)
                    .ifPresent(point ->
                            points.add(
                                    new SweepChart.Point(
                                            label, point.mean(), point.low(), point.high())));
        }
        html.raw("<figure class=\"card\"><figcaption>");
        writeTitle(shown, html);
        html.raw("</figcaption>");
        var title = shown.name() + " by " + paths().getFirst();
        html.raw(new SweepChart(title, shown.unit(), points).svg());
        html.raw("<details><summary>Values</summary>");
        var table = html.table("numbers", points).withoutContainer();
        table.writeRows(point -> {
            html.element("td", point.label());
            html.numberCell("", shown.unit().format(point.mean()));
            html.numberCell("", formatInterval(shown.unit(), point.low(), point.high()));
        });
        html.raw("</details></figure>\n");
    }

    private static void writeTitle(Shown shown, Html html) {
        html.element("h3", shown.name());
        if (!shown.identicalStatistics().isEmpty()) {
            html.raw("<p class=\"note\">Identical to ");
            html.text(String.join(", ", shown.identicalStatistics()));
            html.raw("</p>");
        }
    }

    private static String formatInterval(ValueUnit scale, double low, double high) {
        return scale.format(low).equals(scale.format(high))
                ? ""
                : scale.format(low) + " to " + scale.format(high);
    }

    private void writeHeatMap(Shown shown, Html html) {
        var byValues = new HashMap<List<String>, Integer>(); // never iterated
        var runnable = cells.runnable();
        for (int i = 0; i < runnable.size(); i++) {
            byValues.put(List.copyOf(runnable.get(i).cell().values().sequencedValues()), i);
        }
        html.raw("<div class=\"card\">");
        writeTitle(shown, html);
        var table = html.matrix(values(0)).cornerCell().columns(values(1));
        table.caption(paths().get(0) + " ↓   " + paths().get(1) + " →");
        table.writeRows(row -> {
            html.rowHeading(row);
            for (var column : values(1)) {
                var cell = Optional.ofNullable(byValues.get(List.of(row, column)));
                writeCell(shown, cell.flatMap(shown.means()::get), html);
            }
        });
        html.raw("</div>\n");
    }

    private static void writeCell(Shown shown, Optional<Shown.Point> at, Html html) {
        if (at.isEmpty()) {
            html.raw("<td class=\"gap\">–</td>");
            return;
        }
        var point = at.get();
        html.raw("<td class=\"" + CampaignHtml.shadeClass(shown.relativePosition(point)) + "\">");
        html.text(shown.unit().format(point.mean()));
        var interval = formatInterval(shown.unit(), point.low(), point.high());
        if (!interval.isEmpty()) {
            html.element("small", interval);
        }
        html.raw("</td>");
    }

    private void writeTable(List<Shown> shown, Html html) {
        CampaignHtml.writeSectionHeading("Cells", html);
        var columns = shown.subList(0, Math.min(MAX_COLUMNS, shown.size()));
        html.raw("<div class=\"card\">");
        var rows = cells.all().subList(0, Math.min(MAX_ROWS, cells.all().size()));
        var table = html.matrix(rows).columns(paths());
        table.columns(Stream.of(Answer.values()).map(Kind::name).toList());
        table.columns(columns.stream().map(Shown::name).toList());
        var positions = IntStream.range(0, MAX_ROWS).iterator(); // among the cells that ran
        table.writeRows(found -> {
            found.cell().values().sequencedValues().forEach(html::rowHeading);
            if (found.cell().isSkipped()) {
                html.write(
                        "<td class=\"gap\" colspan=\"%s\">skipped: %s</td>",
                        3 + columns.size(), found.cell().skipped());
                return;
            }
            Stream.of(Answer.values()).map(found::count).forEach(it -> html.cell("gap", it));
            int position = positions.nextInt();
            columns.forEach(column -> writeCell(column, column.means().get(position), html));
        });
        if (cells.all().size() > MAX_ROWS) {
            html.element(
                    "p",
                    "… and "
                            + Quantity.count(cells.all().size() - MAX_ROWS, "more cell")
                            + "; see cells.csv.");
        }
        html.raw("</div>\n");
    }

    private void writeCommands(Html html) {
        var runnable = cells.runnable();
        CampaignHtml.writeSectionHeading("Reproduce a run", html);
        html.raw("<div class=\"card\"><p>Run a single cell with any of its seeds:");
        html.raw("</p>\n");
        var first = plan.seeds().part(1, 1).iterator().next();
        for (var found : runnable.subList(0, Math.min(MAX_COMMANDS, runnable.size()))) {
            CampaignHtml.writeCommand("Run", found.cell().replay() + " --seed " + first, html);
        }
        if (runnable.size() > MAX_COMMANDS) {
            html.element(
                    "p",
                    "… and "
                            + Quantity.count(runnable.size() - MAX_COMMANDS, "more cell")
                            + "; see sweep.json for the commands.");
        }
        html.raw("</div>\n");
    }
}
