package io.faultline.scenario.cli;

import io.faultline.report.Unchecked;
import io.faultline.scenario.index.ResultsIndex;
import io.faultline.scenario.index.Site;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.Optional;

/// Implements `faultline open`, which finds the newest HTML report in a results directory and opens
/// it in the user's browser.
@Command(
        name = "open",
        description = {
            "Opens the newest HTML report in the browser and prints its location.",
            "Results that lack their report, also those of earlier releases, get one from their"
                    + " stored files. out/index.html lists all results."
        })
final class OpenCommand extends Subcommand {

    private static final int MAX_DEPTH = 4;

    private final Browser browser;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "A results directory or an HTML report. Default: out.")
    private Path place = ResultsIndex.DEFAULT_DIRECTORY;

    OpenCommand() {
        this(new Browser.OfSystem(System.getProperty("os.name"), System.getenv()));
    }

    OpenCommand(Browser browser) {
        this.browser = browser;
    }

    @Override
    public Integer call() throws IOException {
        var err = stderr();
        if (Files.isDirectory(place)) {
            Site.restore(place, it -> err.println("faultline: " + it.getMessage()));
        }
        var page = findReport();
        if (page.isEmpty()) {
            err.println(
                    "faultline: %s; to create a report: ./faultline run three-regions"
                            .formatted(
                                    Files.exists(place)
                                            ? "no HTML report in " + place
                                            : place + " does not exist"));
            return Exit.MISSING_SCENARIO;
        }
        stdout().println(page.get());
        if (!browser.open(page.get().toAbsolutePath().toString())) {
            err.println("faultline: cannot start a browser; open the report manually");
        }
        return Exit.OK;
    }

    /// Prefers a report in the directory itself to those in its subdirectories.
    private Optional<Path> findReport() {
        if (Files.isRegularFile(place)) {
            return Optional.of(place);
        }
        return newestReport(1).or(() -> newestReport(MAX_DEPTH));
    }

    private Optional<Path> newestReport(int levels) {
        if (!Files.isDirectory(place)) {
            return Optional.empty();
        }
        try (var files = Files.walk(place, levels)) {
            return files.filter(OpenCommand::isReport)
                    .max(
                            Comparator.comparing(OpenCommand::lastModified)
                                    .thenComparing(file -> -file.getNameCount())
                                    .thenComparing(Comparator.naturalOrder()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isReport(Path file) {
        var name = file.getFileName().toString();
        return name.endsWith(".html") && !ResultsIndex.NAMES.contains(name);
    }

    private static FileTime lastModified(Path file) {
        return Unchecked.get(() -> Files.getLastModifiedTime(file));
    }
}
