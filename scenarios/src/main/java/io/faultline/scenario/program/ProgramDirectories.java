package io.faultline.scenario.program;

import io.faultline.model.runtime.disk.FileTree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The root directories of the programs and clients of one run.
///
/// A JVM executes one such run at a time. Its directories remain after it, until the next run
/// begins or the JVM exits.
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

    /// Deletes the directories of the previous run.
    public static ProgramDirectories forNewRun() {
        delete(PLACE);
        return new ProgramDirectories();
    }

    /// A new folder.
    ///
    /// @param files what lies in it, beside an empty one for temporary files
    public Path make(String program, Optional<ProgramFiles> files) {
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
