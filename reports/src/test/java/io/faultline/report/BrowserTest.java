package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The checks that tests of pages rely on find what is wrong with a page.
class BrowserTest {

    private static Browser browser;

    @TempDir Path folder;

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

    @Test
    void aValidPageHasNoErrorsRequestsClippedOrFaintText() throws IOException {
        try (var tab =
                openPage("<p>Fine</p><svg><rect width='90' height='20' fill='#fff'/></svg>")) {
            assertThat(tab.consoleErrors()).isEmpty();
            assertThat(tab.requestedUrls()).isEmpty();
            assertThat(tab.clippedElements()).isEmpty();
            assertThat(tab.lowContrastTexts()).isEmpty();
        }
    }

    @Test
    void scriptErrorsAndNetworkRequestsAreCaptured() throws IOException {
        try (var tab =
                openPage(
                        "<img src='http://nowhere.invalid/a.png'><script>throw new"
                                + " Error('oh')</script>")) {
            assertThat(tab.consoleErrors()).anyMatch(error -> error.contains("oh"));
            assertThat(tab.requestedUrls()).containsExactly("http://nowhere.invalid/a.png");
        }
    }

    @Test
    void clippedAndOverflowingTextIsDetected() throws IOException {
        try (var tab =
                openPage(
                        "<p style='width: 2000px; text-align: right'>Too far</p><p style='width:"
                            + " 50px; overflow: hidden; white-space: nowrap'>Cut at its end</p><p"
                            + " style='width: 50px; overflow: auto; white-space: nowrap'>Can be"
                            + " scrolled to</p>")) {
            assertThat(tab.clippedElements())
                    .hasSize(3)
                    .anyMatch(found -> found.contains("the page is"))
                    .anyMatch(found -> found.contains("Too far"))
                    .anyMatch(found -> found.contains("Cut at its end"));
        }
    }

    @Test
    void lowContrastTextIsDetected() throws IOException {
        try (var tab =
                openPage(
                        "<p style='color: #999'>Grey</p><p style='color: #999; background:"
                                + " #111'>Grey on black</p><svg><rect width='90' height='20'"
                                + " fill='#222'/><text y='15' fill='#333'>Dark</text></svg>")) {
            assertThat(tab.lowContrastTexts())
                    .hasSize(2)
                    .anyMatch(found -> found.contains("\"Grey\""))
                    .anyMatch(found -> found.contains("\"Dark\""));
        }
    }

    @Test
    void keyboardAndMouseEventsReachThePage() throws IOException {
        try (var tab =
                openPage(
                        "<button onclick='this.textContent += 1'>b</button><input><script>var wheel"
                            + " = 0; addEventListener('wheel', e => wheel += e.deltaY)</script>")) {
            tab.click("button");
            tab.press("Tab", "x", "y");
            tab.pressShiftTab();
            tab.press("Enter");
            tab.turnWheel("button", 0.5, 100);

            assertThat(tab.evaluate("document.querySelector('button').textContent").stringValue())
                    .isEqualTo("b11");
            assertThat(tab.evaluate("document.querySelector('input').value").stringValue())
                    .isEqualTo("xy");
            assertThat(tab.evaluate("wheel").intValue()).isEqualTo(100);
        }
    }

    private Tab openPage(String body) throws IOException {
        var file = folder.resolve("page.html");
        Files.writeString(
                file,
                "<!DOCTYPE html><meta charset='utf-8'><title>Test</title><body>"
                        + body
                        + "</body>");
        return browser.open(file, 800, false);
    }
}
