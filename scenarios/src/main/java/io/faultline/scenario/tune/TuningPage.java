package io.faultline.scenario.tune;

import io.faultline.report.chart.CdfChart;
import io.faultline.report.chart.ParetoChart;
import io.faultline.report.chart.ParetoChart.Point;
import io.faultline.report.chart.ParetoChart.Side;
import io.faultline.report.chart.SilenceHistogram;
import io.faultline.report.chart.ValueUnit;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.compare.ComparedMetric;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Renders `tune.html`, the HTML report of `faultline tune`: the best settings next to the current
/// ones, the significance of the difference, the Pareto front of the trade-offs, and which settings
/// matter.
///
/// @param report the results
/// @param tuner the candidates and their runs
/// @param validation the comparison of the best and the current settings; empty if there was none
/// @param progressText a description of the progress, if tuning is still running
record TuningPage(
        TuningReport report,
        Tuner tuner,
        Optional<HoldoutValidation> validation,
        Optional<String> progressText) {

    static final String NAME = "tune.html";

    private static final int MAX_ROWS = 50;

    String html() {
        return new Page("tune: " + plan().cells().name())
                .reloading(progressText.isPresent())
                .render(this::writeBody);
    }

    private Tuner.Plan plan() {
        return tuner.plan();
    }

    private ParetoSelection selection() {
        return tuner.choice();
    }

    private void writeBody(Html html) {
        writeBanner(html);
        if (report.wording().isPresent()) {
            report.picture().ifPresent(it -> it.write(html));
            if (!report.silences().silences().isEmpty()) {
                new SilenceHistogram(report.silences().silences(), report.silences().timeouts())
                        .write(html);
            }
            new TimeoutPage(report.wording().get()).write(html);
            selection()
                    .chosen()
                    .ifPresent(_ ->
                            html.appendRaw(
                                    "<p class=\"note\">The scenario with this value is <a"
                                            + " href=\"tuned.yaml\">tuned.yaml</a>.</p>\n"));
            return;
        }
        writeNextSteps(html);
        var qualifications = report.qualifications();
        if (!qualifications.isEmpty()) {
            html.appendRaw("<div class=\"card\">");
            qualifications.forEach(sentence -> html.appendElement("p", sentence + "."));
            html.appendRaw("</div>\n");
        }
        var tradeoff = report.timeoutTradeoff();
        tradeoff.ifPresent(it -> it.write(report.silences(), html));
        for (var timeout : plan().derived()) {
            html.section("Latencies behind " + timeout.path());
            timeout.histogram(
                            selection().chosen().map(it -> it.cell().values().get(timeout.path())))
                    .write(html);
        }
        writeSettings(html);
        var curves = new SettingCurves(report, tuner);
        if (curves.hasCurves()) {
            curves.write(html);
        }
        html.folded(() -> writeEvidence(curves, html));
    }

    private void writeEvidence(SettingCurves curves, Html html) {
        // Runs are too short to count a budget's failovers, so their comparison says nothing.
        boolean isOfBudget = plan().budget().isPresent() && report.decidingMetrics().size() == 1;
        validation.filter(_ -> !isOfBudget).ifPresent(it -> validation(it, html));
        if (!curves.hasCurves() && !isOfBudget) {
            writeTradeoffs(html);
        }
        if (!tuner.sensitivities().hasNothingToCompare()) {
            html.section("Which settings matter");
            tuner.sensitivities().write(html);
        }
        html.section("About this tuning");
        var facts = new LinkedHashMap<String, String>();
        facts.put("Goal", plan().goals().isEmpty() ? "none" : joinNames(plan().goals()));
        facts.put("Costs", joinNames(plan().costs()));
        facts.put("Seeds", report.describeSeeds());
        facts.put("Version", report.faultlineVersion());
        CampaignHtml.writeFacts(facts, html);
    }

    private static String joinNames(List<?> things) {
        return things.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private void writeBanner(Html html) {
        var verdict = report.verdict();
        var counts = new LinkedHashMap<String, Long>();
        counts.put("tried", report.triedCount());
        counts.put("pruned early", report.prunedCount());
        counts.put("meet the goal", (long) selection().meetingGoals().size());
        if (plan().answer().isPresent()) {
            counts.clear();
        }
        if (progressText.isPresent()) {
            Banner.inProgress("tune", plan().cells().name(), progressText.get())
                    .write(counts, html);
            return;
        }
        new Banner(
                        switch (verdict) {
                            case BETTER, TODAY -> "held";
                            case UNREACHED -> "violated";
                            case MIXED, UNSURE, INTERRUPTED -> "inconclusive";
                        },
                        switch (verdict) {
                            case BETTER, TODAY -> '✓';
                            case UNREACHED -> '✗';
                            case MIXED, UNSURE, INTERRUPTED -> '?';
                        },
                        "tune",
                        report.verdictName(),
                        plan().cells().name(),
                        report.verdictExplanation())
                .write(counts, html);
    }

    private void writeSettings(Html html) {
        html.section("Best and current settings");
        var rows = new ArrayList<TuningCandidate>();
        rows.add(tuner.current());
        selection().chosen().filter(best -> best != tuner.current()).ifPresent(rows::add);
        html.appendRaw("<div class=\"card\">");
        writeTable(report.listsAllCandidates() ? report.measuredCandidates() : rows, html);
        report.disqualificationNotes().forEach(sentence -> html.appendElement("p", sentence));
        CampaignHtml.writeDefinitions(
                report.decidingMetrics().stream().map(ComparedMetric::name).toList(), html);
        html.appendRaw("</div>\n");
    }

    private void writeTable(List<TuningCandidate> rows, Html html) {
        var table =
                html.matrix(rows)
                        .cornerCell()
                        .matrixColumns(tuner.current().cell().values().keySet());
        table.matrixColumns(report.decidingMetrics().stream().map(ComparedMetric::name).toList());
        table.writeRows(trial -> {
            html.appendRowHeading(candidateLabel(trial));
            trial.cell().values().sequencedValues().forEach(it -> html.appendCell("gap", it));
            for (var figure : report.decidingMetrics()) {
                boolean isMissed =
                        plan().goals().stream()
                                .filter(goal -> goal.metric().equals(figure))
                                .anyMatch(goal -> !goal.isMetBy(tuner.shownRuns(trial)));
                var value = report.written(figure, tuner.shownRuns(trial));
                html.appendCell(isMissed ? "no" : "h-1", value);
            }
        });
        html.appendRaw("\n");
    }

    private void validation(HoldoutValidation proof, Html html) {
        html.section("Significance");
        html.write(
                "<p class=\"look\">%s</p>\n<div class=\"card\">",
                "The best and the current settings were compared on %s that tuning did not use. Runs are paired by seed."
                        .formatted(Quantity.count(plan().confirming().count(), "fresh seed")));
        var table =
                html.matrix(proof.differences())
                        .cornerCell()
                        .matrixColumns(TuningReport.COMPARISON_COLUMNS);
        table.writeRows(difference -> {
            html.appendRowHeading(difference.metric().name());
            report.tableRow(proof, difference).forEach(it -> html.appendCell("gap", it));
        });
        html.appendRaw("</div>\n");
        report.decidingMetrics().stream()
                .filter(figure -> figure.unit() == ValueUnit.TIME)
                .forEach(figure -> writeHistogram(proof, figure, html));
    }

    private static void writeHistogram(HoldoutValidation proof, ComparedMetric figure, Html html) {
        var current = new CdfChart.Sample("current", proof.current().valuesPerRun(figure));
        var best = new CdfChart.Sample("best", proof.best().valuesPerRun(figure));
        if (current.durationsNanos().length == 0 || best.durationsNanos().length == 0) {
            return;
        }
        var title = "Cumulative histogram of " + figure.name();
        html.write("<figure class=\"card\"><figcaption><h3>%s</h3>", title);
        html.appendElement("p", "The share of the fresh seeds whose run has at most this value.");
        html.appendRaw("</figcaption><div class=\"scroll\" tabindex=\"0\">");
        html.appendRaw(new CdfChart(title, current, best).toSvg());
        html.appendRaw("</div></figure>\n");
    }

    private void writeTradeoffs(Html html) {
        html.section("Trade-offs");
        html.write(
                "<p class=\"look\">%s</p>\n",
                "The line is the Pareto front: along it, improving one metric worsens another. The"
                        + " table below lists these settings. The best settings are the knee of the"
                        + " front among those that meet the goal.");
        var figures = plan().comparedMetrics();
        for (int i = 1; i < figures.size(); i++) {
            writeScatterPlot(figures.getFirst(), figures.get(i), html);
        }
        var front = selection().paretoFront();
        html.appendRaw("<div class=\"card\">");
        writeTable(front.subList(0, Math.min(MAX_ROWS, front.size())), html);
        if (front.size() > MAX_ROWS) {
            html.appendElement("p", "… and " + (front.size() - MAX_ROWS) + " more; see tune.json.");
        }
        html.appendRaw("</div>\n");
    }

    private void writeScatterPlot(ComparedMetric across, ComparedMetric up, Html html) {
        var points = new ArrayList<Point>();
        for (var trial : tuner.candidates()) {
            var x = trial.value(across);
            var y = trial.value(up);
            if (x.isPresent() && y.isPresent() && !trial.isDisqualified()) {
                points.add(
                        new Point(
                                x.getAsDouble(),
                                y.getAsDouble(),
                                report.chartRole(trial),
                                candidateLabel(trial)));
            }
        }
        var bound =
                plan().goals().stream()
                        .filter(goal -> goal.metric().equals(across))
                        .mapToDouble(goal -> goal.threshold().bound())
                        .findFirst();
        var drawn = new ParetoChart(chartAxis(across), chartAxis(up), points, bound);
        if (drawn.hasNothingToPlot()) {
            return;
        }
        html.write(
                "<figure class=\"card\"><figcaption><h3>%s</h3><p>%s</p><ul class=\"legend\">",
                up.name() + " against " + across.name(),
                "Vertical axis: " + up.name() + ". Horizontal axis: " + across.name() + ".");
        for (var entry : drawn.legend()) {
            html.appendRaw("<li>" + entry.sign());
            html.appendText(entry.meaning());
            html.appendRaw("</li>");
        }
        html.appendRaw("</ul></figcaption><div class=\"scroll\" tabindex=\"0\">");
        html.appendRaw(drawn.toSvg());
        html.appendRaw("</div></figure>\n");
    }

    private static Side chartAxis(ComparedMetric figure) {
        return new Side(figure.name(), figure.unit());
    }

    /// A candidate's label in charts and tables; candidates on the Pareto front are numbered.
    private String candidateLabel(TuningCandidate trial) {
        return switch (report.chartRole(trial)) {
            case TODAY -> "current";
            case BEST -> "best";
            case FRONT -> Integer.toString(selection().paretoFront().indexOf(trial) + 1);
            case TRIED -> "";
        };
    }

    /// A scenario with a budget of failovers needs no faults, so a run of it may test nothing.
    private void writeNextSteps(Html html) {
        if (progressText.isEmpty() && selection().chosen().isPresent()) {
            html.appendRaw(
                    "<p class=\"note\">The scenario with the best settings is <a"
                            + " href=\"tuned.yaml\">tuned.yaml</a>.</p>\n");
            if (plan().budget().isEmpty()) {
                html.writeCommand("Run the best", selection().chosen().get().cell().replay());
            }
        }
    }
}
