package io.faultline.model.runtime.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// A snapshot of the real directory tree of a program. It never follows symbolic links.
///
/// Programs may take away their own permissions, which must not stop the simulated disk. So the
/// owner has full access to all directories until the tree is closed.
public final class FileTree implements AutoCloseable {

    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(
                    PosixFilePermission.OWNER_READ,
                    PosixFilePermission.OWNER_WRITE,
                    PosixFilePermission.OWNER_EXECUTE);

    private final NavigableMap<Path, PosixFileAttributes> entries = new TreeMap<>();
    private final NavigableMap<Path, Set<PosixFilePermission>> unlocked = new TreeMap<>();

    FileTree(Path root) throws IOException {
        add(root, Files.readAttributes(root, PosixFileAttributes.class));
    }

    private void add(Path path, PosixFileAttributes attributes) throws IOException {
        entries.put(path, attributes);
        if (!attributes.isDirectory()) {
            return;
        }
        if (!attributes.permissions().containsAll(OWNER)) {
            unlocked.put(path, attributes.permissions());
            Files.setPosixFilePermissions(path, OWNER);
        }
        try (var children = Files.newDirectoryStream(path)) {
            for (var child : children) {
                add(
                        child,
                        Files.readAttributes(
                                child, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
            }
        }
    }

    /// The root and everything below it; a directory comes before its content.
    NavigableMap<Path, PosixFileAttributes> entries() {
        return entries;
    }

    private void delete(Path entry) throws IOException {
        Files.delete(entry);
        unlocked.remove(entry);
    }

    @Override
    public void close() throws IOException {
        for (var directory : unlocked.reversed().entrySet()) {
            Files.setPosixFilePermissions(directory.getKey(), directory.getValue());
        }
    }

    /// Gives the owner full access to all directories of a tree, so that they can be moved.
    ///
    /// @return the former permissions of those that lacked it, by [key][#key], for [#lock]
    static Map<Object, Set<PosixFilePermission>> unlock(Path root) throws IOException {
        var former = new HashMap<Object, Set<PosixFilePermission>>();
        try (var tree = new FileTree(root)) {
            tree.unlocked.forEach((path, it) -> former.put(tree.entries.get(path).fileKey(), it));
            tree.unlocked.clear();
        }
        return former;
    }

    /// Restores the permissions that [#unlock] changed, wherever the directories are by now.
    static void lock(Path root, Map<Object, Set<PosixFilePermission>> former) throws IOException {
        if (former.isEmpty()) {
            return;
        }
        try (var tree = new FileTree(root)) {
            tree.entries.forEach((path, it) -> {
                if (former.containsKey(it.fileKey())) {
                    tree.unlocked.put(path, former.get(it.fileKey()));
                }
            });
        }
    }

    /// Creates a directory, or removes its content.
    public static void empty(Path directory) {
        try (var tree = new FileTree(Files.createDirectories(directory))) {
            for (var entry : tree.entries.tailMap(directory, false).reversed().keySet()) {
                tree.delete(entry);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What tells a file apart from others, whatever its name.
    static Object key(Path file) {
        try {
            return Files.readAttributes(file, PosixFileAttributes.class).fileKey();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The path without symbolic links; the same path if there is no such file.
    public static String canonical(String path) {
        try {
            return Path.of(path).toRealPath().toString();
        } catch (IOException e) {
            return path;
        }
    }
}
