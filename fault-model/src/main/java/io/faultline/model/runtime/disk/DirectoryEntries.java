package io.faultline.model.runtime.disk;

import io.faultline.model.runtime.disk.DiskLoss.Change;
import io.faultline.model.runtime.disk.DiskLoss.LostCreation;
import io.faultline.model.runtime.disk.DiskLoss.LostDeletion;
import io.faultline.model.runtime.disk.DiskLoss.LostRename;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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

    /// The path of each file by its [key][FileTree#key]: the one that programs see, or else the one
    /// on the disk.
    Map<Object, String> paths() {
        try (var tree = new FileTree(root)) {
            var paths = new HashMap<Object, String>();
            seen(tree).forEach((name, file) -> paths.putIfAbsent(file, path(name)));
            names.forEach((name, file) -> paths.putIfAbsent(file, path(name)));
            return paths;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String path(Path real) {
        return "/" + root.relativize(real);
    }

    /// The changes that lead from the names on the disk to those that programs see.
    private List<Change> changes(SortedMap<Path, Object> seen) {
        var removed = new TreeMap<>(names);
        removed.entrySet().removeIf(name -> name.getValue().equals(seen.get(name.getKey())));
        var former = new HashMap<Object, Path>(); // looked up, never iterated
        removed.forEach((name, file) -> former.putIfAbsent(file, name));
        former.remove(FOLDER);
        var changes = new ArrayList<Change>();
        seen.forEach((name, file) -> {
            if (!file.equals(names.get(name))) {
                var from = former.remove(file);
                if (from == null) {
                    changes.add(new LostCreation(path(name)));
                } else {
                    removed.remove(from);
                    changes.add(new LostRename(path(name), path(from)));
                }
            }
        });
        removed.keySet().forEach(name -> changes.add(new LostDeletion(path(name))));
        return changes;
    }

    /// Programs see what is on the disk.
    ///
    /// @return the changes that this undoes
    List<Change> restore() {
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
            return changes(seen);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
