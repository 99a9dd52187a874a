package io.faultline.model.runtime.disk;

import io.faultline.jdk.Platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;

/// The files that a machine has when it is new.
final class InitialFiles {

    private final Path root;
    private final Path copy;

    /// @param root of the files, as they are now
    /// @param copy a folder that there is not yet
    InitialFiles(Path root, Path copy) {
        this.root = root;
        this.copy = copy;
        makeOld(root);
        copy(root, copy);
    }

    /// They are as old as the run, whenever the real ones were made.
    private static void makeOld(Path root) {
        var beginning = FileTime.from(Platform.BEGINNING, TimeUnit.NANOSECONDS);
        try (var all = Files.walk(root)) {
            for (var file : all.toList()) {
                Files.getFileAttributeView(
                                file, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .setTimes(beginning, null, null);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The machine is replaced by a new one.
    void restore() {
        FileTree.empty(root);
        copy(copy, root);
        makeOld(root);
    }

    private static void copy(Path from, Path to) {
        try (var all = Files.walk(from)) {
            for (var file : all.toList()) {
                var copied = to.resolve(from.relativize(file));
                if (!Files.isDirectory(copied, LinkOption.NOFOLLOW_LINKS)) {
                    Files.copy(file, copied, LinkOption.NOFOLLOW_LINKS);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
