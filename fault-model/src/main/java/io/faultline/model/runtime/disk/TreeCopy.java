package io.faultline.model.runtime.disk;

import io.faultline.linux.HostFileSystem;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Copies the files of a program, whatever their permissions. Symbolic links are never followed,
/// and holes in files stay holes.
final class TreeCopy {

    private static final int BUFFER_SIZE = 1 << 16;

    private TreeCopy() {}

    static void copy(Path root, Path to) {
        try (var tree = new FileTree(root)) {
            for (var entry : tree.entries().entrySet()) {
                var copy = to.resolve(root.relativize(entry.getKey()));
                if (entry.getValue().isDirectory()) {
                    Files.createDirectories(copy);
                } else if (entry.getValue().isSymbolicLink()) {
                    Files.createSymbolicLink(copy, relocatedLinkTarget(root, entry.getKey()));
                } else {
                    copyFile(entry.getKey(), Files.createFile(copy));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// For a program, `/` is its root directory. Its links must lead to the same files in the copy,
    /// and not to those of this machine.
    private static Path relocatedLinkTarget(Path root, Path link) throws IOException {
        var directory = Path.of("/").resolve(root.relativize(link.getParent()));
        var target = HostFileSystem.linkTarget(Files.readSymbolicLink(link).toString());
        var relative = directory.relativize(directory.resolve(target).normalize());
        return relative.toString().isEmpty() ? Path.of(".") : relative;
    }

    private static void copyFile(Path from, Path to) {
        var source = new RealFile(from.toString());
        var copy = new RealFile(to.toString());
        try {
            source.enableHoleSkipping(from.toString());
            long size = source.size();
            for (long at = source.nextDataOffset(0);
                    at < size;
                    at = source.nextDataOffset(at + BUFFER_SIZE)) {
                copy.write(source.read(at, BUFFER_SIZE), 0, at);
            }
            copy.setSize(size);
        } finally {
            source.close();
            copy.close();
        }
    }
}
