package io.faultline.report.html;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Timelines of several runs on one page: they show the same stretch and the same instant.
///
/// @param runs at least one
/// @param alike the names of partitions of which all runs tell the same; their rows are folded away
public record SharedClock(List<Told> runs, List<String> alike) {

    /// All that timelines of runs consist of but [#FOR_ONE].
    private static final List<String> PARTS =
            List.of("data", "lanes", "drawing", "curves", "moving", "cluster", "moments");

    /// Run by the page of a run, which also lists its events.
    private static final String FOR_ONE = "search";

    /// Run by a page of several runs.
    private static final String FOR_SEVERAL = "several";

    private static final String BEGIN = "<script type=\"application/json\" id=\"run-data\">";
    private static final String END = "</script>";

    /// What the page of a run tells.
    ///
    /// @param name what the run is called beside the others
    /// @param data of its timeline, as JSON without any `<`
    /// @param nanos when it ended
    public record Told(String name, String data, long nanos) {}

    /// The data of the timeline on the page of a run, which may be of an earlier version.
    public static Optional<String> dataOf(String page) {
        int begin = page.indexOf(BEGIN);
        int end = page.indexOf(END, Math.max(0, begin));
        return begin < 0 || end < 0
                ? Optional.empty()
                : Optional.of(page.substring(begin + BEGIN.length(), end).replace("<", "\\u003c"));
    }

    /// The script of the page of one run.
    public static String scriptOfOne() {
        return script(FOR_ONE, "\"\"");
    }

    /// The parts share one scope for each run, which is closed to other scripts.
    private static String script(String last, String runs) {
        return IntStream.rangeClosed(0, PARTS.size())
                .mapToObj(i -> i < PARTS.size() ? PARTS.get(i) : last)
                .map(part -> Html.resource("timeline/" + part + ".js"))
                .collect(
                        Collectors.joining(
                                "\n",
                                "[" + runs + "].forEach(RUN => {\n\"use strict\";\n",
                                "});\n"));
    }

    /// A page that has them.
    public String page(String title, Consumer<Html> main) {
        var ids =
                IntStream.rangeClosed(1, runs.size())
                        .mapToObj(i -> "\"-" + i + "\"")
                        .collect(Collectors.joining(", "));
        return Html.page(
                title + " – Faultline",
                Html.resource("report.css")
                        + Html.resource("campaign.css")
                        + Html.resource("timeline.css")
                        + UPlot.style(),
                List.of(UPlot.script(), script(FOR_SEVERAL, ids), Html.resource("campaign.js")),
                Optional.empty(),
                main);
    }

    /// Writes them, one below the other.
    public void write(Html html) {
        long end = runs.stream().mapToLong(Told::nanos).max().orElseThrow();
        for (int i = 0; i < runs.size(); i++) {
            var run = runs.get(i);
            html.write("<h3 class=\"run\">%s</h3>\n<div class=\"card live\" ", run.name());
            html.write("id=\"live-%s\" data-end=\"%s\" ", i + 1, end);
            html.write("data-alike=\"%s\"><noscript>", String.join(" ", alike));
            html.raw(
                    "The timeline requires JavaScript; the run's HTML report contains a static"
                            + " version.");
            html.write(
                    "</noscript></div>\n<script type=\"application/json\" id=\"run-data-%s\">",
                    i + 1);
            html.raw(run.data() + "</script>\n");
        }
    }
}
