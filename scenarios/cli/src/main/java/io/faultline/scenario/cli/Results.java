package io.faultline.scenario.cli;

import io.faultline.report.Unchecked;
import io.faultline.scenario.campaign.ResultFiles;
import io.faultline.scenario.index.Site;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Where results go.
public final class Results {

    /// The folder that results go to, in the working folder, if no other is named.
    static final String FOLDER = "out";

    private Results() {}

    /// A folder for results if no other is named. It is below `out`, or below a new folder for
    /// temporary files where the working folder may not be written.
    static Path folder(String... below) {
        var out = Path.of(FOLDER);
        boolean isWritable =
                Files.isDirectory(out)
                        ? Files.isWritable(out)
                        : Files.exists(out) || Files.isWritable(Path.of("").toAbsolutePath());
        return Path.of((isWritable ? out : Elsewhere.FOLDER).toString(), below);
    }

    /// A new folder for results, so that earlier ones are kept.
    public static Path newFolder(String... below) throws IOException {
        return ResultFiles.claim(folder(below), ResultFiles::isEmpty);
    }

    /// Made once for each process, and only if it is needed.
    private static final class Elsewhere {
        static final Path FOLDER = Unchecked.get(() -> Files.createTempDirectory("faultline-"));
    }

    /// Says where earlier results were moved.
    static Consumer<Path> moveReporter(PrintWriter err) {
        return aside -> err.println("faultline: moved the earlier results to " + aside);
    }

    /// Has the list of all results know of new ones. Without it, they are there all the same.
    static void list(Path folder, PrintWriter err) {
        list(folder, Optional.empty(), err);
    }

    /// @param source the results that they were made from
    static void list(Path folder, Optional<Path> source, PrintWriter err) {
        try {
            Site.add(folder, source);
        } catch (IOException e) {
            err.println("faultline: cannot add these results to the index: " + e.getMessage());
        }
    }

    /// Makes a folder for results before anything is run, lest all be in vain.
    static void prepare(Path folder) throws IOException {
        Files.createDirectories(folder);
        if (!Files.isWritable(folder)) {
            throw new AccessDeniedException(folder.toString());
        }
    }
}
