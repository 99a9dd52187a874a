package io.faultline.scenario.program;

import io.faultline.model.runtime.disk.FileTree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;

/// Creates the temporary directories that serve as file system roots for the simulated programs and
/// clients of one run, and fills them with their initial files.
///
/// A JVM executes one such run at a time. The directories remain until the next run begins or the
/// JVM exits.
public final class ProgramDirectories {

    private static final String PREFIX = "faultline-";
    private static final Path PLACE = place();

    private ProgramDirectories() {}

    private static Path place() {
        try {
            var place = Files.createTempDirectory(PREFIX);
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

    /// Whether a directory holds the program roots of this or another Faultline JVM.
    static boolean contain(Path directory) {
        return PLACE.getParent().equals(directory.getParent())
                && directory.getFileName().toString().startsWith(PREFIX);
    }

    /// A new root with a program's files, and an empty directory for temporary files.
    public Path make(String program, Optional<ProgramFiles> files) {
        var root = fill(program, PLACE.resolve(program), files);
        try {
            if (!Files.isSymbolicLink(root.resolve("tmp"))) {
                Files.createDirectories(root.resolve("tmp"));
            }
            return root;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A new root with the files of a command in its working directory.
    public Path makeForCommand(String program, Optional<ProgramFiles> files) {
        var root = make(program, Optional.empty());
        var directory = fill(program, root.resolve(CommandProgram.DIRECTORY.substring(1)), files);
        // As in the program's own directory, the umask of a checkout must not reach the program.
        try (var all = Files.walk(directory)) {
            for (var file : all.filter(it -> !Files.isSymbolicLink(it)).toList()) {
                var permissions = Files.getPosixFilePermissions(file);
                permissions.retainAll(PosixFilePermissions.fromString("rwx------"));
                Files.setPosixFilePermissions(file, permissions);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return root;
    }

    private static Path fill(String program, Path folder, Optional<ProgramFiles> files) {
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
