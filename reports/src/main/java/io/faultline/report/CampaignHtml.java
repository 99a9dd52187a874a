package io.faultline.report;

import io.faultline.report.chart.ClusterCard;
import io.faultline.report.chart.ClusterMap;
import io.faultline.report.html.Html;
import io.faultline.report.html.Instants;
import io.faultline.report.metric.Metric;
import io.faultline.report.text.Quantity;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// The parts that pages about many runs are made of, in the style of the page about one.
public final class CampaignHtml {

    private static final int SHADES = 6;

    private CampaignHtml() {}

    /// A page that is one file and fetches nothing.
    public static String page(String title, Consumer<Html> main) {
        return Html.page(
                title + " – Faultline",
                Html.resource("report.css") + Html.resource("campaign.css"),
                List.of(Html.resource("campaign.js")),
                Optional.empty(),
                main);
    }

    /// A page that may be about something that goes on: then it is loaded again every few seconds,
    /// until the page of what came of it takes its place.
    ///
    /// @param howFar how far it is, if it goes on
    public static String page(String title, Optional<String> howFar, Consumer<Html> main) {
        return howFar.isEmpty()
                ? page(title, main)
                : Html.unfinished(
                        title + " – Faultline",
                        Html.resource("report.css") + Html.resource("campaign.css"),
                        List.of(Html.resource("campaign.js")),
                        main);
    }

    /// What a page says first.
    ///
    /// @param tone `held`, `violated`, `inconclusive` or `neutral`
    /// @param mark a sign for it, which is not read aloud
    /// @param about what kind of page it is
    /// @param word the answer
    /// @param name what it is about
    /// @param sentence what the answer means
    public record Banner(
            String tone, char mark, String about, String word, String name, String sentence) {

        /// That of something that goes on.
        ///
        /// @param howFar how far it is
        public static Banner unfinished(String about, String name, String howFar) {
            return new Banner(
                    "neutral",
                    '…',
                    about,
                    "Unfinished",
                    name,
                    howFar + ". This report shows the results so far and refreshes automatically.");
        }

        /// Writes it.
        ///
        /// @param counts numbers beside it, by what they count
        public void write(SequencedMap<String, Long> counts, Html html) {
            html.raw("<header class=\"banner " + tone + "\">\n");
            html.raw("<div class=\"mark\" aria-hidden=\"true\">" + mark + "</div>");
            html.raw("<div><p class=\"kicker\">Faultline · ");
            html.text(about);
            html.raw("</p>\n<h1><span class=\"word\">");
            html.text(word);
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

    /// Short facts, each in a line of its own.
    public static void facts(SequencedMap<String, String> facts, Html html) {
        html.raw("<dl class=\"facts\">");
        facts.forEach((name, value) -> {
            html.raw("<div class=\"wide\">");
            html.element("dt", name);
            html.element("dd", value);
            html.raw("</div>\n");
        });
        html.raw("</dl>\n");
    }

    /// The picture of a system that has yet to run.
    public static void cluster(ClusterMap map, Html html) {
        new ClusterCard(map, new Instants(false)).write(html);
    }

    /// What figures mean, for those who open it.
    ///
    /// @param figures names of metrics, with statistics and tags or without
    public static void meanings(Collection<String> figures, Html html) {
        var keys = figures.stream().map(name -> name.replaceFirst("[{ ].*", "")).toList();
        var metrics = Metric.all().stream().filter(it -> keys.contains(it.key())).toList();
        if (!metrics.isEmpty()) {
            html.raw("<details><summary>Metric definitions</summary><dl class=\"meanings\">");
            for (var metric : metrics) {
                html.raw("<dt><code>");
                html.text(metric.key());
                html.raw("</code></dt>");
                html.element("dd", Html.capital(metric.description()) + ".");
            }
            html.raw("</dl></details>\n");
        }
    }

    /// A heading.
    public static void section(String title, Html html) {
        html.element("h2", title);
        html.raw("\n");
    }

    /// A command that can be copied.
    ///
    /// @param what what it does, in a word
    public static void command(String what, String command, Html html) {
        html.raw("<div class=\"command\">");
        html.write("<span class=\"what\">%s</span>", what);
        html.element("code", command);
        copy(what, html);
        html.raw("</div>\n");
    }

    /// A text of several lines that can be copied.
    ///
    /// @param what what it is
    public static void text(String what, String text, Html html) {
        html.raw("<div class=\"text\">");
        html.element("pre", text);
        copy(what, html);
        html.raw("</div>\n");
    }

    private static void copy(String what, Html html) {
        html.raw("<button type=\"button\" data-copy hidden aria-label=\"Copy: ");
        html.text(what);
        html.raw("\">Copy</button>");
    }

    /// The class of a cell that is the darker the greater a share is.
    ///
    /// @param share in [0, 1]
    public static String shade(double share) {
        return "h-" + Math.clamp(1 + (int) (share * SHADES), 1, SHADES);
    }

    /// How often there is what, from the least on the left to the most on the right.
    public static void distribution(long[] counts, Html html) {
        long most = Math.max(1, Arrays.stream(counts).max().orElse(0));
        html.raw("<svg class=\"spread\" viewBox=\"0 0 " + counts.length + " 100\"");
        html.raw(" preserveAspectRatio=\"none\" aria-hidden=\"true\">");
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                // What is rare can be seen, too.
                long height = Math.max(8, 100 * counts[i] / most);
                html.raw("<rect class=\"f-curve-4\" x=\"" + i + "\" y=\"" + (100 - height));
                html.raw("\" width=\"1\" height=\"" + height + "\"/>");
            }
        }
        html.raw("</svg>");
    }

    /// A bar that takes up a share of its cell.
    ///
    /// @param share in [0, 1]
    public static void bar(double share, Html html) {
        html.raw("<svg viewBox=\"0 0 1000 10\" preserveAspectRatio=\"none\" aria-hidden=\"true\">");
        html.raw("<rect class=\"f-curve-4\" height=\"10\" width=\"");
        html.raw(Math.round(1000 * share) + "\"/></svg>");
    }
}
