package io.faultline.scenario.sweep;

import io.faultline.model.Kind;
import io.faultline.report.chart.SweepChart;
import io.faultline.report.chart.ValueUnit;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.page.CampaignHtml.Banner;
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
    private static final int MAX_COMMANDS = 100;
    private static final int OPEN_ROWS = 16;
    private static final int OPEN_CHARTS = 3;

    /// The chart data of one statistic.
    ///
    /// @param identicalStatistics the names of other statistics with identical values
    /// @param meansByCell by cell index; empty where a cell has no value
    private record Shown(
            String statisticName,
            List<String> identicalStatistics,
            ValueUnit unit,
            List<Optional<Point>> meansByCell) {

        /// @param lowerBound the lower confidence bound; the mean itself if there is no interval
        record Point(double mean, double lowerBound, double upperBound) {}

        static Shown of(MetricDifference contrast) {
            return new Shown(
                    contrast.statisticName(),
                    contrast.identicalStatistics(),
                    contrast.unit(),
                    contrast.statisticByCell().stream()
                            .map(cell ->
                                    cell.map(number -> {
                                        var interval = contrast.confidenceInterval(number);
                                        return new Point(
                                                number.mean(), interval.low(), interval.high());
                                    }))
                            .toList());
        }

        /// The fraction of runs with a violation, unless it is the same in all cells.
        static Optional<Shown> ofViolationRate(List<Found> cells) {
            var shares = new ArrayList<Optional<Point>>();
            for (var found : cells) {
                double share = (double) found.count(Answer.VIOLATED) / found.conclusive();
                shares.add(found.violated().map(it -> new Point(share, it.low(), it.high())));
            }
            return shares.stream().flatMap(Optional::stream).map(Point::mean).distinct().count() > 1
                    ? Optional.of(new Shown("violation rate", List.of(), ValueUnit.SHARE, shares))
                    : Optional.empty();
        }

        /// A point's position between the smallest and the largest mean, from 0 to 1.
        double relativePosition(Point point) {
            var all = meansByCell.stream().flatMap(Optional::stream).mapToDouble(Point::mean);
            var ends = all.summaryStatistics();
            double span = ends.getMax() - ends.getMin();
            return span == 0 ? 0 : (point.mean() - ends.getMin()) / span;
        }
    }

    String html() {
        return new Page("sweep: " + plan.name())
                .reloading(progress.isPresent())
                .render(this::writeBody);
    }

    private void writeBody(Html html) {
        writeBanner(html);
        var shown = new ArrayList<Shown>();
        Shown.ofViolationRate(cells.runnable()).ifPresent(shown::add);
        metricDifferences.stream().map(Shown::of).forEach(shown::add);
        writeDifferences(shown, html);
        html.foldedUnless(cells.all().size() <= OPEN_ROWS, () -> writeTable(shown, html));
        html.folded(() -> {
            if (!report.sensitivities().hasNothingToCompare()) {
                html.section("Which settings matter");
                report.sensitivities().write(html);
            }
            new LatencyTables(
                            cells.runnable(),
                            metricDifferences.stream()
                                    .map(MetricDifference::metric)
                                    .distinct()
                                    .limit(MAX_COLUMNS)
                                    .toList())
                    .write(html);
            writeCommands(html);
            html.section("About this sweep");
            var facts = new LinkedHashMap<String, String>();
            facts.put("Runs", report.headline(progress.isPresent()));
            report.describeExcludedCells().ifPresent(text -> facts.put("Excluded", text));
            facts.put("Version", report.faultlineVersion());
            facts.put(
                    "Files",
                    "cells.csv has the metrics per cell, runs.csv those per run, and sweep.json"
                            + " both");
            CampaignHtml.writeFacts(facts, html);
            CampaignHtml.writeDefinitions(shown.stream().map(Shown::statisticName).toList(), html);
        });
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
        var failure = report.failure();
        if (failure.isPresent()) {
            var status = failure.get().status();
            new Banner(
                            Kind.name(status.tone()),
                            status.tone().mark(),
                            "sweep",
                            Html.capitalise(status.word()),
                            plan.name(),
                            failure.get()
                                    .reason()
                                    .map(Html::capitalise)
                                    .map(Html::withFullStop)
                                    .orElseGet(this::interpretation))
                    .write(counts, html);
            return;
        }
        boolean hasProved = cells.all().stream().anyMatch(found -> found.conclusive() > 0);
        new Banner(
                        hasProved ? "neutral" : "inconclusive",
                        hasProved ? '≠' : '?',
                        "sweep",
                        "Sweep",
                        plan.name(),
                        (hasProved
                                        ? ""
                                        : "No run was conclusive, so it is unknown whether the"
                                                + " expectations hold. ")
                                + interpretation())
                .write(
                        counts,
                        Stream.concat(
                                        Stream.of(
                                                "varied: " + String.join(", ", plan.variedPaths())),
                                        report.describeViolations().stream())
                                .map(it -> Html.capitalise(it) + ".")
                                .toList(),
                        html);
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
        return "%s between the cells; largest differences: %s."
                .formatted(
                        metricDifferences.size() == 1
                                ? "1 metric differs"
                                : Quantity.count(metricDifferences.size()) + " metrics differ",
                        metricDifferences.stream()
                                .limit(3)
                                .map(MetricDifference::metric)
                                .collect(Collectors.joining(", ")));
    }

    private void writeDifferences(List<Shown> shown, Html html) {
        int paths = plan.variedPaths().size();
        long rows = distinctValuesOfSetting(0).size();
        long columns = paths == 2 ? distinctValuesOfSetting(1).size() : 1;
        // For a Latin hypercube sample, most of a heat map would be empty.
        boolean isMap = paths == 2 && rows * columns <= 2L * plan.cells().size();
        if (shown.isEmpty() || cells.compared() < 2) {
            return;
        }
        html.section("Differences between cells");
        html.write("<p class=\"look\">%s</p>\n", readingGuide());
        if (paths > 1 && !isMap) {
            return;
        }
        long most =
                paths == 1
                        ? MAX_CHARTS
                        : Math.max(1, MAX_HEAT_MAP_CELLS / Math.max(1, rows * columns));
        var drawn = shown.stream().limit(most).toList();
        int open = Math.min(drawn.size(), rows > OPEN_ROWS ? 1 : OPEN_CHARTS);
        writeCharts(drawn.subList(0, open), html);
        if (drawn.size() > open) {
            html.write(
                    "<details><summary>%s</summary>",
                    Quantity.count(drawn.size() - open, "more metric"));
            writeCharts(drawn.subList(open, drawn.size()), html);
            html.appendRaw("</details>\n");
        }
        if (shown.size() > most) {
            html.write(
                    "<p class=\"note\">%s</p>\n",
                    "Not plotted for lack of space: %s."
                            .formatted(
                                    shown.stream()
                                            .skip(most)
                                            .map(Shown::statisticName)
                                            .collect(Collectors.joining(", "))));
        }
    }

    private void writeCharts(List<Shown> shown, Html html) {
        boolean areLines = plan.variedPaths().size() == 1;
        html.appendRaw(areLines ? "<div class=\"grid\">\n" : "<div class=\"tables\">\n");
        for (var one : shown) {
            if (areLines) {
                writeLineChart(one, html);
            } else {
                writeHeatMap(one, html);
            }
        }
        html.appendRaw("</div>\n");
    }

    private String readingGuide() {
        return plan.seeds().count() <= 1
                ? "The largest differences come first. Each cell has only one run, so a difference"
                        + " may be noise; use --repeat 10 to find out."
                : "The largest differences come first. Each value is the mean over the runs of a"
                        + " cell, with its 95 % confidence interval. Metrics without a significant"
                        + " difference are omitted.";
    }

    /// The values of a setting, in order of first appearance.
    private List<String> distinctValuesOfSetting(int path) {
        var name = plan.variedPaths().get(path);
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
            shown.meansByCell()
                    .get(i)
                    .ifPresent(point ->
                            points.add(
                                    new SweepChart.Point(
                                            label,
                                            point.mean(),
                                            point.lowerBound(),
                                            point.upperBound())));
        }
        html.appendRaw("<figure class=\"card\"><figcaption>");
        writeTitle(shown, html);
        html.appendRaw("</figcaption>");
        var title = shown.statisticName() + " by " + plan.variedPaths().getFirst();
        html.appendRaw(
                new SweepChart(
                                title,
                                shown.unit(),
                                ScalableValue.axis(
                                        plan.variedPaths().getFirst(),
                                        points.stream().map(SweepChart.Point::label).toList()),
                                points)
                        .toSvg());
        html.appendRaw("<details><summary>Values</summary>");
        var table = html.startTable("numbers", points).withoutContainer();
        table.writeRows(point -> {
            html.appendElement("td", point.label());
            html.numberCell("", shown.unit().format(point.mean()));
            html.numberCell(
                    "",
                    MetricDifference.formatInterval(
                            shown.unit(), point.errorBarLow(), point.errorBarHigh()));
        });
        html.appendRaw("</details></figure>\n");
    }

    private static void writeTitle(Shown shown, Html html) {
        html.appendElement("h3", shown.statisticName());
        if (!shown.identicalStatistics().isEmpty()) {
            var others = String.join(", ", shown.identicalStatistics());
            html.write("<p class=\"note\">Identical to %s</p>", others);
        }
    }

    private void writeHeatMap(Shown shown, Html html) {
        var byValues = new HashMap<List<String>, Integer>(); // never iterated
        var runnable = cells.runnable();
        for (int i = 0; i < runnable.size(); i++) {
            byValues.put(List.copyOf(runnable.get(i).cell().values().sequencedValues()), i);
        }
        html.appendRaw("<div class=\"card\">");
        writeTitle(shown, html);
        var table =
                html.matrix(distinctValuesOfSetting(0))
                        .cornerCell()
                        .matrixColumns(distinctValuesOfSetting(1));
        table.caption(plan.variedPaths().get(0) + " ↓   " + plan.variedPaths().get(1) + " →");
        table.writeRows(row -> {
            html.appendRowHeading(row);
            for (var column : distinctValuesOfSetting(1)) {
                var cell = Optional.ofNullable(byValues.get(List.of(row, column)));
                writeCell(shown, cell.flatMap(shown.meansByCell()::get), html);
            }
        });
        html.appendRaw("</div>\n");
    }

    private static void writeCell(Shown shown, Optional<Shown.Point> at, Html html) {
        if (at.isEmpty()) {
            html.appendRaw("<td class=\"gap\">–</td>");
            return;
        }
        var point = at.get();
        html.appendRaw(
                "<td class=\"" + CampaignHtml.shadeClass(shown.relativePosition(point)) + "\">");
        html.appendText(shown.unit().format(point.mean()));
        var interval =
                MetricDifference.formatInterval(
                        shown.unit(), point.lowerBound(), point.upperBound());
        if (!interval.isEmpty()) {
            html.appendElement("small", interval);
        }
        html.appendRaw("</td>");
    }

    private void writeTable(List<Shown> shown, Html html) {
        html.section("Cells");
        var columns = shown.subList(0, Math.min(MAX_COLUMNS, shown.size()));
        html.appendRaw("<div class=\"card\">");
        var rows = cells.all().subList(0, Math.min(MAX_ROWS, cells.all().size()));
        var table = html.matrix(rows).matrixColumns(plan.variedPaths());
        table.matrixColumns(Stream.of(Answer.values()).map(Kind::name).toList());
        table.matrixColumns(columns.stream().map(Shown::statisticName).toList());
        var positions = IntStream.range(0, MAX_ROWS).iterator(); // among the cells that ran
        table.writeRows(found -> {
            found.cell().values().sequencedValues().forEach(html::appendRowHeading);
            if (found.cell().isSkipped()) {
                html.write(
                        "<td class=\"gap\" colspan=\"%s\">skipped: %s</td>",
                        3 + columns.size(), found.cell().skipped());
                return;
            }
            Stream.of(Answer.values()).map(found::count).forEach(it -> html.appendCell("gap", it));
            int position = positions.nextInt();
            columns.forEach(column -> writeCell(column, column.meansByCell().get(position), html));
        });
        if (cells.all().size() > MAX_ROWS) {
            html.appendElement(
                    "p",
                    "… and "
                            + Quantity.count(cells.all().size() - MAX_ROWS, "more cell")
                            + "; see cells.csv.");
        }
        html.appendRaw("</div>\n");
    }

    private void writeCommands(Html html) {
        var runnable = cells.runnable();
        html.section("Reproduce a run");
        html.appendRaw(
                "<div class=\"card\"><p>Each repeats a run of one cell: one that violated a check,"
                        + " if any did.</p>\n");

        for (var found : runnable.subList(0, Math.min(MAX_COMMANDS, runnable.size()))) {
            found.replay().ifPresent(it -> html.writeCommand("Run", it));
        }
        if (runnable.size() > MAX_COMMANDS) {
            html.appendElement(
                    "p",
                    "… and "
                            + Quantity.count(runnable.size() - MAX_COMMANDS, "more cell")
                            + "; see sweep.json for the commands.");
        }
        html.appendRaw("</div>\n");
    }
}
