package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Browser;
import io.faultline.report.Tab;
import io.faultline.report.page.HtmlReport;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// What a reader of a run's page sees and does, in a browser. That takes half a minute, so it is
/// run by `.ci/validate commands`.
@Tag("slow")
@Tag("commands")
class RunPageTest {

    private static final int NARROW_WIDTH = 390;
    private static final int WIDE_WIDTH = 1280;

    /// What is said at the top of the timeline of the stretch that it shows.
    private static final String VISIBLE_RANGE_QUERY =
            "document.querySelector('#range').textContent";

    /// Zooms in by a key, and says how many milliseconds it took until that was drawn.
    private static final String TIMED_ZOOM_SCRIPT =
            """
            new Promise(done => {
              const stage = document.querySelector('#stage');
              const begin = performance.now();
              stage.dispatchEvent(new KeyboardEvent('keydown', { key: '+', bubbles: true }));
              requestAnimationFrame(() => setTimeout(() => done(performance.now() - begin)));
            })
            """;

    @TempDir static Path folder;

    private static final Map<String, Path> REPORTS_BY_SCENARIO = new HashMap<>();
    private static Browser browser;

    @BeforeAll
    static void start() {
        browser = Browser.start();
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "three-regions, 1280, false",
        "three-regions, 390, true",
        "failures/spinning-recovery, 1280, true",
        "failures/spinning-recovery, 390, false",
        "emergent/overload-cascade, 1280, false",
        "emergent/overload-cascade, 390, true",
        "failures/endless-election, 390, false",
    })
    void theReportRendersWithoutErrorsNetworkRequestsClippingOrLowContrast(
            String scenario, int width, boolean isDark) throws IOException {
        try (var tab = browser.open(reportFor(scenario), width, isDark)) {
            assertThat(tab.consoleErrors()).isEmpty();
            assertThat(tab.requestedUrls()).isEmpty();
            assertThat(tab.clippedElements()).isEmpty();
            assertThat(tab.lowContrastTexts()).isEmpty();
            assertThat(isShown(tab, "#live")).isTrue();
        }
    }

    @Test
    void thePageCanBeReadWithoutScripts() throws IOException {
        try (var tab = browser.open(reportFor("three-regions"), NARROW_WIDTH, false, false)) {
            assertThat(tab.consoleErrors()).isEmpty();
            assertThat(tab.clippedElements()).isEmpty();
            assertThat(isShown(tab, "#live")).isFalse();
            openSections(tab);
            assertThat(isShown(tab, "#health-map")).isTrue();
            assertThat(isShown(tab, "#events")).isTrue();
        }
    }

    @Test
    void aTimeRangeCanBeZoomedByDraggingPinchingAndKeys() throws IOException {
        try (var tab = browser.open(reportFor("three-regions"), WIDE_WIDTH, false)) {
            assertThat(visibleTimeRange(tab)).startsWith("the whole run");
            tab.drag("#stage", 0.4, 0.6);
            assertThat(visibleTimeRange(tab)).contains(" to ");
            tab.press("0");
            assertThat(visibleTimeRange(tab)).startsWith("the whole run");
            tab.press("+");
            assertThat(visibleTimeRange(tab)).contains(" to ");
            tab.press("0");
            tab.pinch("#stage", new double[] {0.45, 0.55}, new double[] {0.3, 0.7});
            assertThat(visibleTimeRange(tab)).contains(" to ");
            assertThat(tab.consoleErrors()).isEmpty();
        }
    }

    @Test
    void aFindingLeadsToItsEventsAndTheirCauses() throws IOException {
        try (var tab = browser.open(reportFor("failures/spinning-recovery"), WIDE_WIDTH, false)) {
            openSections(tab);
            tab.click("[data-finding=\"1\"] a");
            assertThat(momentText(tab)).contains("cascade", "Evidence");
            tab.click("#moment li:nth-child(2) a");
            assertThat(momentText(tab)).contains("Causes", "entry");
            assertThat(tab.consoleErrors()).isEmpty();
        }
    }

    @Test
    void theClusterViewAndTheTimelineCursorStayInSync() throws IOException {
        try (var tab = browser.open(reportFor("museum/redis-jepsen"), WIDE_WIDTH, false)) {
            openSections(tab);
            assertThat(elementText(tab, "#cluster h4")).isEqualTo("At the end");
            tab.evaluate("document.querySelector('#cluster input').focus()");
            tab.press("Home");
            assertThat(elementText(tab, "#cluster h4")).isEqualTo("At the start");
            assertThat(elementText(tab, "#cluster .cut")).isEqualTo("connected");
            tab.click("#cluster button[aria-label=\"Go to the next change\"]");
            assertThat(elementText(tab, "#cluster .cut")).startsWith("split, A ✕ B");
            assertThat(elementText(tab, "#cluster h4")).isEqualTo("At 10.000s");
            assertThat(elementText(tab, "#stage .cursor")).isEqualTo("10.000s");
            assertThat(tab.consoleErrors()).isEmpty();
        }
    }

    private static void openSections(Tab tab) {
        tab.evaluate("document.querySelectorAll('details.fold').forEach(it => it.open = true)");
    }

    private static String elementText(Tab tab, String selector) {
        return tab.evaluate("document.querySelector(\"" + selector + "\").textContent")
                .stringValue();
    }

    /// As in a tab that a browser opens in the background.
    @Test
    void aHiddenPageIsDrawnWhenItIsShown() throws IOException {
        try (var tab = browser.open(reportFor("three-regions"), WIDE_WIDTH, false)) {
            tab.evaluate("document.body.hidden = true");
            visibleTimeRange(tab);
            tab.evaluate("document.body.hidden = false");
            visibleTimeRange(tab);
            assertThat(tab.consoleErrors()).isEmpty();
        }
    }

    /// A thousand partitions for an hour, some of which crash.
    @Test
    void theReportOfALargeRunStaysSmallAndFast() throws IOException {
        var page =
                runAndWriteReport(
                        "large",
                        """
                        apiVersion: faultline/v1
                        name: large
                        about: a thousand partitions lose a machine every 30 s, for an hour
                        topology: { partitions: 1000, regions: [a, b, c] }
                        protocol:
                          detector: { kind: heartbeat-timeout, heartbeat: 5s, suspect: 15s, failure: 30s }
                        phases: { chaos: 59m, quiet: 1m }
                        faults: [{ every: 30s, crash: { nodes: { mode: one } } }]
                        observe: { messages: false }
                        expect: { sometimes: [recovery-completed] }
                        """);
        assertThat(page.toFile()).size().isLessThan(5_000_000);
        try (var tab = browser.open(page, WIDE_WIDTH, false)) {
            visibleTimeRange(tab);
            var zooms = new double[9];
            for (int i = 0; i < zooms.length; i++) {
                zooms[i] = tab.evaluate(TIMED_ZOOM_SCRIPT).doubleValue();
            }
            Arrays.sort(zooms);
            assertThat(zooms[zooms.length / 2]).isLessThan(200);
            assertThat(visibleTimeRange(tab)).contains(" to ");
        }
    }

    @Test
    void arrowKeysStepBetweenEvents() throws IOException {
        try (var tab = browser.open(reportFor("three-regions"), WIDE_WIDTH, false)) {
            tab.evaluate("document.querySelector('#stage').focus()");
            tab.press("ArrowRight");
            var first = momentText(tab);
            tab.press("ArrowRight");
            assertThat(momentText(tab)).isNotEmpty().isNotEqualTo(first);
            tab.press("ArrowLeft");
            assertThat(momentText(tab)).isEqualTo(first);
        }
    }

    @Test
    void searchCoversTheWholeTraceAndEventKindsCanBeHidden() throws IOException {
        try (var tab = browser.open(reportFor("three-regions"), WIDE_WIDTH, false)) {
            openSections(tab);
            tab.click("#filter");
            tab.press("P", "5", " ", "c", "r", "a", "s", "h", "e", "d");
            var hits = tab.evaluate("document.querySelector('#shown').textContent").stringValue();
            assertThat(hits).matches("[1-9] events?");
            tab.click("input[value=\"truth\"]");
            assertThat(
                            tab.evaluate("document.querySelectorAll('.lanes .f-down').length")
                                    .intValue())
                    .isZero();
            assertThat(tab.consoleErrors()).isEmpty();
        }
    }

    /// Names of regions come from scenarios.
    @Test
    void markupInUserInputIsEscaped() throws IOException {
        var evil = "</script><img src=x onerror=alert(1)>";
        var text =
                """
                apiVersion: faultline/v1
                name: evil
                about: a region with a name that would be markup
                topology: { partitions: 4, regions: ["%s", "a\\"b&c"] }
                protocol:
                  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
                phases: { warmup: 1s, chaos: 20s, quiet: 1s }
                faults:
                  - at: 1s
                    crash: { partitions: [P1] }
                expect: { sometimes: [partition-failed] }
                """
                        .formatted(evil);
        var page = runAndWriteReport("evil", text);

        try (var tab = browser.open(page, WIDE_WIDTH, false)) {
            assertThat(tab.consoleErrors()).isEmpty();
            assertThat(tab.requestedUrls()).isEmpty();
            assertThat(tab.evaluate("document.querySelector('.lanes').textContent").stringValue())
                    .contains(evil, "a\"b&c");
        }
    }

    private static boolean isShown(Tab tab, String selector) {
        return tab.evaluate("document.querySelector('" + selector + "').checkVisibility()")
                .booleanValue();
    }

    /// After the next frame, in which it is drawn.
    private static String visibleTimeRange(Tab tab) {
        return tab.evaluate(
                        "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(()"
                                + " => done("
                                + VISIBLE_RANGE_QUERY
                                + "))))")
                .stringValue();
    }

    private static String momentText(Tab tab) {
        return tab.evaluate(
                        "new Promise(done => setTimeout(() => done("
                                + "document.querySelector('#moment').textContent)))")
                .stringValue();
    }

    private static Path reportFor(String scenario) throws IOException {
        if (!REPORTS_BY_SCENARIO.containsKey(scenario)) {
            REPORTS_BY_SCENARIO.put(
                    scenario, runAndWriteReport(scenario, Catalogue.load().find(scenario).text()));
        }
        return REPORTS_BY_SCENARIO.get(scenario);
    }

    private static Path runAndWriteReport(String name, String text) throws IOException {
        var scenario = new ScenarioParser(Judge.VOCABULARY).parse(new Source(name, text), Map.of());
        var result = Run.of(scenario, "./faultline run " + name, "test").result();
        var own = Files.createDirectories(folder.resolve(name));
        return new HtmlReport().write(result, own);
    }
}
