package io.faultline.report.page;

import static io.faultline.report.Golden.assertGolden;
import static io.faultline.report.PageOrder.inOrder;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Outcome;
import io.faultline.model.cluster.StatusReason;
import io.faultline.report.Result;
import io.faultline.report.Results;
import io.faultline.report.ThreeRegions;
import io.faultline.report.TraceBuilder;
import io.faultline.report.chart.Figure;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

class HtmlReportTest {

    private static final Set<String> VOID = Set.of("meta", "input", "br");
    private static final Pattern TAG = Pattern.compile("<(/?)([a-z][a-zA-Z0-9]*)[^>]*?(/?)>");
    private static final Result RESULT = ThreeRegions.result();

    @TempDir Path folder;

    @Test
    void everyElementIsClosed() throws IOException {
        var page = markup(RESULT);
        var open = new ArrayDeque<String>();
        var tags = TAG.matcher(page);
        while (tags.find()) {
            var name = tags.group(2);
            if (tags.group(1).isEmpty()) {
                if (tags.group(3).isEmpty() && !VOID.contains(name)) {
                    open.push(name);
                }
            } else {
                assertThat(open.pop()).as("closed at %d", tags.start()).isEqualTo(name);
            }
        }
        assertThat(open).isEmpty();
    }

    @Test
    void theTimelinePrecedesTheExpectations() throws IOException {
        assertThat(markup(RESULT))
                .containsPattern(
                        inOrder("<h2 id=\"when\"", "<details class=\"fold\" id=\"expectations\""));
    }

    @Test
    void theBannerIsFollowedByTheCommandsAndTheOverview() throws IOException {
        assertThat(markup(RESULT))
                .containsPattern(
                        inOrder(
                                "</header>",
                                "faultline explain ",
                                "faultline run ",
                                "id=\"failure-overview\"",
                                "<h2"));
    }

    @Test
    void pageFetchesNothing() throws IOException {
        var page = markup(RESULT);

        assertThat(page)
                .doesNotContain("http://", "https://", "@import", "<link", "<img", " src=")
                .contains("default-src 'none'");
        assertThat(Pattern.compile("url\\(([^)]*)\\)").matcher(page).results())
                .allMatch(url -> url.group(1).startsWith("#"));
    }

    @Test
    void figuresAreOnThePageAndSmall() throws IOException {
        var page = page(RESULT);

        for (var figure : Figure.all()) {
            assertThat(page).contains("id=\"" + figure.name() + "\"");
            assertThat(figure.draw(RESULT).svg()).hasSizeLessThan(100_000).contains("<text");
        }
        var ids = Pattern.compile(" id=\"([^\"]*)\"").matcher(page).results().map(m -> m.group(1));
        assertThat(ids.toList()).doesNotHaveDuplicates();
    }

    @Test
    void everyInkIsInTheStyleSheet() throws IOException {
        var page = page(RESULT);
        var classes =
                Pattern.compile("[ \"]([fs]-[a-z0-9-]+)[ \"]")
                        .matcher(page)
                        .results()
                        .map(match -> match.group(1))
                        .distinct();

        assertThat(classes).isNotEmpty().allMatch(name -> page.contains("." + name + " {"));
    }

    /// Jenkins and others forbid the style sheets of pages that they show for others.
    @Test
    void figuresArePaintedWhereTheStyleSheetIsForbidden() throws IOException {
        var body = page(RESULT).replaceFirst("(?s).*<body>", "");
        var painted =
                Pattern.compile("<[a-z]+ [^>]*class=\"[^\"]*\\b([fs])-[^>]*>")
                        .matcher(body)
                        .results()
                        .map(MatchResult::group)
                        .toList();

        assertThat(painted)
                .isNotEmpty()
                .allMatch(tag -> tag.contains(" fill=\"") || tag.contains(" stroke=\""))
                .noneMatch(tag -> tag.contains("var(") || tag.contains("null"))
                .noneMatch(tag -> tag.matches(".* (fill|stroke|opacity)=.* \\1=.*"));
        assertThat(body).contains("fill=\"#d3ebe2\"", "fill=\"url(#p-suspected)\"");
    }

    @Test
    void whatNeedsTheScriptIsHiddenWithoutIt() throws IOException {
        assertThat(page(RESULT))
                .containsPattern("<input [^>]*id=\"filter\"[^>]* hidden")
                .containsPattern("<button [^>]*data-copy hidden");
    }

    @Test
    void thePageSaysHowManyEventsAreNotOnIt() throws IOException {
        var trace = new TraceBuilder();
        for (int i = 0; i < 700; i++) {
            trace.at(i, TraceBuilder.suspected(TraceBuilder.P0, StatusReason.HEARTBEAT_MISS));
        }
        var many =
                Results.of(
                        "many",
                        1,
                        "0".repeat(64),
                        new Outcome(Outcome.Ending.END_TIME, TraceBuilder.time(1000), 700),
                        TraceBuilder.chaosUntil(TraceBuilder.time(1000)),
                        trace.build(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "replay",
                        "test");

        assertThat(page(many))
                .contains("700 events, 600 shown")
                .contains("… 100 events are omitted; see events.ndjson …");
        assertThat(page(RESULT)).doesNotContain(" shown<", "omitted; see events.ndjson …");
    }

    static List<Figure> figures() {
        return Figure.all();
    }

    @ParameterizedTest
    @MethodSource("figures")
    void dataBehindTheFigure(Figure figure) {
        assertGolden(figure.name() + ".csv", figure.draw(RESULT).csv());
    }

    @ParameterizedTest
    @MethodSource("figures")
    void drawingTwiceGivesTheSamePicture(Figure figure) {
        assertThat(figure.draw(RESULT)).isEqualTo(figure.draw(ThreeRegions.result()));
    }

    @Test
    void whatIsWrittenByOthersIsText() throws IOException {
        var result =
                Results.of(
                        "<script>alert(1)</script>",
                        RESULT.seed(),
                        RESULT.fingerprint(),
                        RESULT.outcome(),
                        RESULT.phases(),
                        RESULT.trace(),
                        RESULT.measurements(),
                        RESULT.own(),
                        RESULT.findings(),
                        RESULT.found(),
                        RESULT.verdict(),
                        RESULT.definitions(),
                        RESULT.places(),
                        RESULT.partings(),
                        "run \"a\" & b",
                        RESULT.version());

        assertThat(page(result))
                .doesNotContain("<script>alert")
                .contains("&lt;script&gt;alert")
                .contains("run &quot;a&quot; &amp; b");
    }

    @Test
    void emptyRunHasAPageToo() throws IOException {
        var empty =
                Results.of(
                        "nothing",
                        1,
                        "0".repeat(64),
                        new Outcome(Outcome.Ending.EXHAUSTED, TraceBuilder.time(0), 0),
                        TraceBuilder.chaosUntil(TraceBuilder.time(0)),
                        new TraceBuilder().build(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "faultline run nothing --seed 1",
                        "0.1.0");

        assertThat(page(empty))
                .contains("No recovery took place in this run.")
                .contains("No latency was measured in this run.")
                .doesNotContain("failure-overview");
    }

    @Test
    void whatHasNoSamplesIsFoldedAwayWithItsMeaning() throws IOException {
        var table = page(RESULT).split("<table class=\"latencies\">")[1];
        var rows = table.substring(0, table.indexOf("</table>"));
        var folded = table.substring(table.indexOf("</table>"), table.indexOf("<h3>Counts"));

        assertThat(rows).contains("<code>detection.latency</code>", ">Time from the actual start");
        assertThat(rows).doesNotContain("data-column=\"n\">0<");
        assertThat(folded).contains("without samples").doesNotContain("detection.latency");
    }

    /// The licence of what others wrote has to go with it.
    @Test
    void theLicenceOfTheLibraryIsOnThePage() throws IOException {
        assertThat(page(RESULT)).contains("The MIT License (MIT)", "Leon Sorokin");
    }

    /// The page without its style sheet and scripts, which [#pageFetchesNothing] cannot judge: the
    /// tests in a browser do.
    private String markup(Result result) throws IOException {
        return page(result).replaceAll("(?s)<(style|script)[^>]*>.*?</\\1>", "");
    }

    private String page(Result result) throws IOException {
        return Files.readString(new HtmlReport().write(result, folder));
    }
}
