package io.faultline.scenario.tune;

import io.faultline.report.chart.SettingCurve;
import io.faultline.report.html.Html;
import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.sweep.ScalableValue;

import java.util.ArrayList;
import java.util.List;

/// Renders the charts in `tune.html` that plot each goal and cost metric against the varied
/// setting. Used when a single setting of real programs is tuned.
record SettingCurves(TuningReport report, Tuner tuner) {

    /// Whether a single setting of programs was measured at several values.
    boolean hasCurves() {
        return tuner.plan().ofPrograms()
                && tuner.current().cell().values().size() == 1
                && report.measuredCandidates().size() > 1;
    }

    void write(Html html) {
        var setting = tuner.current().cell().values().firstEntry().getKey();
        html.section("Trade-offs");
        html.appendRaw("<div class=\"grid pair\">\n");
        report.decidingMetrics().forEach(figure -> writeCurve(figure, setting, html));
        html.appendRaw("</div>\n");
    }

    private void writeCurve(ComparedMetric figure, String setting, Html html) {
        var points = new ArrayList<SettingCurve.Point>();
        for (var trial : report.measuredCandidates()) {
            var label = trial.cell().values().get(setting);
            trial.value(figure)
                    .ifPresent(value ->
                            points.add(
                                    new SettingCurve.Point(label, value, report.chartRole(trial))));
        }
        if (points.isEmpty()) {
            return;
        }
        List<TuningGoal> goals =
                tuner.plan().goals().stream().filter(it -> it.metric().equals(figure)).toList();
        var bound = goals.stream().mapToDouble(goal -> goal.threshold().bound()).findFirst();
        writeFigure(
                new SettingCurve(
                        figure.name() + " by " + setting,
                        figure.unit(),
                        ScalableValue.axis(
                                setting, points.stream().map(SettingCurve.Point::label).toList()),
                        points,
                        bound),
                (goals.isEmpty() ? "" : "Goal: " + goals.getFirst().threshold().text() + ". ")
                        + (tuner.current().isCumulative(figure)
                                ? "Mean per run."
                                : "All runs of a value are pooled."),
                html);
    }

    static void writeFigure(SettingCurve curve, String caption, Html html) {
        writeFigure(curve.title(), caption, curve.toSvg(), html);
    }

    static void writeFigure(String title, String caption, String svg, Html html) {
        html.appendRaw("<figure class=\"card\"><figcaption>");
        html.write("<h3>%s</h3><p>%s</p></figcaption>", title, caption);
        html.appendRaw(svg);
        html.appendRaw("</figure>\n");
    }
}
