package io.faultline.report;

import static org.junit.jupiter.api.Assumptions.abort;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A headless Chromium, driven through its DevTools protocol.
///
/// It is the program that the system property `chromium` names, or `chromium` on the `PATH`. Tests
/// that ask for one are skipped where there is none. It resolves no host name, so that a page which
/// asks for something finds nothing, and [Tab#requestedUrls] tells of it.
public final class Browser implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String LISTENING_PREFIX = "DevTools listening on ";
    private static final List<String> EXECUTABLE_NAMES =
            List.of("chromium", "chromium-browser", "google-chrome");
    private static final int TIMEOUT_SECONDS = 60;

    private final Process process;
    private final Path profileDirectory;
    private final WebSocket socket;
    private final Map<Integer, CompletableFuture<JsonNode>> pendingResponses =
            new ConcurrentHashMap<>();
    private final List<Tab> tabs = new CopyOnWriteArrayList<>();
    private int lastRequestId;

    private Browser(Path program) throws IOException {
        profileDirectory = Files.createTempDirectory("faultline-browser");
        process =
                new ProcessBuilder(launchCommand(program, profileDirectory))
                        .redirectErrorStream(true)
                        .start();
        var address = readDevToolsAddress(process.inputReader());
        socket =
                HttpClient.newHttpClient()
                        .newWebSocketBuilder()
                        .buildAsync(URI.create(address), new Listener())
                        .join();
    }

    /// Starts a browser, or skips the test if there is none. With `-Dservers.required`, it fails.
    public static Browser start() {
        var program = findExecutable();
        if (program.isEmpty()) {
            var reason = "Chromium is not on the PATH; -Dchromium=FILE names one that is elsewhere";
            if (Boolean.getBoolean("servers.required")) {
                throw new AssertionError(reason);
            }
            System.out.println("SKIPPED a test in a browser: " + reason);
            abort(reason);
        }
        try {
            return new Browser(program.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Path> findExecutable() {
        var named = System.getProperty("chromium");
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        var folders = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator);
        return EXECUTABLE_NAMES.stream()
                .flatMap(name -> Stream.of(folders).map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static List<String> launchCommand(Path program, Path profile) {
        var command = new ArrayList<String>();
        command.add(program.toString());
        command.addAll(
                List.of(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-extensions",
                        "--hide-scrollbars",
                        "--force-prefers-reduced-motion",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox");
        }
        return command;
    }

    private static String readDevToolsAddress(BufferedReader output) throws IOException {
        var said = new StringBuilder();
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(LISTENING_PREFIX)) {
                // What it says later must not fill the pipe.
                Thread.ofVirtual().start(() -> drain(output));
                return line.substring(LISTENING_PREFIX.length());
            }
            said.append(line).append('\n');
        }
        throw new IOException("Chromium did not start:\n" + said);
    }

    private static void drain(BufferedReader output) {
        try (output) {
            output.transferTo(Writer.nullWriter());
        } catch (IOException e) {
            // The browser is closed.
        }
    }

    /// Opens a page from a file in a tab of its own, and waits until it is loaded.
    ///
    /// @param width of the window, in pixels
    /// @param isDark whether its reader prefers dark colours
    public Tab open(Path file, int width, boolean isDark) {
        return open(file, width, isDark, true);
    }

    /// @param hasScripts whether its reader lets scripts run
    public Tab open(Path file, int width, boolean isDark, boolean hasScripts) {
        var target = call("", "Target.createTarget", Map.of("url", "about:blank"));
        var id = target.get("targetId").stringValue();
        var session =
                call("", "Target.attachToTarget", Map.of("targetId", id, "flatten", true))
                        .get("sessionId")
                        .stringValue();
        var tab = new Tab(this, id, session, width);
        tabs.add(tab);
        tab.load(file, isDark, hasScripts);
        return tab;
    }

    void closeTab(Tab tab, String target) {
        call("", "Target.closeTarget", Map.of("targetId", target));
        tabs.remove(tab);
    }

    /// Calls a method of the protocol and waits for its answer.
    ///
    /// @param session the tab that is meant, or nothing for the browser itself
    JsonNode call(String session, String method, Map<String, ?> parameters) {
        var answer = new CompletableFuture<JsonNode>();
        synchronized (this) {
            int id = ++lastRequestId;
            pendingResponses.put(id, answer);
            ObjectNode message = JSON.createObjectNode();
            message.put("id", id).put("method", method).set("params", JSON.valueToTree(parameters));
            if (!session.isEmpty()) {
                message.put("sessionId", session);
            }
            socket.sendText(message.toString(), true).join();
        }
        return answer.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        try {
            process.waitFor();
            try (var files = Files.walk(profileDirectory)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void onMessage(JsonNode message) {
        if (!message.has("id")) {
            var session = message.path("sessionId").stringValue("");
            tabs.forEach(tab -> tab.onMessage(session, message));
            return;
        }
        var answer = pendingResponses.remove(message.get("id").intValue());
        if (message.has("error")) {
            answer.completeExceptionally(
                    new IllegalStateException(message.get("error").toString()));
        } else {
            answer.complete(message.get("result"));
        }
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder partialMessage = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            partialMessage.append(part);
            if (isLast) {
                var message = JSON.readTree(partialMessage.toString());
                partialMessage.setLength(0);
                onMessage(message);
            }
            from.request(1);
            return null;
        }
    }
}
