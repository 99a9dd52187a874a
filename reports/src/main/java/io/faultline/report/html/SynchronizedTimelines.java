package io.faultline.report.html;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Renders the interactive timelines of several runs in one HTML report, synchronised to the same
/// time range and cursor. Also assembles the timeline script for the report of a single run.
///
/// @param runs at least one
/// @param identicalShards the shards whose history is the same in all runs; their rows are
///   collapsed
public record SynchronizedTimelines(List<Told> runs, List<String> identicalShards) {

    /// The script files common to all timelines.
    private static final List<String> COMMON_SCRIPTS =
            List.of("data", "lanes", "drawing", "curves", "moving", "cluster", "moments");

    /// The entry script of a single run's report, which also lists the run's events.
    private static final String SINGLE_RUN_SCRIPT = "search";

    /// The entry script of a report with several runs.
    static final String MULTI_RUN_SCRIPT = "several";

    private static final String DATA_START_TAG =
            "<script type=\"application/json\" id=\"run-data\">";
    private static final String DATA_END_TAG = "</script>";

    /// One run's timeline.
    ///
    /// @param name the run's label
    /// @param dataJson the timeline's data, as JSON without any `<`
    /// @param endNanos when the run ended
    public record Told(String name, String dataJson, long endNanos) {}

    /// Extracts the timeline data from a run's HTML report, which an earlier version may have
    /// written.
    public static Optional<String> extractData(String page) {
        int begin = page.indexOf(DATA_START_TAG);
        int end = page.indexOf(DATA_END_TAG, Math.max(0, begin));
        return begin < 0 || end < 0
                ? Optional.empty()
                : Optional.of(
                        page.substring(begin + DATA_START_TAG.length(), end)
                                .replace("<", "\\u003c"));
    }

    /// Adds what the timeline of a single run needs.
    public static Page withTimeline(Page page) {
        return withTimelines(page, assembleScript(SINGLE_RUN_SCRIPT, "\"\""));
    }

    private static Page withTimelines(Page page, String script) {
        return page.styledBy("timeline.css")
                .withStyle(UPlot.styleSheet())
                .withScript(UPlot.script())
                .withScript(script);
    }

    /// Concatenates the script files into one private scope per run.
    static String assembleScript(String last, String runs) {
        return IntStream.rangeClosed(0, COMMON_SCRIPTS.size())
                .mapToObj(i -> i < COMMON_SCRIPTS.size() ? COMMON_SCRIPTS.get(i) : last)
                .map(part -> Html.readResource("timeline/" + part + ".js"))
                .collect(
                        Collectors.joining(
                                "\n",
                                "[" + runs + "].forEach(RUN => {\n\"use strict\";\n",
                                "});\n"));
    }

    /// Renders a document with the styles and scripts that the timelines need.
    public String renderPage(String title, Consumer<Html> main) {
        var ids =
                IntStream.rangeClosed(1, runs.size())
                        .mapToObj(i -> "\"-" + i + "\"")
                        .collect(Collectors.joining(", "));
        return withTimelines(new Page(title), assembleScript(MULTI_RUN_SCRIPT, ids)).render(main);
    }

    /// Writes the timelines, one below the other.
    public void write(Html html) {
        long end = runs.stream().mapToLong(Told::endNanos).max().orElseThrow();
        for (int i = 0; i < runs.size(); i++) {
            var run = runs.get(i);
            html.write("<h3 class=\"run\">%s</h3>\n<div class=\"card live\" ", run.name());
            html.write("id=\"live-%s\" data-end=\"%s\" ", i + 1, end);
            html.write("data-alike=\"%s\"><noscript>", String.join(" ", identicalShards));
            html.appendRaw(
                    "The timeline requires JavaScript; the run's HTML report contains a static"
                            + " version.");
            html.write(
                    "</noscript></div>\n<script type=\"application/json\" id=\"run-data-%s\">",
                    i + 1);
            html.appendRaw(run.dataJson() + "</script>\n");
        }
    }
}
