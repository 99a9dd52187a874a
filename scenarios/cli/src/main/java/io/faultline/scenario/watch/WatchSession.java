package io.faultline.scenario.watch;

import io.faultline.report.html.Page;
import io.faultline.scenario.watch.LoopbackHttpServer.Content;

import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A session of watch mode: reruns or searches a scenario whenever a file is saved, and serves a
/// live page with the latest report and any scenario errors on a local HTTP port. Connects
/// [FileSavePoller], [WatchRunner] and [LoopbackHttpServer].
public final class WatchSession implements AutoCloseable {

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
        // The JDK would keep reading the first version that it saw of a jar that has been rebuilt.
        URLConnection.setDefaultUseCaches("jar", false);
        savePoller = new FileSavePoller(subject.file());
        runner = new WatchRunner(subject, savePoller, version, said);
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
        said.accept(pageUrl().toString()); // before the run's thread can report anything
        runner.startRun(Stopwatch.sinceStart());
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

    private Content latestReport() {
        return Content.html(
                runner.report().orElseGet(() -> new Page("No run yet").render(_ -> {})));
    }

    /// The URL of the live page.
    public URI pageUrl() {
        return server.rootUrl();
    }

    /// Polls the files once, and starts a new run if one was saved.
    public void poll() {
        if (savePoller.poll()) {
            runner.startRun(Stopwatch.sinceSave(savePoller.saveNanos()));
        }
    }

    @Override
    public void close() {
        server.close();
        runner.close();
    }
}
