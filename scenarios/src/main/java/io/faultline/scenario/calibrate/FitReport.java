package io.faultline.scenario.calibrate;

import io.faultline.report.chart.CdfChart;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.json.JsonObject;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.format.Numbers;

import java.util.List;
import java.util.Locale;

/// Renders the result of `faultline calibrate` as text, JSON or HTML: measured and simulated
/// latency percentiles, whether they differ significantly, and timeouts that would close the gap.
///
/// @param scenarioName the name of the scenario
/// @param metric the latency metric that was compared
/// @param suggestions the timeout changes that would explain a difference, best first
public record FitReport(
        String scenarioName,
        String metric,
        GoodnessOfFit fit,
        List<TimeoutSuggestion> suggestions) {

    private static final int MAX_SUGGESTIONS = 3;
    private static final double MIN_SHOWN_P_VALUE = 0.001;

    /// With fewer measurements than this, the report warns that the test has little power.
    private static final int SMALL_SAMPLE_SIZE = 10;

    private record Row(String label, String measured, String predicted, String difference) {}

    private List<Row> percentileRows() {
        return List.of(
                percentileRow("median", 50),
                percentileRow("90th percentile", 90),
                percentileRow("longest", 100),
                new Row(
                        "samples",
                        Quantity.count(fit.measured().length),
                        Quantity.count(fit.predicted().length),
                        ""));
    }

    private Row percentileRow(String figure, double percent) {
        return new Row(
                figure,
                Quantity.time(Math.round(GoodnessOfFit.percentile(percent, fit.measured()))),
                Quantity.time(Math.round(GoodnessOfFit.percentile(percent, fit.predicted()))),
                String.format(Locale.ROOT, "%+.1f %%", 100 * fit.relativeError(percent)));
    }

    private String conclusion() {
        return (fit.isInsignificant()
                        ? "the difference is not significant"
                        : "the difference is significant")
                + " ("
                + formatPValue(fit)
                + ")";
    }

    private static String formatPValue(GoodnessOfFit fit) {
        return fit.pValue() < MIN_SHOWN_P_VALUE
                ? "p < 0.001"
                : "p = " + Numbers.significant(fit.pValue(), 2);
    }

    private static String setOption(TimeoutSuggestion explanation) {
        return "--set %s=%s".formatted(explanation.settingPath(), explanation.value());
    }

    private List<TimeoutSuggestion> bestSuggestions() {
        return suggestions.stream().limit(MAX_SUGGESTIONS).toList();
    }

    private String suggestionsHeading() {
        return suggestions.isEmpty()
                ? "No single protocol timeout explains the difference."
                : "With one of these settings, the difference would not be significant:";
    }

    public String formatText() {
        var rows = percentileRows();
        int measuredWidth = "measured".length();
        int predictedWidth = "predicted".length();
        for (var row : rows) {
            measuredWidth = Math.max(measuredWidth, row.measured().length());
            predictedWidth = Math.max(predictedWidth, row.predicted().length());
        }
        var line = "    %-15s  %" + measuredWidth + "s  %" + predictedWidth + "s  %9s";
        var text = new StringBuilder(scenarioName + ": " + conclusion() + "\n    " + metric + "\n");
        text.append(line.formatted("", "measured", "predicted", "").stripTrailing()).append('\n');
        for (var row : rows) {
            var cells =
                    line.formatted(row.label(), row.measured(), row.predicted(), row.difference());
            text.append(cells.stripTrailing()).append('\n');
        }
        if (fit.isInsignificant() && fit.measured().length < SMALL_SAMPLE_SIZE) {
            text.append(
                    "    With this few measurements, only large differences can be detected.\n");
        }
        if (!fit.isInsignificant()) {
            text.append("    ").append(suggestionsHeading()).append('\n');
            for (var explanation : bestSuggestions()) {
                text.append(
                        "      %s  (currently %s; %s)\n"
                                .formatted(
                                        setOption(explanation),
                                        explanation.currentValue(),
                                        formatPValue(explanation.fit())));
            }
        }
        return text.toString();
    }

    public String toJson() {
        return new JsonObject()
                .with("scenario", scenarioName)
                .with("metric", metric)
                .with("isChance", fit.isInsignificant())
                .with("chance", fit.pValue())
                .with("distance", fit.ksStatistic())
                .with("measured", toJson(fit.measured()))
                .with("predicted", toJson(fit.predicted()))
                .with("explanations", suggestions.stream().map(FitReport::toJson))
                .toIndentedJson();
    }

    private static JsonObject toJson(double[] times) {
        return new JsonObject()
                .with("count", times.length)
                .with("p50", Math.round(GoodnessOfFit.percentile(50, times)))
                .with("p90", Math.round(GoodnessOfFit.percentile(90, times)))
                .with("max", Math.round(GoodnessOfFit.percentile(100, times)));
    }

    private static JsonObject toJson(TimeoutSuggestion explanation) {
        return new JsonObject()
                .with("setting", explanation.settingPath())
                .with("today", explanation.currentValue())
                .with("value", explanation.value())
                .with("chance", explanation.fit().pValue());
    }

    /// Renders the HTML report.
    ///
    /// @param scenario the command-line arguments that select the scenario
    public String htmlReport(String scenario) {
        return new Page("Measured and predicted: " + scenarioName)
                .render(html -> writeHtml(scenario, html));
    }

    private void writeHtml(String scenario, Html html) {
        boolean fits = fit.isInsignificant();
        new Banner(
                        fits ? "held" : "violated",
                        fits ? '✓' : '✗',
                        "measured and predicted",
                        fits ? "Good fit:" : "Poor fit:",
                        scenarioName,
                        Character.toUpperCase(conclusion().charAt(0))
                                + conclusion().substring(1)
                                + ".")
                .write(List.of(), html);
        html.section(metric);
        html.appendRaw("<div class=\"card\">");
        html.appendRaw(new CdfChart(metric, fit.measured(), fit.predicted()).toSvg());
        html.appendRaw("</div>\n<div class=\"card\">");
        var table = html.matrix(percentileRows()).cornerCell();
        table.matrixColumns(List.of("measured", "predicted", "difference"));
        table.writeRows(row -> {
            html.appendRowHeading(row.label());
            List.of(row.measured(), row.predicted(), row.difference())
                    .forEach(it -> html.appendCell("gap", it));
        });
        html.appendRaw("</div>\n");
        if (!fits) {
            html.section("Settings that would explain the difference");
            html.appendElement("p", suggestionsHeading());
            bestSuggestions()
                    .forEach(explanation ->
                            html.writeCommand(
                                    "run",
                                    "./faultline run " + scenario + " " + setOption(explanation)));
        }
    }
}
