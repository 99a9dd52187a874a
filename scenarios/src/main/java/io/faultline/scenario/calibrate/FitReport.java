package io.faultline.scenario.calibrate;

import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.chart.CdfChart;
import io.faultline.report.html.Html;
import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Renders the result of `faultline calibrate` as text, JSON or HTML: measured and simulated
/// latency percentiles, whether they differ significantly, and timeouts that would close the gap.
///
/// @param name the name of the scenario
/// @param metric the latency metric that was compared
/// @param suggestions the timeout changes that would explain a difference, best first
public record FitReport(
        String name, String metric, GoodnessOfFit fit, List<TimeoutSuggestion> suggestions) {

    private static final int MAX_SUGGESTIONS = 3;
    private static final double MIN_SHOWN_P_VALUE = 0.001;

    /// With fewer measurements than this, the report warns that the test has little power.
    private static final int SMALL_SAMPLE_SIZE = 10;

    private record Row(String label, String measured, String predicted, String difference) {}

    private List<Row> rows() {
        return List.of(
                row("median", 50),
                row("90th percentile", 90),
                row("longest", 100),
                new Row(
                        "samples",
                        Quantity.count(fit.measured().length),
                        Quantity.count(fit.predicted().length),
                        ""));
    }

    private Row row(String figure, double percent) {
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
                : "p = "
                        + BigDecimal.valueOf(fit.pValue())
                                .round(new MathContext(2))
                                .stripTrailingZeros()
                                .toPlainString();
    }

    private static String setOption(TimeoutSuggestion explanation) {
        return "--set %s=%s".formatted(explanation.path(), explanation.value());
    }

    private List<TimeoutSuggestion> bestSuggestions() {
        return suggestions.stream().limit(MAX_SUGGESTIONS).toList();
    }

    private String suggestionsHeading() {
        return suggestions.isEmpty()
                ? "No single protocol timeout explains the difference."
                : "With one of these settings, the difference would not be significant:";
    }

    public String text() {
        var rows = rows();
        int[] widths =
                IntStream.of(0, 1)
                        .map(column ->
                                rows.stream()
                                        .map(column == 0 ? Row::measured : Row::predicted)
                                        .mapToInt(String::length)
                                        .max()
                                        .orElse(0))
                        .toArray();
        var line =
                "    %-15s  %"
                        + Math.max(widths[0], "measured".length())
                        + "s  %"
                        + Math.max(widths[1], "predicted".length())
                        + "s  %9s";
        var text = new StringBuilder(name + ": " + conclusion() + "\n    " + metric + "\n");
        text.append(line.formatted("", "measured", "predicted", "").stripTrailing()).append('\n');
        for (var row : rows) {
            text.append(
                            line.formatted(
                                            row.label(),
                                            row.measured(),
                                            row.predicted(),
                                            row.difference())
                                    .stripTrailing())
                    .append('\n');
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

    public String json() {
        return new JsonObject()
                .with("scenario", name)
                .with("metric", metric)
                .with("isChance", fit.isInsignificant())
                .with("chance", fit.pValue())
                .with("distance", fit.ksStatistic())
                .with("measured", json(fit.measured()))
                .with("predicted", json(fit.predicted()))
                .with("explanations", suggestions.stream().map(FitReport::json))
                .toIndentedJson();
    }

    private static JsonObject json(double[] times) {
        return new JsonObject()
                .with("count", times.length)
                .with("p50", Math.round(GoodnessOfFit.percentile(50, times)))
                .with("p90", Math.round(GoodnessOfFit.percentile(90, times)))
                .with("max", Math.round(GoodnessOfFit.percentile(100, times)));
    }

    private static JsonObject json(TimeoutSuggestion explanation) {
        return new JsonObject()
                .with("setting", explanation.path())
                .with("today", explanation.currentValue())
                .with("value", explanation.value())
                .with("chance", explanation.fit().pValue());
    }

    /// Renders the HTML report.
    ///
    /// @param scenario the command-line arguments that select the scenario
    public String htmlReport(String scenario) {
        return CampaignHtml.page("Measured and predicted: " + name, html -> write(scenario, html));
    }

    private void write(String scenario, Html html) {
        boolean fits = fit.isInsignificant();
        new Banner(
                        fits ? "held" : "violated",
                        fits ? '✓' : '✗',
                        "measured and predicted",
                        fits ? "Good fit:" : "Poor fit:",
                        name,
                        Character.toUpperCase(conclusion().charAt(0))
                                + conclusion().substring(1)
                                + ".")
                .write(new LinkedHashMap<>(), html);
        CampaignHtml.writeSectionHeading(metric, html);
        html.raw("<div class=\"card\">");
        html.raw(new CdfChart(metric, fit.measured(), fit.predicted()).svg());
        html.raw("</div>\n<div class=\"card\">");
        var table = html.matrix(rows()).cornerCell();
        table.columns(List.of("measured", "predicted", "difference"));
        table.writeRows(row -> {
            html.rowHeading(row.label());
            List.of(row.measured(), row.predicted(), row.difference())
                    .forEach(it -> html.cell("gap", it));
        });
        html.raw("</div>\n");
        if (!fits) {
            CampaignHtml.writeSectionHeading("Settings that would explain the difference", html);
            html.element("p", suggestionsHeading());
            bestSuggestions()
                    .forEach(explanation ->
                            CampaignHtml.writeCommand(
                                    "run",
                                    "./faultline run " + scenario + " " + setOption(explanation),
                                    html));
        }
    }
}
