package io.faultline.scenario.tune;

import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.chart.CdfChart;
import io.faultline.report.chart.ParetoChart;
import io.faultline.report.chart.ParetoChart.Point;
import io.faultline.report.chart.ParetoChart.Side;
import io.faultline.report.html.Html;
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
/// @param tuning the candidates and their runs
/// @param proof the comparison of the best and the current settings; empty if there was none
/// @param howFar a description of the progress, if tuning is still running
record TuningPage(
        TuningReport report,
        Tuner tuning,
        Optional<HoldoutValidation> proof,
        Optional<String> howFar) {

    static final String NAME = "tune.html";

    private static final int MOST_ROWS = 50;

    String html() {
        return CampaignHtml.page("tune: " + plan().cells().name(), howFar, this::fill);
    }

    private Tuner.Plan plan() {
        return tuning.plan();
    }

    private ParetoSelection choice() {
        return tuning.choice();
    }

    private void fill(Html html) {
        banner(html);
        var facts = new LinkedHashMap<String, String>();
        facts.put("Goal", plan().goals().isEmpty() ? "none" : names(plan().goals()));
        facts.put("Costs", names(plan().costs()));
        facts.put("Seeds", report.seeds());
        facts.put("Version", report.version());
        CampaignHtml.facts(facts, html);
        for (var timeout : plan().derived()) {
            CampaignHtml.section("Latencies behind " + timeout.path(), html);
            timeout.histogram(choice().chosen().map(it -> it.cell().values().get(timeout.path())))
                    .write(html);
        }
        settings(html);
        var curves = new SettingCurves(report, tuning);
        if (curves.areDrawn()) {
            curves.write(html);
        }
        proof.ifPresent(it -> proof(it, html));
        if (!curves.areDrawn()) {
            tradeoffs(html);
        }
        if (!tuning.influences().isEmpty()) {
            CampaignHtml.section("Which settings matter", html);
            tuning.influences().write(html);
        }
        next(html);
    }

    private static String names(List<?> things) {
        return things.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private void banner(Html html) {
        var verdict = report.verdict();
        var counts = new LinkedHashMap<String, Long>();
        counts.put("tried", report.tried());
        counts.put("pruned early", report.givenUp());
        counts.put("meet the goal", (long) choice().reached().size());
        if (howFar.isPresent()) {
            Banner.unfinished("tune", plan().cells().name(), howFar.get()).write(counts, html);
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
                        report.word(),
                        plan().cells().name(),
                        report.sentence())
                .write(counts, html);
    }

    private void settings(Html html) {
        CampaignHtml.section("Best and current settings", html);
        var rows = new ArrayList<TuningCandidate>();
        rows.add(tuning.today());
        choice().chosen().filter(best -> best != tuning.today()).ifPresent(rows::add);
        html.raw("<div class=\"card\">");
        table(report.listsAll() ? report.byValue() : rows, html);
        report.disqualified().forEach(sentence -> html.element("p", sentence));
        CampaignHtml.meanings(report.judged().stream().map(ComparedMetric::name).toList(), html);
        html.raw("</div>\n");
    }

    private void table(List<TuningCandidate> rows, Html html) {
        var table = html.matrix(rows).corner().columns(tuning.today().cell().values().keySet());
        table.columns(report.judged().stream().map(ComparedMetric::name).toList());
        table.rows(trial -> {
            html.rowHeading(name(trial));
            trial.cell().values().sequencedValues().forEach(it -> html.cell("gap", it));
            for (var figure : report.judged()) {
                boolean isMissed =
                        plan().goals().stream()
                                .filter(goal -> goal.figure().equals(figure))
                                .anyMatch(goal -> !goal.isReached(trial));
                var value = TuningReport.written(figure, trial.value(figure));
                html.cell(isMissed ? "no" : "h-1", value);
            }
        });
        html.raw("\n");
    }

    private void proof(HoldoutValidation proof, Html html) {
        CampaignHtml.section("Significance", html);
        html.write(
                "<p class=\"look\">%s</p>",
                "The best and the current settings were compared on %s that tuning did not use. Runs are paired by seed."
                        .formatted(Quantity.count(plan().confirming().count(), "fresh seed")));
        html.raw("\n<div class=\"card\">");
        var table = html.matrix(proof.differences()).corner().columns(TuningReport.COLUMNS);
        table.rows(difference -> {
            html.rowHeading(difference.figure().name());
            report.row(proof, difference).forEach(it -> html.cell("gap", it));
        });
        html.raw("</div>\n");
        report.judged().stream()
                .filter(figure -> figure.unit() == ComparedMetric.Unit.TIME)
                .forEach(figure -> histogram(proof, figure, html));
    }

    private static void histogram(HoldoutValidation proof, ComparedMetric figure, Html html) {
        var current = new CdfChart.Sample("current", proof.today().values(figure));
        var best = new CdfChart.Sample("best", proof.best().values(figure));
        if (current.times().length == 0 || best.times().length == 0) {
            return;
        }
        var title = "Cumulative histogram of " + figure.name();
        html.raw("<figure class=\"card\"><figcaption>");
        html.element("h3", title);
        html.element("p", "The share of the fresh seeds whose run has at most this value.");
        html.raw("</figcaption><div class=\"scroll\" tabindex=\"0\">");
        html.raw(new CdfChart(title, current, best).svg());
        html.raw("</div></figure>\n");
    }

    private void tradeoffs(Html html) {
        CampaignHtml.section("Trade-offs", html);
        html.write(
                "<p class=\"look\">%s</p>",
                "The line is the Pareto front: along it, improving one metric worsens another. The"
                        + " table below lists these settings. The best settings are the knee of the"
                        + " front among those that meet the goal.");
        html.raw("\n");
        var figures = plan().figures();
        for (int i = 1; i < figures.size(); i++) {
            figure(figures.getFirst(), figures.get(i), html);
        }
        var front = choice().front();
        html.raw("<div class=\"card\">");
        table(front.subList(0, Math.min(MOST_ROWS, front.size())), html);
        if (front.size() > MOST_ROWS) {
            html.element("p", "… and " + (front.size() - MOST_ROWS) + " more; see tune.json.");
        }
        html.raw("</div>\n");
    }

    private void figure(ComparedMetric across, ComparedMetric up, Html html) {
        var points = new ArrayList<Point>();
        for (var trial : tuning.trials()) {
            var x = trial.value(across);
            var y = trial.value(up);
            if (x.isPresent() && y.isPresent() && !trial.isDisqualified()) {
                points.add(
                        new Point(
                                x.getAsDouble(), y.getAsDouble(), report.role(trial), name(trial)));
            }
        }
        var bound =
                plan().goals().stream()
                        .filter(goal -> goal.figure().equals(across))
                        .mapToDouble(goal -> goal.threshold().bound())
                        .findFirst();
        var drawn = new ParetoChart(side(across), side(up), points, bound);
        if (drawn.isEmpty()) {
            return;
        }
        html.raw("<figure class=\"card\"><figcaption>");
        html.element("h3", up.name() + " against " + across.name());
        html.element(
                "p", "Vertical axis: " + up.name() + ". Horizontal axis: " + across.name() + ".");
        html.raw("<ul class=\"legend\">");
        for (var entry : drawn.legend()) {
            html.raw("<li>" + entry.sign());
            html.text(entry.meaning());
            html.raw("</li>");
        }
        html.raw("</ul></figcaption><div class=\"scroll\" tabindex=\"0\">");
        html.raw(drawn.svg());
        html.raw("</div></figure>\n");
    }

    private static Side side(ComparedMetric figure) {
        return new Side(figure.name(), TuningReport.scale(figure));
    }

    /// A candidate's label in charts and tables; candidates on the Pareto front are numbered.
    private String name(TuningCandidate trial) {
        return switch (report.role(trial)) {
            case TODAY -> "current";
            case BEST -> "best";
            case FRONT -> Integer.toString(choice().front().indexOf(trial) + 1);
            case TRIED -> "";
        };
    }

    private void next(Html html) {
        CampaignHtml.section("Next steps", html);
        html.raw("<div class=\"card\">");
        choice().chosen()
                .ifPresent(best -> {
                    html.element("p", "The best settings are in tuned.yaml, next to this report.");
                    CampaignHtml.command("Run", best.cell().replay(), html);
                });
        CampaignHtml.command("Current", tuning.today().cell().replay(), html);
        html.raw("</div>\n");
    }
}
