package io.faultline.report;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A page that a [Browser] shows: what a reader does to it, and what is wrong with it.
public final class Tab implements AutoCloseable {

    private static final int VIEWPORT_HEIGHT = 900;
    private static final int TIMEOUT_SECONDS = 60;
    private static final int MAX_HEIGHT = 30_000;

    /// The keys that are no letters, by their numbers in the protocol.
    private static final Map<String, Integer> KEY_CODES =
            Map.ofEntries(
                    Map.entry("Tab", 9),
                    Map.entry("Enter", 13),
                    Map.entry("Escape", 27),
                    Map.entry("End", 35),
                    Map.entry("Home", 36),
                    Map.entry("ArrowLeft", 37),
                    Map.entry("ArrowUp", 38),
                    Map.entry("ArrowRight", 39),
                    Map.entry("ArrowDown", 40));

    private final Browser browser;
    private final String targetId;
    private final String sessionId;
    private final int width;
    private final List<String> consoleErrors = new CopyOnWriteArrayList<>();
    private final List<String> requestedUrls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private String checksScript;

    Tab(Browser browser, String targetId, String sessionId, int width) {
        this.browser = browser;
        this.targetId = targetId;
        this.sessionId = sessionId;
        this.width = width;
    }

    void load(Path file, boolean isDark, boolean hasScripts) {
        for (var domain : List.of("Page", "Runtime", "Log", "Network")) {
            callDevTools(domain + ".enable", Map.of());
        }
        resize(VIEWPORT_HEIGHT);
        var scheme = Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light");
        callDevTools("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
        callDevTools("Emulation.setScriptExecutionDisabled", Map.of("value", !hasScripts));
        callDevTools("Page.navigate", Map.of("url", file.toUri().toString()));
        loaded.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    private void resize(int height) {
        callDevTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /// Takes note of what happens in this tab.
    void onMessage(String from, JsonNode message) {
        if (!from.equals(sessionId)) {
            return;
        }
        var what = message.path("params");
        switch (message.get("method").stringValue()) {
            case "Page.loadEventFired" -> loaded.complete(null);
            case "Runtime.exceptionThrown" ->
                    consoleErrors.add(what.get("exceptionDetails").toString());
            case "Runtime.consoleAPICalled" -> {
                if (List.of("error", "warning", "assert")
                        .contains(what.get("type").stringValue())) {
                    consoleErrors.add(what.get("args").toString());
                }
            }
            case "Log.entryAdded" -> consoleErrors.add(what.get("entry").toString());
            case "Network.requestWillBeSent" ->
                    requestedUrls.add(what.get("request").get("url").stringValue());
            default -> {}
        }
    }

    private JsonNode callDevTools(String method, Map<String, ?> parameters) {
        return browser.call(sessionId, method, parameters);
    }

    /// What the console says, and errors of scripts that nothing caught.
    public List<String> consoleErrors() {
        return List.copyOf(consoleErrors);
    }

    /// What the page asked for, itself left out, and addresses that hold their own data.
    public List<String> requestedUrls() {
        return requestedUrls.stream().skip(1).filter(url -> !url.startsWith("data:")).toList();
    }

    /// The value of an expression, which may be a promise.
    public JsonNode evaluate(String script) {
        var answer =
                callDevTools(
                        "Runtime.evaluate",
                        Map.of("expression", script, "returnByValue", true, "awaitPromise", true));
        if (answer.has("exceptionDetails")) {
            throw new IllegalStateException(answer.get("exceptionDetails").toString());
        }
        return answer.get("result").path("value");
    }

    /// What lies outside of the page or of the element around it, and cannot be scrolled to.
    public List<String> clippedElements() {
        return runPageCheck("cutOff()");
    }

    public List<String> overlappingLabels() {
        return runPageCheck("overlapping()");
    }

    /// The values of an expression that yields a list of texts.
    public List<String> texts(String script) {
        return runPageCheck(script);
    }

    /// Texts that stand out too little from what is behind them: less than 4.5 to 1.
    public List<String> lowContrastTexts() {
        int height = evaluate("document.documentElement.scrollHeight").intValue();
        // Only what is inside the window can be asked what is behind it.
        resize(Math.min(MAX_HEIGHT, height));
        var faint = runPageCheck("faint(4.5)");
        resize(VIEWPORT_HEIGHT);
        return faint;
    }

    private List<String> runPageCheck(String call) {
        if (checksScript == null) {
            try (var in = Tab.class.getResourceAsStream("checks.js")) {
                checksScript = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        var found = new ArrayList<String>();
        evaluate("(() => {" + checksScript + "; return " + call + "})()")
                .forEach(one -> found.add(one.stringValue()));
        return found;
    }

    /// Presses keys one after the other: letters, or names such as `ArrowLeft`.
    public void press(String... keys) {
        Stream.of(keys).forEach(key -> press(key, 0));
    }

    /// Goes back to what was in focus before.
    public void pressShiftTab() {
        press("Tab", 8);
    }

    private void press(String key, int modifiers) {
        int code = KEY_CODES.getOrDefault(key, 0);
        var text = code == 0 ? key : "Enter".equals(key) ? "\r" : "";
        for (var type : List.of(text.isEmpty() ? "rawKeyDown" : "keyDown", "keyUp")) {
            callDevTools(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type", type,
                            "key", key,
                            "code", code == 0 ? "" : key,
                            "text", "keyUp".equals(type) ? "" : text,
                            "modifiers", modifiers,
                            "windowsVirtualKeyCode", code));
        }
    }

    /// Clicks into the middle of an element.
    public void click(String selector) {
        drag(selector, 0.5, 0.5);
    }

    /// Presses the mouse at a share of the width of an element, and lets it go at another.
    public void drag(String selector, double from, double to) {
        var box = boundingBox(selector);
        double y = box.get("y").doubleValue();
        sendMouseEvent("mouseMoved", xAtFraction(box, from), y, 0);
        sendMouseEvent("mousePressed", xAtFraction(box, from), y, 0);
        if (from != to) {
            sendMouseEvent("mouseMoved", xAtFraction(box, (from + to) / 2), y, 0);
            sendMouseEvent("mouseMoved", xAtFraction(box, to), y, 0);
        }
        sendMouseEvent("mouseReleased", xAtFraction(box, to), y, 0);
    }

    /// Points at a share of the width of an element.
    public void hover(String selector, double at) {
        var box = boundingBox(selector);
        sendMouseEvent("mouseMoved", xAtFraction(box, at), box.get("y").doubleValue(), 0);
    }

    /// Turns the wheel over an element, away from the reader if it is negative.
    public void turnWheel(String selector, double at, int pixels) {
        var box = boundingBox(selector);
        // The browser answers before the page has heard of it, where its listeners are passive.
        evaluate(
                "void (wheelHeard = new Promise(r => addEventListener('wheel', r, {once: true})))");
        sendMouseEvent("mouseWheel", xAtFraction(box, at), box.get("y").doubleValue(), pixels);
        evaluate("wheelHeard.then(() => 0)");
    }

    /// Moves two fingers over an element, from shares of its width to others.
    public void pinch(String selector, double[] from, double[] to) {
        var box = boundingBox(selector);
        sendTouchEvent("touchStart", box, from);
        sendTouchEvent("touchMove", box, to);
        callDevTools(
                "Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
    }

    private void sendTouchEvent(String type, JsonNode box, double... at) {
        var points = new ArrayList<Map<String, Object>>();
        for (int i = 0; i < at.length; i++) {
            points.add(
                    Map.of("id", i, "x", xAtFraction(box, at[i]), "y", box.get("y").doubleValue()));
        }
        callDevTools("Input.dispatchTouchEvent", Map.of("type", type, "touchPoints", points));
    }

    private static double xAtFraction(JsonNode box, double share) {
        return box.get("x").doubleValue() + share * box.get("width").doubleValue();
    }

    private JsonNode boundingBox(String selector) {
        return evaluate(
                "(() => { const e = document.querySelector('"
                        + selector
                        + "'); e.scrollIntoView({block: 'center', behavior: 'instant'});"
                        + " const r = e.getBoundingClientRect();"
                        + " return {x: r.left, y: r.top + r.height / 2, width: r.width} })()");
    }

    private void sendMouseEvent(String type, double x, double y, int wheel) {
        callDevTools(
                "Input.dispatchMouseEvent",
                Map.of(
                        "type", type,
                        "x", x,
                        "y", y,
                        "deltaX", 0,
                        "deltaY", wheel,
                        "button",
                                type.startsWith("mouseP") || type.startsWith("mouseR")
                                        ? "left"
                                        : "none",
                        "clickCount", 1));
    }

    /// Writes a picture of the first element that matches a selector, as PNG.
    public Path screenshot(Path file, String selector) {
        var clip =
                evaluate(
                        """
                        (() => { const r = document.querySelector('%s').getBoundingClientRect();
                          return {x: r.left + scrollX, y: r.top + scrollY, width: r.width, height: r.height, scale: 1} })()
                        """
                                .formatted(selector));
        return capture(file, Map.of("captureBeyondViewport", true, "clip", clip));
    }

    /// Writes a picture of the whole page, or of its window, as PNG.
    public Path screenshot(Path file, boolean whole) {
        return capture(file, Map.of("captureBeyondViewport", whole));
    }

    private Path capture(Path file, Map<String, ?> options) {
        var picture = callDevTools("Page.captureScreenshot", options);
        try {
            return Files.write(file, Base64.getDecoder().decode(picture.get("data").stringValue()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        browser.closeTab(this, targetId);
    }
}
