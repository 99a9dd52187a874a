package io.faultline.scenario.tune;

import io.faultline.report.CampaignHtml;
import io.faultline.report.chart.SettingCurve;
import io.faultline.report.html.Html;
import io.faultline.scenario.compare.ComparedMetric;

import java.util.ArrayList;
import java.util.List;

/// Renders the charts in `tune.html` that plot each goal and cost metric against the varied
/// setting. Used when a single setting of real programs is tuned.
record SettingCurves(TuningReport report, Tuner tuning) {

    /// Whether a single setting of programs was measured at several values.
    boolean hasCurves() {
        return tuning.plan().ofPrograms()
                && tuning.current().cell().values().size() == 1
                && report.measuredCandidates().size() > 1;
    }

    void write(Html html) {
        var setting = tuning.current().cell().values().firstEntry().getKey();
        CampaignHtml.writeSectionHeading("Trade-offs", html);
        html.raw("<div class=\"grid pair\">\n");
        report.decidingMetrics().forEach(figure -> writeCurve(figure, setting, html));
        html.raw("</div>\n");
    }

    private void writeCurve(ComparedMetric figure, String setting, Html html) {
        var points = new ArrayList<SettingCurve.Point>();
        for (var trial : report.measuredCandidates()) {
            var label = trial.cell().values().get(setting);
            trial.value(figure)
                    .ifPresent(value ->
                            points.add(new SettingCurve.Point(label, value, report.role(trial))));
        }
        if (points.isEmpty()) {
            return;
        }
        List<TuningGoal> goals =
                tuning.plan().goals().stream().filter(it -> it.metric().equals(figure)).toList();
        var bound = goals.stream().mapToDouble(goal -> goal.threshold().bound()).findFirst();
        var title = figure.name() + " by " + setting;
        html.raw("<figure class=\"card\"><figcaption>");
        html.element("h3", title);
        html.element(
                "p",
                (goals.isEmpty() ? "" : "Goal: " + goals.getFirst().threshold().text() + ". ")
                        + (tuning.current().isCounted(figure)
                                ? "Mean per run."
                                : "All runs of a value are pooled."));
        html.raw("</figcaption>");
        html.raw(new SettingCurve(title, TuningReport.valueUnit(figure), points, bound).svg());
        html.raw("</figure>\n");
    }
}
