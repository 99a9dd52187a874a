package io.faultline.report.page;

import io.faultline.report.chart.ClusterCard;
import io.faultline.report.chart.ClusterMap;
import io.faultline.report.html.Html;
import io.faultline.report.html.TimestampFormat;
import io.faultline.report.metric.Metric;
import io.faultline.report.text.Quantity;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Building blocks (banner, fact list, small bar charts) of the HTML reports that cover many runs,
/// in the same style as the report of a single run.
public final class CampaignHtml {

    private static final int SHADE_COUNT = 6;

    private CampaignHtml() {}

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
            write(counts, List.of(), html);
        }

        /// @param lines further sentences
        public void write(List<String> lines, Html html) {
            write(new LinkedHashMap<>(), lines, html);
        }

        public void write(SequencedMap<String, Long> counts, List<String> lines, Html html) {
            html.appendRaw("<header class=\"banner " + tone + "\">\n");
            html.appendRaw("<div class=\"mark\" aria-hidden=\"true\">" + mark + "</div>");
            html.write("<div><p class=\"kicker\">Faultline · %s", reportKind);
            html.write("</p>\n<h1><span class=\"word\">%s</span> %s</h1>\n", resultLabel, name);
            html.write("<p class=\"why\"><b>%s</b></p>", sentence);
            lines.forEach(it -> html.write("<p class=\"why\">%s</p>", it));
            html.appendRaw("</div>\n");
            if (!counts.isEmpty()) {
                html.appendRaw("<div class=\"tally\">");
                counts.forEach((what, count) -> {
                    html.write("<div class=\"none\"><b>%s</b>", Quantity.count(count));
                    html.write("<span>%s</span></div>", what);
                });
                html.appendRaw("</div>\n");
            }
            html.appendRaw("</header>\n");
        }
    }

    /// Writes a table of texts, whose first column has names.
    public static void writeTable(
            List<String> columns, List<List<String>> rows, int maxRows, Html html) {
        html.appendRaw("<div class=\"card\">");
        var table =
                html.startTable("", rows.subList(0, Math.min(maxRows, rows.size())))
                        .keyboardScrollable();
        columns.forEach(table::textColumns);
        table.writeRows(row -> {
            html.write("<td><code>%s</code></td>", row.getFirst());
            for (int i = 1; i < row.size(); i++) {
                html.write("<td data-column=\"%s\">%s</td>", columns.get(i), row.get(i));
            }
        });
        if (rows.size() > maxRows) {
            html.appendElement("p", "… and " + (rows.size() - maxRows) + " more");
        }
        html.appendRaw("</div>\n");
    }

    /// Writes a list of short facts, one per line.
    public static void writeFacts(SequencedMap<String, String> facts, Html html) {
        html.appendRaw("<dl class=\"facts\">");
        facts.forEach((name, value) -> {
            html.write("<div class=\"wide\"><dt>%s</dt><dd>%s</dd></div>\n", name, value);
        });
        html.appendRaw("</dl>\n");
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
            html.appendRaw("<details><summary>Metric definitions</summary><dl class=\"meanings\">");
            for (var metric : metrics) {
                html.write("<dt><code>%s</code></dt>", metric.key());
                html.appendElement("dd", Html.capitalise(metric.description()) + ".");
            }
            html.appendRaw("</dl></details>\n");
        }
    }

    /// The CSS class of a heat map cell: the larger the fraction, the darker the cell.
    ///
    /// @param share in [0, 1]
    public static String shadeClass(double share) {
        return "h-" + Math.clamp(1 + (int) (share * SHADE_COUNT), 1, SHADE_COUNT);
    }

    /// Writes a small histogram, with the lowest bin on the left.
    public static void distribution(long[] counts, Html html) {
        long most = Math.max(1, Arrays.stream(counts).max().orElse(0));
        html.appendRaw("<svg class=\"spread\" viewBox=\"0 0 " + counts.length + " 100\"");
        html.appendRaw(" preserveAspectRatio=\"none\" aria-hidden=\"true\">");
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                // A minimum height keeps rare values visible.
                long height = Math.max(8, 100 * counts[i] / most);
                html.appendRaw("<rect class=\"f-curve-4\" x=\"" + i + "\" y=\"" + (100 - height));
                html.appendRaw("\" width=\"1\" height=\"" + height + "\"/>");
            }
        }
        html.appendRaw("</svg>");
    }

    /// Writes a bar that fills a fraction of its cell.
    ///
    /// @param share in [0, 1]
    public static void writeBar(double share, Html html) {
        html.appendRaw(
                "<svg viewBox=\"0 0 1000 10\" preserveAspectRatio=\"none\" aria-hidden=\"true\">");
        html.appendRaw("<rect class=\"f-curve-4\" height=\"10\" width=\"");
        html.appendRaw(Math.round(1000 * share) + "\"/></svg>");
    }
}
