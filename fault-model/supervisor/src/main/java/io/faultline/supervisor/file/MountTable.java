package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.HostFileSystem;
import io.faultline.supervisor.ptrace.RealSystem;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Resolves a native guest's paths to real files. Besides its own root directory, a simulated host
/// sees the real machine's programs and libraries, read-only. The real kernel never resolves a
/// guest's path.
public final class MountTable {
    private static final String ROOT = "/";
    private static final String SHARED_MEMORY = "/dev/shm";
    private static final List<String> SYSTEM =
            List.of(
                    "/usr",
                    "/bin",
                    "/sbin",
                    "/lib",
                    "/lib64",
                    "/etc/ld.so.cache",
                    "/etc/alternatives",
                    "/etc/ssl");
    private static final List<String> DIRECTORIES =
            List.of(
                    "/tmp",
                    "/var/tmp",
                    "/var/log",
                    "/var/lib",
                    "/var/cache",
                    "/run/lock",
                    "/etc",
                    "/dev");

    /// `MAXSYMLINKS` of Linux.
    private static final int MOST_LINKS = 40;

    private final RealSystem real;
    private final HostFiles files;
    private final List<String> installed = new ArrayList<>(SYSTEM);

    /// Real directories that guests see read-only under another name, by that name.
    private final Map<String, String> bound;

    private final Map<String, Optional<String>> links = new HashMap<>(); // never iterated

    /// Where a file is.
    public enum Mount {
        /// On the host's simulated disk.
        DISK,
        /// In `/dev/shm`.
        MEMORY,
        /// On the real machine, read-only.
        INSTALLED
    }

    /// @param name absolute, without `.`, `..` and symbolic links
    /// @param real where the file really is
    public record Location(String name, String real, Mount mount) {}

    /// @param installations further real directories, which guests see under their real names
    public MountTable(RealSystem real, HostFiles files, List<Path> installations) {
        this.real = real;
        this.files = files;
        this.bound = files.readOnly();
        DIRECTORIES.forEach(this::makeDirectories);
        files.makeLink("/var/run", "/run");
        files.makeLink("/var/lock", "/run/lock");
        for (var directory : installations) {
            if (!isInstalled(directory.toString())) {
                makeDirectories(parent(directory.toString()));
                installed.add(directory.toString());
            }
        }
    }

    private void makeDirectories(String name) {
        if (!name.equals(ROOT)) {
            makeDirectories(parent(name));
            files.makeDirectory(name);
        }
    }

    static String parent(String name) {
        return name.substring(0, Math.max(1, name.lastIndexOf('/')));
    }

    /// Resolves one component after the other, as in `path_resolution(7)`.
    ///
    /// @param directory the resolved name at which a relative path begins
    public Location resolve(String directory, String path, boolean followsLast) {
        ErrnoException.failIf(path.isEmpty(), Errno.ENOENT);
        var rest = new ArrayDeque<>(Arrays.asList(path.split(ROOT)));
        var reached = path.startsWith(ROOT) ? ROOT : directory;
        boolean follows = followsLast || path.endsWith(ROOT);
        int followed = 0;
        while (!rest.isEmpty()) {
            var component = rest.remove();
            if (component.equals("..")) {
                reached = parent(reached);
            } else if (!component.isEmpty() && !component.equals(".")) {
                var next = (reached.equals(ROOT) ? reached : reached + ROOT) + component;
                var target =
                        follows || !rest.isEmpty() ? linkTarget(next) : Optional.<String>empty();
                if (target.isEmpty()) {
                    reached = next;
                } else {
                    ErrnoException.failIf(++followed > MOST_LINKS, Errno.ELOOP);
                    Arrays.asList(target.get().split(ROOT)).reversed().forEach(rest::addFirst);
                    reached = target.get().startsWith(ROOT) ? ROOT : reached;
                }
            }
        }
        return locate(reached);
    }

    /// The target of a symbolic link; empty for any other file.
    public Optional<String> linkTarget(String name) {
        return links.computeIfAbsent(
                name, _ -> real.readLink(locate(name).real).map(HostFileSystem::target));
    }

    /// A symbolic link may have been created, moved or deleted.
    void forgetLinks() {
        links.clear();
    }

    Location locate(String name) {
        if (isInstalled(name)) {
            return new Location(name, name, Mount.INSTALLED);
        }
        for (var mount : bound.entrySet()) {
            if (isBelow(mount.getKey(), name)) {
                return new Location(
                        name,
                        mount.getValue() + name.substring(mount.getKey().length()),
                        Mount.INSTALLED);
            }
        }
        if (isBelow(SHARED_MEMORY, name)) {
            return new Location(
                    name, files.memory() + name.substring(SHARED_MEMORY.length()), Mount.MEMORY);
        }
        return new Location(
                name, name.equals(ROOT) ? files.root() : files.root() + name, Mount.DISK);
    }

    /// The guest's path for a real path.
    public String name(String path) {
        for (var mount : bound.entrySet()) {
            if (isBelow(mount.getValue(), path)) {
                return mount.getKey() + path.substring(mount.getValue().length());
            }
        }
        if (isBelow(files.memory(), path)) {
            return SHARED_MEMORY + path.substring(files.memory().length());
        }
        if (isBelow(files.root(), path)) {
            return path.equals(files.root()) ? ROOT : path.substring(files.root().length());
        }
        return path;
    }

    private boolean isInstalled(String name) {
        for (var directory : installed) {
            if (isBelow(directory, name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBelow(String directory, String name) {
        return name.startsWith(directory)
                && (name.length() == directory.length() || name.charAt(directory.length()) == '/');
    }
}
