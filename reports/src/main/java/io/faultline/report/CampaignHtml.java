package io.faultline.report;

import io.faultline.report.chart.ClusterCard;
import io.faultline.report.chart.ClusterMap;
import io.faultline.report.html.Html;
import io.faultline.report.html.TimestampFormat;
import io.faultline.report.metric.Metric;
import io.faultline.report.text.Quantity;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// Building blocks (banner, fact list, copyable commands, small bar charts) of the HTML reports
/// that cover many runs, in the same style as the report of a single run.
public final class CampaignHtml {

    private static final int SHADES = 6;

    private CampaignHtml() {}

    /// Renders a self-contained document.
    public static String page(String title, Consumer<Html> main) {
        return Html.page(
                title + " – Faultline",
                Html.resource("report.css") + Html.resource("campaign.css"),
                List.of(Html.resource("campaign.js")),
                Optional.empty(),
                main);
    }

    /// Renders a document that, while its campaign is in progress, reloads itself every few seconds
    /// until the final report replaces it.
    ///
    /// @param howFar the progress; empty once the campaign has finished
    public static String page(String title, Optional<String> howFar, Consumer<Html> main) {
        return howFar.isEmpty()
                ? page(title, main)
                : Html.inProgressPage(
                        title + " – Faultline",
                        Html.resource("report.css") + Html.resource("campaign.css"),
                        List.of(Html.resource("campaign.js")),
                        main);
    }

    /// The headline of a report.
    ///
    /// @param tone `held`, `violated`, `inconclusive` or `neutral`
    /// @param mark a symbol for the tone, hidden from screen readers
    /// @param reportKind the kind of report
    /// @param resultLabel the result
    /// @param name the subject of the report
    /// @param sentence an explanation of the result
    public record Banner(
            String tone,
            char mark,
            String reportKind,
            String resultLabel,
            String name,
            String sentence) {

        /// The banner of a campaign in progress.
        ///
        /// @param howFar the progress
        public static Banner inProgress(String about, String name, String howFar) {
            return new Banner(
                    "neutral",
                    '…',
                    about,
                    "Unfinished",
                    name,
                    howFar + ". This report shows the results so far and refreshes automatically.");
        }

        /// @param counts numbers to show beside the headline, by label
        public void write(SequencedMap<String, Long> counts, Html html) {
            html.raw("<header class=\"banner " + tone + "\">\n");
            html.raw("<div class=\"mark\" aria-hidden=\"true\">" + mark + "</div>");
            html.raw("<div><p class=\"kicker\">Faultline · ");
            html.text(reportKind);
            html.raw("</p>\n<h1><span class=\"word\">");
            html.text(resultLabel);
            html.raw("</span> ");
            html.text(name);
            html.raw("</h1>\n");
            html.element("p", sentence);
            html.raw("</div>\n");
            if (!counts.isEmpty()) {
                html.raw("<div class=\"tally\">");
                counts.forEach((what, count) -> {
                    html.raw("<div class=\"none\">");
                    html.element("b", Quantity.count(count));
                    html.element("span", what);
                    html.raw("</div>");
                });
                html.raw("</div>\n");
            }
            html.raw("</header>\n");
        }
    }

    /// Writes a list of short facts, one per line.
    public static void writeFacts(SequencedMap<String, String> facts, Html html) {
        html.raw("<dl class=\"facts\">");
        facts.forEach((name, value) -> {
            html.raw("<div class=\"wide\">");
            html.element("dt", name);
            html.element("dd", value);
            html.raw("</div>\n");
        });
        html.raw("</dl>\n");
    }

    /// Writes the cluster diagram of a system that has not run yet.
    public static void writeClusterDiagram(ClusterMap map, Html html) {
        new ClusterCard(map, new TimestampFormat(false)).write(html);
    }

    /// Writes a collapsed list of metric definitions.
    ///
    /// @param figures metric names, with or without statistics and tags
    public static void writeDefinitions(Collection<String> figures, Html html) {
        var keys = figures.stream().map(name -> name.replaceFirst("[{ ].*", "")).toList();
        var metrics = Metric.all().stream().filter(it -> keys.contains(it.key())).toList();
        if (!metrics.isEmpty()) {
            html.raw("<details><summary>Metric definitions</summary><dl class=\"meanings\">");
            for (var metric : metrics) {
                html.raw("<dt><code>");
                html.text(metric.key());
                html.raw("</code></dt>");
                html.element("dd", Html.capitalise(metric.description()) + ".");
            }
            html.raw("</dl></details>\n");
        }
    }

    /// Writes a section heading.
    public static void writeSectionHeading(String title, Html html) {
        html.element("h2", title);
        html.raw("\n");
    }

    /// Writes a command with a copy button.
    ///
    /// @param what a one-word label
    public static void writeCommand(String what, String command, Html html) {
        html.raw("<div class=\"command\">");
        html.write("<span class=\"what\">%s</span>", what);
        html.element("code", command);
        writeCopyButton(what, html);
        html.raw("</div>\n");
    }

    /// Writes a multi-line text with a copy button.
    ///
    /// @param what the label of the text
    public static void writeCopyableText(String what, String text, Html html) {
        html.raw("<div class=\"text\">");
        html.element("pre", text);
        writeCopyButton(what, html);
        html.raw("</div>\n");
    }

    private static void writeCopyButton(String what, Html html) {
        html.raw("<button type=\"button\" data-copy hidden aria-label=\"Copy: ");
        html.text(what);
        html.raw("\">Copy</button>");
    }

    /// The CSS class of a heat map cell: the larger the fraction, the darker the cell.
    ///
    /// @param share in [0, 1]
    public static String shadeClass(double share) {
        return "h-" + Math.clamp(1 + (int) (share * SHADES), 1, SHADES);
    }

    /// Writes a small histogram, with the lowest bin on the left.
    public static void distribution(long[] counts, Html html) {
        long most = Math.max(1, Arrays.stream(counts).max().orElse(0));
        html.raw("<svg class=\"spread\" viewBox=\"0 0 " + counts.length + " 100\"");
        html.raw(" preserveAspectRatio=\"none\" aria-hidden=\"true\">");
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                // A minimum height keeps rare values visible.
                long height = Math.max(8, 100 * counts[i] / most);
                html.raw("<rect class=\"f-curve-4\" x=\"" + i + "\" y=\"" + (100 - height));
                html.raw("\" width=\"1\" height=\"" + height + "\"/>");
            }
        }
        html.raw("</svg>");
    }

    /// Writes a bar that fills a fraction of its cell.
    ///
    /// @param share in [0, 1]
    public static void writeBar(double share, Html html) {
        html.raw("<svg viewBox=\"0 0 1000 10\" preserveAspectRatio=\"none\" aria-hidden=\"true\">");
        html.raw("<rect class=\"f-curve-4\" height=\"10\" width=\"");
        html.raw(Math.round(1000 * share) + "\"/></svg>");
    }
}
