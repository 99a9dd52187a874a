package io.faultline.supervisor.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Turns the file operations of a host into the events of its [Inotify] instances.
final class FileEvents {
    private final List<Inotify> instances = new ArrayList<>(0);
    private final Function<String, Optional<Entry>> entries;
    private int lastCookie;

    /// A name in a directory, and the file that has it.
    record Entry(FileNode directory, String name, FileNode file, boolean isDirectory, long links) {
        private int marked(int event) {
            return isDirectory ? event | Inotify.IN_ISDIR : event;
        }
    }

    /// @param entries finds the entry at a real path
    FileEvents(Function<String, Optional<Entry>> entries) {
        this.entries = entries;
    }

    Inotify newInstance(int flags, Runnable listener) {
        return new Inotify(instances, flags, listener);
    }

    boolean isWatching() {
        return !instances.isEmpty();
    }

    /// The entry at a real path, if there is one and anyone may be watching.
    Optional<Entry> find(String path) {
        return isWatching() ? entries.apply(path) : Optional.empty();
    }

    /// Signals an event of a file to its own watches, and to those of its directory.
    ///
    /// @param path its current real path
    void signal(FileNode file, String path, int event) {
        var entry = find(path);
        int mask = entry.map(it -> it.marked(event)).orElse(event);
        entry.ifPresent(it -> send(it.directory, mask, 0, it.name));
        send(file, mask, 0, "");
    }

    void created(String path) {
        find(path).ifPresent(it -> send(it.directory, it.marked(Inotify.IN_CREATE), 0, it.name));
    }

    void deleted(Entry entry) {
        unlinked(entry);
        send(entry.directory, entry.marked(Inotify.IN_DELETE), 0, entry.name);
    }

    /// A file has lost a name.
    void unlinked(Entry entry) {
        if (!entry.isDirectory) {
            send(entry.file, Inotify.IN_ATTRIB, 0, "");
        }
        if (entry.isDirectory || entry.links == 1) {
            send(entry.file, Inotify.IN_DELETE_SELF, 0, "");
        }
    }

    void moved(Entry from, String to) {
        int cookie = ++lastCookie;
        send(from.directory, from.marked(Inotify.IN_MOVED_FROM), cookie, from.name);
        find(to).ifPresent(
                        it -> send(it.directory, it.marked(Inotify.IN_MOVED_TO), cookie, it.name));
        send(from.file, Inotify.IN_MOVE_SELF, 0, "");
    }

    private void send(FileNode watched, int mask, int cookie, String name) {
        instances.forEach(it -> it.signal(watched, mask, cookie, name));
    }
}
