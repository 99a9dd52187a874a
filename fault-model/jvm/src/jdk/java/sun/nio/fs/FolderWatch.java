package sun.nio.fs;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import sun.nio.ch.ProcessDisk;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The `WatchService` of a simulated program. Instead of using inotify, the program's replaced file
/// calls signal the same events synchronously, which keeps them deterministic.
public final class FolderWatch extends AbstractWatchService {

    private final List<Key> keys;

    /// The keys of all watch services of one program. All paths are real ones.
    public static final class Watches {

        private final List<Key> keys = new ArrayList<>();

        public boolean isEmpty() {
            return keys.isEmpty();
        }

        /// The content or the attributes of a file have changed.
        public void onModified(String path) {
            signalEvent(ENTRY_MODIFY, path);
        }

        /// @param from null for a creation
        /// @param to null for a deletion
        void moved(String from, String to) {
            if (from != null) {
                signalEvent(ENTRY_DELETE, from);
            }
            if (to != null) {
                signalEvent(ENTRY_CREATE, to);
            }
            for (var key : List.copyOf(keys)) {
                if (key.realPath.equals(to == null ? from : to)) { // Its directory is gone.
                    key.cancel();
                    key.signal();
                } else if (from != null
                        && to != null
                        && (key.realPath + "/").startsWith(from + "/")) {
                    key.realPath = to + key.realPath.substring(from.length());
                }
            }
        }

        private void signalEvent(WatchEvent.Kind<Path> kind, String path) {
            int slash = path.lastIndexOf('/');
            for (var key : List.copyOf(keys)) {
                if (key.realPath.length() == slash
                        && path.startsWith(key.realPath)
                        && key.kinds.contains(kind)) {
                    key.signalEvent(kind, Path.of(path.substring(slash + 1)));
                }
            }
        }
    }

    private FolderWatch() {
        var disk = ProcessDisk.here();
        keys = (disk == null ? new Watches() : disk.watches()).keys;
    }

    /// Creates a watch service for the calling program.
    public static WatchService of(FileSystem system) throws IOException {
        return system instanceof LinuxFileSystem ? new FolderWatch() : system.newWatchService();
    }

    @Override
    WatchKey register(Path folder, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        var kinds = validateEventKinds(events, modifiers);
        if (!isOpen()) {
            throw new ClosedWatchServiceException();
        }
        if (!Files.readAttributes(folder, BasicFileAttributes.class).isDirectory()) {
            throw new NotDirectoryException(folder.toString());
        }
        var real = PathNames.fileSystem().real(folder.toString());
        for (var key : keys) {
            if (key.watcher() == this && key.realPath.equals(real)) {
                key.kinds = kinds;
                return key;
            }
        }
        keys.add(new Key(folder, real, kinds));
        return keys.getLast();
    }

    private static List<WatchEvent.Kind<?>> validateEventKinds(
            WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        var kinds = new ArrayList<WatchEvent.Kind<?>>();
        for (var kind : List.of(events)) {
            if (kind == ENTRY_CREATE || kind == ENTRY_MODIFY || kind == ENTRY_DELETE) {
                kinds.add(kind);
            } else if (kind != OVERFLOW) {
                throw new UnsupportedOperationException(kind.name());
            }
        }
        if (kinds.isEmpty()) {
            throw new IllegalArgumentException("No events to register");
        }
        for (var modifier : modifiers) {
            if (!ExtendedOptions.SENSITIVITY_HIGH.matches(Objects.requireNonNull(modifier))
                    && !ExtendedOptions.SENSITIVITY_MEDIUM.matches(modifier)
                    && !ExtendedOptions.SENSITIVITY_LOW.matches(modifier)) {
                throw new UnsupportedOperationException("Modifier not supported");
            }
        }
        return kinds;
    }

    @Override
    void implClose() {
        keys.removeIf(key -> key.watcher() == this);
    }

    private final class Key extends AbstractWatchKey {
        private String realPath;
        private List<WatchEvent.Kind<?>> kinds;

        Key(Path folder, String realPath, List<WatchEvent.Kind<?>> kinds) {
            super(folder, FolderWatch.this);
            this.realPath = realPath;
            this.kinds = kinds;
        }

        @Override
        public boolean isValid() {
            return keys.contains(this);
        }

        @Override
        public void cancel() {
            keys.remove(this);
        }
    }
}
