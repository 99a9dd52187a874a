package io.faultline.model.runtime.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The names that files have on a disk, which may differ from those that programs see: the
/// operating system stores changes of names together, some time after they were made.
final class DirectoryEntries {

    private static final Object FOLDER = new Object();

    private final Path root;

    /// Where the files are kept that have names on the disk, whatever programs do to them.
    private final Path kept;

    private final Map<Object, Path> files = new HashMap<>(); // looked up, never iterated in order
    private SortedMap<Path, Object> names = new TreeMap<>();
    private int links;

    /// @param root of the files
    /// @param kept an empty folder beside it
    DirectoryEntries(Path root, Path kept) {
        this.root = root;
        this.kept = kept;
        store();
    }

    /// The names that programs see, with what tells files apart.
    private static SortedMap<Path, Object> seen(FileTree tree) {
        var seen = new TreeMap<Path, Object>();
        tree.entries()
                .forEach((path, it) -> seen.put(path, it.isDirectory() ? FOLDER : it.fileKey()));
        return seen;
    }

    /// What programs see is on the disk.
    void store() {
        try (var tree = new FileTree(root)) {
            names = seen(tree);
            for (var name : names.entrySet()) {
                if (name.getValue() != FOLDER && !files.containsKey(name.getValue())) {
                    var link = kept.resolve(String.valueOf(links++));
                    Files.createLink(link, name.getKey());
                    files.put(name.getValue(), link);
                }
            }
            var gone = new HashSet<>(files.keySet());
            gone.removeAll(new HashSet<>(names.values()));
            for (var file : gone) {
                Files.delete(files.remove(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Programs see what is on the disk.
    void restore() {
        try (var tree = new FileTree(root)) {
            var seen = seen(tree);
            for (var name : seen.reversed().entrySet()) {
                if (!name.getValue().equals(names.get(name.getKey()))) {
                    tree.delete(name.getKey());
                }
            }
            for (var name : names.entrySet()) {
                if (name.getValue().equals(seen.get(name.getKey()))) {
                    continue;
                }
                if (name.getValue() == FOLDER) {
                    Files.createDirectory(name.getKey());
                } else {
                    Files.createLink(name.getKey(), files.get(name.getValue()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
