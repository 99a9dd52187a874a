package io.faultline.scenario.program;

import io.faultline.model.runtime.disk.FileTree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The folders in which the programs of a run live.
///
/// Programs run in a JVM that makes one run at a time, so there are no more than those of one run:
/// the next one empties the place, and the end of the JVM removes it.
public final class ProgramDirectories {

    private static final Path PLACE = place();

    private ProgramDirectories() {}

    private static Path place() {
        try {
            var place = Files.createTempDirectory("faultline-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(place)));
            return place;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a directory for the programs' files", e);
        }
    }

    /// Removes what the last run has left.
    public static void clear() {
        delete(PLACE);
    }

    /// A new folder.
    ///
    /// @param files what lies in it, beside an empty one for temporary files
    public static Path make(String program, Optional<ProgramFiles> files) {
        var folder = PLACE.resolve(program);
        try {
            Files.createDirectories(folder);
            var copied = files.flatMap(ProgramFiles::folder).map(Path::of);
            var copy = new DirectoryCopy(folder);
            if (copied.isPresent()) {
                copy.copyFiles(copied.get());
            }
            for (var file : files.map(ProgramFiles::texts).orElse(Map.of()).entrySet()) {
                var to = copy.throughLinks(folder.resolve(file.getKey()));
                Files.createDirectories(to.getParent());
                Files.writeString(to, file.getValue().text());
            }
            copy.createLinks();
            if (!Files.isSymbolicLink(folder.resolve("tmp"))) {
                Files.createDirectories(folder.resolve("tmp"));
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException("the files of " + program + " cannot be copied", e);
        }
    }

    private static void delete(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        FileTree.empty(folder);
        try {
            Files.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
