package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Browser;
import io.faultline.scenario.index.ResultsIndex;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/// The pages of campaigns, as readers see them.
class ReferencePagesTest {

    private static final String SCENARIO =
            """
            apiVersion: faultline/v1
            name: lossy
            params: { suspect: 1600ms }
            topology: { partitions: 4 }
            protocol:
              detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: $suspect, failure: 5s }
            phases: { chaos: 20s }
            faults:
              - at: 2s
                message-loss: { chance: 25%, messages: [heartbeat], from: [n1, n2] }
              - at: 10s
                crash: { partitions: [P3] }
            expect:
              never: [suspicion-withdrawn]
              sometimes: [partition-failed]
            """;

    @TempDir private static Path folder;
    private static Browser browser;

    @BeforeAll
    static void makePages() throws IOException {
        browser = Browser.start();
        var file = Files.writeString(folder.resolve("a <b>&'\".yaml"), SCENARIO).toString();
        Cli.run("search", file, "--seeds", "1..9", "--shrink", "--out", outputPath("search"));
        Cli.run(
                "sweep",
                file,
                "--vary",
                "suspect=1s,2s,3s",
                "--repeat",
                "2",
                "--out",
                outputPath("line"));
        Cli.run(
                "sweep",
                file,
                "--vary",
                "suspect=1s,2s",
                "--vary",
                "topology.partitions=4,6",
                "--repeat",
                "2",
                "--out",
                outputPath("map"));
        Cli.run(
                "tune",
                file,
                "--vary",
                "suspect=1s,2s,3s",
                "--repeat",
                "5",
                "--out",
                outputPath("tune"));
        Cli.run("estimate", file, "--runs=10", "--repeat=2", "--out", outputPath("estimate"));
        Cli.run(
                "explain",
                outputPath("search"),
                "--seed",
                "1",
                "--counterfactual",
                "--out",
                outputPath("explained"));
        Cli.run("run", file, "--seed", "1", "--out", outputPath("one"));
        Cli.run("run", file, "--seed", "1", "--set", "suspect=3s", "--out", outputPath("other"));
        Cli.run(
                "compare",
                outputPath("one"),
                outputPath("other"),
                "--page",
                outputPath("compared.html"));
        Cli.run("scenario", "show", file, "--page", outputPath("scenario.html"));
        new ResultsIndex(folder.resolve("out")).write();
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    private static String outputPath(String name) {
        return folder.resolve("out").resolve(name).toString();
    }

    /// On a wide screen in light colours, and on a narrow one in dark ones.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "search/summary.html",
                "line/sweep.html",
                "map/sweep.html",
                "tune/tune.html",
                "estimate/estimate.html",
                "search/shrunk/seed-1/shrunk.html",
                "explained/explain.html",
                "compared.html",
                "scenario.html",
                "index.html"
            })
    @Tag("slow")
    @Tag("commands")
    void aPageIsReadableOnAWideLightAndANarrowDarkScreen(String name) {
        var page = folder.resolve("out").resolve(name);
        for (int width : new int[] {1280, 390}) {
            try (var tab = browser.open(page, width, width == 390)) {
                assertThat(tab.consoleErrors()).as("at %d", width).isEmpty();
                assertThat(tab.requestedUrls()).as("at %d", width).isEmpty();
                assertThat(tab.clippedElements()).as("at %d", width).isEmpty();
                assertThat(tab.lowContrastTexts()).as("at %d", width).isEmpty();
            }
        }
    }

    @Test
    void timelinesOnOneClockZoomTogether() {
        try (var tab = browser.open(folder.resolve("out/compared.html"), 1280, false)) {
            tab.click("#aligned-timelines > summary");
            tab.click("#live-1 button[aria-label=\"Zoom in\"]");
            var ranges =
                    tab.evaluate(
                            """
                            new Promise(done => requestAnimationFrame(() => setTimeout(() => done(
                              Array.from(document.querySelectorAll('output'), it => it.textContent)))))
                            """);
            assertThat(ranges.get(0).stringValue())
                    .contains(" to ")
                    .isEqualTo(ranges.get(1).stringValue());
        }
    }

    @Test
    void everyLinkLeadsToAFile() {
        for (var name : new String[] {"search/summary.html", "index.html"}) {
            var page = folder.resolve("out").resolve(name);
            try (var tab = browser.open(page, 1280, false)) {
                var links = tab.evaluate("Array.from(document.querySelectorAll('a'), a => a.href)");
                assertThat(links).isNotEmpty();
                links.forEach(link -> assertThat(Path.of(URI.create(link.stringValue()))).exists());
            }
        }
    }

    @Test
    void aCommandIsReachedAndCopiedByKeyboard() {
        try (var tab = browser.open(folder.resolve("out/search/summary.html"), 1280, false)) {
            tab.evaluate(
                    "navigator.clipboard.writeText = text => { window.copied = text; return"
                            + " Promise.resolve(); }");
            for (int i = 0; i < 9; i++) {
                tab.press("Tab");
                if (tab.evaluate("document.activeElement.tagName").stringValue().equals("BUTTON")) {
                    break;
                }
            }
            tab.press("Enter");
            assertThat(tab.evaluate("window.copied").stringValue()).startsWith("./faultline run ");
        }
    }
}
