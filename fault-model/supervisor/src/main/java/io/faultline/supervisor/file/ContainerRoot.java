package io.faultline.supervisor.file;

import io.faultline.linux.HostFileSystem;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The files with which a container starts: those of its image, with its mounts on top. It is only
/// an index; [ContainerFiles] creates real files when a guest needs them.
public final class ContainerRoot {
    private static final String ROOT = "/";
    private static final int MAX_SYMLINKS = 40;

    /// By names without symbolic links. It lacks the root directory.
    private final NavigableMap<String, Entry> entries;

    private final SortedSet<String> volumePaths = new TreeSet<>();

    /// Where the content of a regular file is.
    public enum Origin {
        /// In a real file that never changes, so guests read it in place.
        IMAGE,
        /// In a real file, which is copied to the host's disk when it is opened.
        COPY,

        /// In the entry itself.
        TEXT
    }

    /// @param modified in nanoseconds since 1970
    /// @param source the real path or the text of a regular file, or the target of a link
    public record Entry(
            FileType type, Ownership ownership, long modified, Origin origin, String source) {
        /// A file as an engine creates it.
        public static final Entry EMPTY_FILE =
                new Entry(
                        FileType.REGULAR,
                        new Ownership(0, 0, Ownership.EXECUTABLE_MODE),
                        HostFileSystem.INITIAL_MTIME_NANOS,
                        Origin.TEXT,
                        "");

        public static Entry directory(Ownership ownership) {
            return new Entry(
                    FileType.DIRECTORY,
                    ownership,
                    HostFileSystem.INITIAL_MTIME_NANOS,
                    Origin.COPY,
                    "");
        }
    }

    /// @param entries by absolute name, with all their parents
    public ContainerRoot(SortedMap<String, Entry> entries) {
        this.entries = new TreeMap<>(entries);
    }

    public ContainerRoot copy() {
        var copy = new ContainerRoot(entries);
        copy.volumePaths.addAll(volumePaths);
        return copy;
    }

    public SortedMap<String, Entry> entries() {
        return Collections.unmodifiableSortedMap(entries);
    }

    /// The directories that an upgrade keeps.
    public SortedSet<String> volumePaths() {
        return Collections.unmodifiableSortedSet(volumePaths);
    }

    /// The name to which a path leads, after all symbolic links. It need not exist.
    ///
    /// @throws IllegalArgumentException if the links form a loop
    public String resolve(String path) {
        var rest = new ArrayDeque<>(Arrays.asList(path.split(ROOT)));
        var reached = ROOT;
        int followed = 0;
        while (!rest.isEmpty()) {
            var component = rest.remove();
            if ("..".equals(component)) {
                reached = MountTable.parent(reached);
            } else if (!component.isEmpty() && !".".equals(component)) {
                var next = withTrailingSlash(reached) + component;
                var entry = entries.get(next);
                if (entry == null || entry.type != FileType.LINK) {
                    reached = next;
                } else if (++followed > MAX_SYMLINKS) {
                    throw new IllegalArgumentException("too many symbolic links in " + path);
                } else {
                    Arrays.asList(entry.source.split(ROOT)).reversed().forEach(rest::addFirst);
                    reached = entry.source.startsWith(ROOT) ? ROOT : reached;
                }
            }
        }
        return reached;
    }

    /// The entry to which a path leads.
    public Optional<Entry> find(String path) {
        return Optional.ofNullable(entries.get(resolve(path)));
    }

    /// Adds or replaces an entry. Missing parents become directories of root.
    ///
    /// @param name without symbolic links
    public void put(String name, Entry entry) {
        var parent = MountTable.parent(name);
        if (!ROOT.equals(parent) && !isDirectory(parent)) {
            put(parent, Entry.directory(Ownership.ROOT_OWNED_DIRECTORY));
        }
        if (entry.type != FileType.DIRECTORY) {
            entriesBelow(name).clear();
        }
        entries.put(name, entry);
    }

    public boolean isDirectory(String name) {
        return ROOT.equals(name)
                || entries.containsKey(name) && entries.get(name).type == FileType.DIRECTORY;
    }

    /// Removes an entry and everything below it.
    public void remove(String name) {
        entries.remove(name);
        entriesBelow(name).clear();
    }

    /// Mounts a volume that has the files which another root has in its place.
    public void mountVolume(String name, ContainerRoot content) {
        remove(name);
        put(
                name,
                content.entries.getOrDefault(
                        name, Entry.directory(Ownership.ROOT_OWNED_DIRECTORY)));
        entries.putAll(content.entriesBelow(name));
        volumePaths.add(name);
    }

    /// Makes an upgrade keep a directory as it is then.
    public void markAsVolume(String name) {
        volumePaths.add(name);
    }

    private static String withTrailingSlash(String directory) {
        return ROOT.equals(directory) ? ROOT : directory + ROOT;
    }

    /// The first name after those below a directory.
    private static String subtreeUpperBound(String directory) {
        return (ROOT.equals(directory) ? "" : directory) + (char) ('/' + 1);
    }

    public SortedMap<String, Entry> entriesBelow(String directory) {
        return entries.subMap(withTrailingSlash(directory), subtreeUpperBound(directory));
    }

    /// The entries of a directory, by their absolute names.
    List<Map.Entry<String, Entry>> children(String directory) {
        var prefix = withTrailingSlash(directory);
        var children = new ArrayList<Map.Entry<String, Entry>>();
        var next = entries.ceilingEntry(prefix);
        while (next != null && next.getKey().startsWith(prefix)) {
            int slash = next.getKey().indexOf('/', prefix.length());
            if (slash < 0) {
                children.add(next);
            }
            next =
                    slash < 0
                            ? entries.higherEntry(next.getKey())
                            : entries.ceilingEntry(
                                    subtreeUpperBound(next.getKey().substring(0, slash)));
        }
        return children;
    }
}
