package io.faultline.supervisor.file;

import io.faultline.supervisor.file.ContainerRoot.Entry;
import io.faultline.supervisor.file.ContainerRoot.Origin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/// Lays out a [ContainerRoot] in the real directory of a host, one directory at a time, when a
/// guest first reaches it. So a run costs nothing for the files of an image that it does not use.
final class ContainerFiles {
    /// The real permissions of every file, whatever guests see.
    static final int REAL_PERMISSIONS = 0x1C0;

    private static final String ROOT = "/";

    /// The inode numbers of initial files lie above those of new ones.
    private static final long FIRST_INODE_NUMBER = 1L << 48;

    private final HostFiles files;
    private final ContainerRoot initialRoot;

    /// The directories whose entries are only in the index.
    private final NavigableSet<String> unexpandedDirectories = new TreeSet<>(Set.of(ROOT));

    ContainerFiles(HostFiles files, ContainerRoot initialRoot) {
        this.files = files;
        this.initialRoot = initialRoot;
    }

    /// Creates the entries of a name's ancestors, and of the name itself if it is a directory.
    void materialise(String name) {
        createChildrenOnce(ROOT);
        for (int slash = name.indexOf('/', 1); slash > 0; slash = name.indexOf('/', slash + 1)) {
            createChildrenOnce(name.substring(0, slash));
        }
        createChildrenOnce(name);
    }

    /// Creates all entries below a directory.
    ///
    /// @param directory empty for the root
    void materialiseTree(String directory) {
        createChildrenOnce(ROOT);
        var below = unexpandedDirectories.subSet(directory + '/', directory + (char) ('/' + 1));
        while (!below.isEmpty()) {
            createChildrenOnce(below.first());
        }
    }

    /// Does nothing if an ancestor is no directory.
    void createIfAbsent(String name, boolean isDirectory) {
        materialise(name);
        var real = Path.of(files.realRootPath() + name);
        if (files.uncopied(name) != null || Files.exists(real, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        createIfAbsent(MountTable.parent(name), true);
        if (Files.isDirectory(real.getParent(), LinkOption.NOFOLLOW_LINKS)) {
            try {
                createRealEntry(
                        name,
                        isDirectory
                                ? Entry.directory(Ownership.ROOT_OWNED_DIRECTORY)
                                : Entry.EMPTY_FILE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            unexpandedDirectories.remove(name);
        }
    }

    private void createChildrenOnce(String directory) {
        if (unexpandedDirectories.remove(directory)) {
            try {
                for (var child : initialRoot.children(directory)) {
                    createRealEntry(child.getKey(), child.getValue());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void createRealEntry(String name, Entry entry) throws IOException {
        // A number that depends only on the name is the same whenever the entry is created.
        long hash =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                        .getLeastSignificantBits();
        var node =
                new FileNode(FIRST_INODE_NUMBER | hash & FIRST_INODE_NUMBER - 1, entry.modified());
        node.ownership = entry.ownership();

        var real = Path.of(files.realRootPath() + name);
        if (entry.type() == FileType.DIRECTORY) {
            files.makeDirectory(name);
            unexpandedDirectories.add(name);
        } else if (entry.type() == FileType.LINK) {
            files.makeLink(name, entry.source());
            node.linkTarget = entry.source();
        } else if (entry.type() == FileType.REGULAR && entry.origin() != Origin.TEXT) {
            files.addUncopied(name, node);
            return;
        } else {
            Files.writeString(real, entry.source());
            Files.setAttribute(
                    real, "unix:mode", REAL_PERMISSIONS | GuestFileSystem.markerBit(entry.type()));
            node.setSpecialType(entry.type() == FileType.REGULAR ? null : entry.type());
        }
        files.registerNode(real, node);
    }

    /// The entry of a file that is not copied yet.
    Entry uncopiedEntry(String name) {
        return initialRoot.entries().get(name);
    }

    /// The files as they are now.
    ///
    /// @param contents a directory for copies of the files that may have changed
    ContainerRoot snapshot(Path contents) throws IOException {
        materialise(ROOT);
        var current = new TreeMap<String, Entry>();
        unexpandedDirectories.forEach(it -> current.putAll(initialRoot.entriesBelow(it)));
        files.uncopiedBelow("")
                .forEach((name, node) ->
                        current.put(
                                name,
                                new Entry(
                                        FileType.REGULAR,
                                        node.ownership,
                                        node.mtime(),
                                        uncopiedEntry(name).origin(),
                                        uncopiedEntry(name).source())));
        var root = Path.of(files.realRootPath());
        try (var all = Files.walk(root)) {
            for (var real : all.skip(1).sorted().toList()) {
                current.put(
                        ROOT + root.relativize(real),
                        snapshotEntry(real, contents.resolve("" + current.size())));
            }
        }
        var snapshot = new ContainerRoot(current);
        initialRoot.volumePaths().forEach(snapshot::markAsVolume);
        return snapshot;
    }

    private Entry snapshotEntry(Path real, Path copy) throws IOException {
        var node = files.node(real);
        var attributes =
                Files.readAttributes(real, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        var type =
                attributes.isDirectory()
                        ? FileType.DIRECTORY
                        : attributes.isSymbolicLink()
                                ? FileType.LINK
                                : node.specialType().orElse(FileType.REGULAR);
        var source =
                type == FileType.REGULAR
                        ? Files.copy(real, copy).toString()
                        : type == FileType.LINK ? node.linkTarget : "";
        return new Entry(type, node.ownership, node.mtime(), Origin.COPY, source);
    }
}
