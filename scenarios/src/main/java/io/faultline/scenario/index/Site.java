package io.faultline.scenario.index;

import io.faultline.report.WholeFile;
import io.faultline.scenario.campaign.DamagedResults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// Makes one site of the pages of results: it writes the index of the default directory, and the
/// links between the pages.
public final class Site {
    private Site() {}

    /// Adds new results.
    ///
    /// @param source the results that they were made from, if any
    public static void add(Path results, Optional<Path> source) throws IOException {
        var neighbours = new ArrayList<Path>();
        source.ifPresent(neighbours::add);
        var index = writeIndex(results);
        if (index.isPresent()) {
            var parent = results.toAbsolutePath().normalize().getParent();
            var beside =
                    parent.startsWith(index.get().toAbsolutePath().normalize().getParent())
                            ? parent
                            : results;
            new ResultsIndex(beside)
                    .newestFirst().stream()
                            .limit(ResultsIndex.MAX_ROWS)
                            .forEach(it -> neighbours.add(it.directory()));
        }
        new Links(results, neighbours).write(index);
    }

    /// Writes the pages that the results in and below a directory lack, from their stored files.
    ///
    /// @param damaged is told of the results below it that cannot be read
    /// @throws DamagedResults if those in the directory itself cannot
    public static void restore(Path directory, Consumer<DamagedResults> damaged)
            throws IOException {
        var restored = new ArrayList<Path>();
        for (var entry : new ResultsIndex(directory).newestFirst()) {
            if (entry.linkTarget().equals(entry.resultFile())) {
                try {
                    // The newest results stay the ones that are opened.
                    Files.setLastModifiedTime(
                            WholeFile.write(entry.page(), new StoredPage(entry).render()),
                            entry.lastModified());
                    restored.add(entry.directory());
                } catch (DamagedResults e) {
                    if (entry.directory().equals(directory)) {
                        throw e;
                    }
                    damaged.accept(e);
                }
            }
        }
        if (!restored.isEmpty()) {
            var index = writeIndex(directory);
            for (var results : restored) {
                new Links(
                                results,
                                restored.stream()
                                        .filter(it ->
                                                Objects.equals(it.getParent(), results.getParent()))
                                        .limit(ResultsIndex.MAX_ROWS)
                                        .toList())
                        .write(index);
            }
        }
    }

    /// Only the default directory has one.
    private static Optional<Path> writeIndex(Path results) throws IOException {
        var usual = ResultsIndex.DEFAULT_DIRECTORY;
        return results.toAbsolutePath().normalize().startsWith(usual.toAbsolutePath().normalize())
                ? Optional.of(new ResultsIndex(usual).write())
                : Optional.empty();
    }
}
