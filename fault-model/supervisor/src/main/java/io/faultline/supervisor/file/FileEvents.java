package io.faultline.supervisor.file;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Turns the file operations in a mount into the events of [Inotify] instances.
final class FileEvents {
    private final List<GuestFileSystems> hosts;
    private final Function<String, Optional<Entry>> entryLookup;
    private int lastCookie;

    /// A name in a directory, and the file that has it.
    record Entry(
            FileNode directory, String name, FileNode file, boolean isDirectory, long linkCount) {
        private int withDirectoryFlag(int event) {
            return isDirectory ? event | Inotify.IN_ISDIR : event;
        }
    }

    /// @param hosts a live view of those that see the files
    /// @param entryLookup finds the entry at a real path
    FileEvents(List<GuestFileSystems> hosts, Function<String, Optional<Entry>> entryLookup) {
        this.hosts = hosts;
        this.entryLookup = entryLookup;
    }

    boolean hasInotifyInstances() {
        for (var host : hosts) {
            if (!host.inotifyInstances().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// The entry at a real path, if there is one and anyone may be watching.
    Optional<Entry> findEntryIfWatched(String path) {
        return hasInotifyInstances() ? entryLookup.apply(path) : Optional.empty();
    }

    /// Signals an event of a file to its own watches, and to those of its directory.
    ///
    /// @param path its current real path
    void emit(FileNode file, String path, int event) {
        var entry = findEntryIfWatched(path);
        int mask = entry.map(it -> it.withDirectoryFlag(event)).orElse(event);
        entry.ifPresent(it -> emitToAllInstances(it.directory, mask, 0, it.name));
        emitToAllInstances(file, mask, 0, "");
    }

    void onCreated(String path) {
        findEntryIfWatched(path)
                .ifPresent(it ->
                        emitToAllInstances(
                                it.directory, it.withDirectoryFlag(Inotify.IN_CREATE), 0, it.name));
    }

    void onDeleted(Entry entry) {
        onUnlinked(entry);
        emitToAllInstances(
                entry.directory, entry.withDirectoryFlag(Inotify.IN_DELETE), 0, entry.name);
    }

    /// A file has lost a name.
    void onUnlinked(Entry entry) {
        if (!entry.isDirectory) {
            emitToAllInstances(entry.file, Inotify.IN_ATTRIB, 0, "");
        }
        if (entry.isDirectory || entry.linkCount == 1) {
            emitToAllInstances(entry.file, Inotify.IN_DELETE_SELF, 0, "");
        }
    }

    void onMoved(Entry from, String to) {
        int cookie = ++lastCookie;
        emitToAllInstances(
                from.directory, from.withDirectoryFlag(Inotify.IN_MOVED_FROM), cookie, from.name);
        findEntryIfWatched(to)
                .ifPresent(it ->
                        emitToAllInstances(
                                it.directory,
                                it.withDirectoryFlag(Inotify.IN_MOVED_TO),
                                cookie,
                                it.name));
        emitToAllInstances(from.file, Inotify.IN_MOVE_SELF, 0, "");
    }

    private void emitToAllInstances(FileNode watched, int mask, int cookie, String name) {
        for (var host : hosts) {
            host.inotifyInstances().forEach(it -> it.emit(watched, mask, cookie, name));
        }
    }
}
