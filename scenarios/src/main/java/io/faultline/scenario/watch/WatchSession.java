package io.faultline.scenario.watch;

import io.faultline.report.html.Html;
import io.faultline.scenario.watch.LoopbackHttpServer.Content;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A session of watch mode: reruns a scenario whenever its file is saved, and serves a live page
/// with the latest report and any scenario errors on a local HTTP port. Connects [FileSavePoller],
/// [WatchRunner] and [LoopbackHttpServer].
public final class WatchSession implements AutoCloseable {

    private static final String REPORT_FILE = "report.html";

    private final Path folder;
    private final FileSavePoller savePoller;
    private final WatchRunner runner;
    private final LoopbackHttpServer server;

    /// Starts the server and a first run.
    ///
    /// @param port the HTTP port, or 0 for any free port
    /// @param version the Faultline version
    /// @param said receives the URL of the live page, then a line about each run
    /// @throws java.net.BindException if the port is in use
    public WatchSession(WatchedScenario subject, int port, String version, Consumer<String> said)
            throws IOException {
        folder = Files.createTempDirectory("faultline-watch-");
        savePoller = new FileSavePoller(subject.file());
        runner = new WatchRunner(subject, savePoller, folder, version, said);
        try {
            server =
                    new LoopbackHttpServer(
                            port,
                            Map.of(
                                    "/",
                                    _ -> livePage(),
                                    "/now",
                                    this::statusResponse,
                                    "/run",
                                    _ -> latestReport()));
        } catch (IOException e) {
            Files.delete(folder);
            throw e;
        }
        said.accept(pageUrl().toString()); // before the run's thread can report anything
        runner.startRun();
    }

    private Content livePage() {
        return Content.html(new WatchPage(runner.status()).html());
    }

    /// @param query `after=` followed by the last status version that the browser has seen
    private Content statusResponse(String query) throws InterruptedException {
        var change =
                Optional.of(query.replaceFirst("^after=", ""))
                        .filter(it -> it.matches("\\d{1,18}"));
        var status =
                change.isEmpty() ? runner.status() : runner.after(Long.parseLong(change.get()));
        return new Content("application/json", new WatchPage(status).json());
    }

    private Content latestReport() throws IOException {
        var page = folder.resolve(REPORT_FILE);
        return Files.exists(page)
                ? new Content("text/html; charset=utf-8", Files.readAllBytes(page))
                : Content.html(Html.renderPage("No run yet", Optional.empty(), _ -> {}));
    }

    /// The URL of the live page.
    public URI pageUrl() {
        return server.rootUrl();
    }

    /// Polls the files once, and starts a new run if one was saved.
    public void poll() {
        if (savePoller.poll()) {
            runner.startRun();
        }
    }

    @Override
    public void close() {
        server.close();
        runner.close();
        try {
            Files.deleteIfExists(folder.resolve(REPORT_FILE));
            Files.delete(folder);
        } catch (IOException _) {
            // A run that has not stopped may still write there. The OS cleans up temporary files.
        }
    }
}
