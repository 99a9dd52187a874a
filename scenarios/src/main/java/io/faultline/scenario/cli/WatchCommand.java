package io.faultline.scenario.cli;

import io.faultline.scenario.Catalogue;
import io.faultline.scenario.watch.WatchSession;
import io.faultline.scenario.watch.WatchedScenario;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/// Implements `faultline watch`, which reruns a scenario whenever its file is saved and serves the
/// latest HTML report to the browser from a local port.
@Command(
        name = "watch",
        description = {
            "Reruns a scenario whenever it is saved, and shows the report in the browser, or the"
                    + " file's errors with their line numbers.",
            "Files that the scenario refers to are also watched. Only browsers on the local machine"
                    + " can open the report. Press Ctrl-C to stop."
        },
        mixinStandardHelpOptions = true)
final class WatchCommand implements Callable<Integer> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// The time allowed for cleanup after Ctrl-C.
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private static final int MAX_PORT = 65_535;

    private final Browser browser;

    @Mixin private ScenarioSource source;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            description =
                    "The random seed, in decimal or hexadecimal (0x…). Default: the scenario's"
                            + " seed.",
            converter = OptionConverters.Seed.class)
    private Long seed;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "The port on which to serve the report. Default: any free port.")
    private int port;

    @Spec private CommandSpec spec;

    WatchCommand() {
        this(new Browser.OfSystem(System.getProperty("os.name"), System.getenv()));
    }

    WatchCommand(Browser browser) {
        this.browser = browser;
    }

    @Override
    public Integer call() throws IOException {
        if (port < 0 || port > MAX_PORT) {
            throw new UsageException("--port must be between 0 and " + MAX_PORT + "; got " + port);
        }
        try (var _ = new GracefulShutdown(SHUTDOWN_TIMEOUT, Thread.currentThread()::interrupt);
                var watching =
                        new WatchSession(
                                watchedScenario(), port, Version.text(), this::printLine)) {
            if (!browser.open(watching.pageUrl().toString())) {
                spec.commandLine()
                        .getErr()
                        .println("faultline: cannot start a browser; open the address manually");
            }
            while (true) {
                watching.poll();
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException _) {
            return Exit.OK;
        } catch (BindException e) {
            throw new UsageException(
                    "cannot use port %s: %s; omit --port to use any free port"
                            .formatted(port, e.getMessage()));
        }
    }

    private void printLine(String line) {
        var out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }

    /// Requires the file to exist at the start; later it may disappear temporarily.
    private WatchedScenario watchedScenario() {
        source.source();
        if (Catalogue.load().names().contains(source.name())) {
            throw new UsageException(
                    "%s is bundled with Faultline and cannot be edited; save a copy first:"
                                    .formatted(source.name())
                            + " ./faultline scenario show %s > mine.yaml".formatted(source.name()));
        }
        var file = Path.of(source.name());
        if (!Files.isRegularFile(file)) {
            throw new UsageException("watch requires a regular file; got " + file);
        }
        return new WatchedScenario(
                file,
                source::source,
                text -> source.written(text, Map.of()),
                Optional.ofNullable(seed),
                scenario -> "./faultline run " + source.arguments() + " --seed " + scenario.seed());
    }
}
