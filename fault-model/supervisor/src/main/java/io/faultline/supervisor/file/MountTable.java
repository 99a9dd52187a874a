package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.HostFileSystem;
import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.ptrace.RealSystem;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Resolves a native guest's paths to real files. Besides its own root directory, a simulated host
/// that is no container sees the real machine's programs and libraries, read-only. The real kernel
/// never resolves a guest's path.
public final class MountTable {
    private static final String ROOT = "/";
    private static final String SHARED_MEMORY_DIRECTORY = "/dev/shm";

    /// Only root could read it.
    private static final String PRIVATE_KEY_DIRECTORY = "/etc/ssl/private";

    /// The real path of a hidden file.
    private static final String HIDDEN_FILE_PATH = "/proc/self/absent";

    private static final List<String> STANDARD_DIRECTORIES =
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
    private static final int MAX_SYMLINKS = 40;

    private final RealSystem realSystem;
    private final HostFiles files;

    /// Real directories that guests see read-only under another name, by that name.
    private final Map<String, String> bindMounts;

    /// The names of the installations by their real paths. Each such path is a link to its name,
    /// because the files of an installation often contain it.
    private final Map<String, String> namesByRealPath = new HashMap<>(); // never iterated

    private final Map<String, Optional<String>> linkTargetCache = new HashMap<>(); // never iterated

    /// The directories of a container that paths have passed through; never iterated.
    private final Map<String, FileNode> directoryCache = new HashMap<>();

    private Credentials callerCredentials = Credentials.SERVICE_USER;

    /// Where a file is.
    public enum Mount {
        /// On the host's simulated disk.
        DISK,
        /// In `/dev/shm`.
        MEMORY,
        /// On the real machine, read-only.
        INSTALLED,
        /// An open file that is read from a container's image. As in an overlay file system, a
        /// change goes to a copy on the disk.
        IMAGE
    }

    /// @param guestPath absolute, without `.`, `..` and symbolic links
    /// @param realPath where the file really is
    public record Location(String guestPath, String realPath, Mount mount) {}

    /// @param installations as for [Installations]
    public MountTable(RealSystem realSystem, HostFiles files, List<Path> installations) {
        this.realSystem = realSystem;
        this.files = files;
        this.bindMounts = files.readOnlyDirectories();
        if (files.isContainer()) {
            node(files.sharedMemoryDirectory()).orElseThrow().ownership =
                    Ownership.WORLD_WRITABLE_DIRECTORY;
            return;
        }
        STANDARD_DIRECTORIES.forEach(this::makeDirectories);
        files.makeLink("/var/run", "/run");
        files.makeLink("/var/lock", "/run/lock");
        new Installations(installations).realPathsByMountPoint().forEach(this::mount);
    }

    /// Sets the credentials by which the following operations on the host's files are permitted.
    public void setCallerCredentials(Credentials credentials) {
        callerCredentials = credentials;
    }

    public boolean isContainer() {
        return files.isContainer();
    }

    public Credentials callerCredentials() {
        return callerCredentials;
    }

    private void mount(String name, String directory) {
        bindMounts.put(name, directory);
        makeDirectories(name);
        if (!name.equals(directory)) {
            namesByRealPath.put(directory, name);
            makeDirectories(parent(directory));
            files.makeLink(directory, name);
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
            if (files.isContainer() && !component.isEmpty()) {
                requireSearchableInContainer(reached);
            } else if (files.mayHaveUnsearchableDirectory() && !component.isEmpty()) {
                requireSearchable(locate(reached));
            }
            if (component.equals("..")) {
                reached = parent(reached);
            } else if (!component.isEmpty() && !component.equals(".")) {
                var next = (reached.equals(ROOT) ? reached : reached + ROOT) + component;
                var target =
                        follows || !rest.isEmpty() ? linkTarget(next) : Optional.<String>empty();
                if (target.isEmpty()) {
                    reached = next;
                } else {
                    ErrnoException.failIf(++followed > MAX_SYMLINKS, Errno.ELOOP);
                    Arrays.asList(target.get().split(ROOT)).reversed().forEach(rest::addFirst);
                    reached = target.get().startsWith(ROOT) ? ROOT : reached;
                }
            }
        }
        return locate(reached);
    }

    /// The real kernel skips this check for root.
    private void requireSearchable(Location directory) {
        ErrnoException.failIf(
                directory.mount != Mount.INSTALLED
                        && stat(directory.realPath)
                                .filter(it ->
                                        FileType.DIRECTORY.matches(it)
                                                && (it.mode() & HostFiles.OWNER_EXECUTE) == 0)
                                .isPresent(),
                Errno.EACCES);
    }

    private void requireSearchableInContainer(String name) {
        if (!callerCredentials.capabilities().has(Capabilities.DAC_OVERRIDE)) {
            var directory =
                    directoryCache.computeIfAbsent(
                            name,
                            _ ->
                                    stat(locate(name).realPath)
                                            .filter(FileType.DIRECTORY::matches)
                                            .map(this::node)
                                            .orElse(null));
            ErrnoException.failIf(
                    directory != null
                            && !callerCredentials.mayAccess(
                                    directory.ownership, true, Credentials.EXECUTE),
                    Errno.EACCES);
        }
    }

    private Optional<Abi.Stat> stat(String path) {
        return realSystem.call(
                                SystemCall.NEWFSTATAT,
                                RealSystem.AT_FDCWD,
                                realSystem.storePath(path),
                                realSystem.buffer(),
                                Flag.AT_SYMLINK_NOFOLLOW.bit())
                        == 0
                ? Optional.of(
                        Abi.Stat.decode(Abi.structBuffer(realSystem.copyOfBuffer(Abi.STAT_SIZE))))
                : Optional.empty();
    }

    private FileNode node(Abi.Stat stat) {
        return files.node(GuestFileSystem.inode(stat), HostFileSystem.INITIAL_MTIME_NANOS);
    }

    private Optional<FileNode> node(String path) {
        return stat(path).map(this::node);
    }

    /// The target of a symbolic link; empty for any other file.
    public Optional<String> linkTarget(String name) {
        return linkTargetCache.computeIfAbsent(name, this::readLinkUncached);
    }

    private Optional<String> readLinkUncached(String name) {
        if (namesByRealPath.containsKey(name)) {
            return Optional.of(namesByRealPath.get(name));
        }
        var location = locate(name);
        var target = realSystem.readLink(location.realPath).map(HostFileSystem::linkTarget);
        if (files.isContainer() && target.isPresent()) {
            return node(location.realPath).map(it -> it.linkTarget).or(() -> target);
        }
        return location.mount == Mount.INSTALLED ? target.map(this::guestName) : target;
    }

    /// A symbolic link may have been created, moved or deleted.
    void clearLinkCache() {
        linkTargetCache.clear();
        directoryCache.clear();
    }

    void evictCachedDirectory(String name) {
        directoryCache.remove(name);
    }

    Location locate(String name) {
        files.materialise(name);
        if (!files.isContainer() && Installations.isSystemPath(name)) {
            return installedLocation(name, name);
        }
        for (var mount : bindMounts.entrySet()) {
            if (isBelow(mount.getKey(), name)) {
                return installedLocation(
                        name, mount.getValue() + name.substring(mount.getKey().length()));
            }
        }
        if (isBelow(SHARED_MEMORY_DIRECTORY, name)) {
            return new Location(
                    name,
                    files.sharedMemoryDirectory()
                            + name.substring(SHARED_MEMORY_DIRECTORY.length()),
                    Mount.MEMORY);
        }
        return new Location(
                name,
                name.equals(ROOT) ? files.realRootPath() : files.realRootPath() + name,
                Mount.DISK);
    }

    private Location installedLocation(String name, String path) {
        if (PythonBytecode.isCachePath(name) || isBelow(PRIVATE_KEY_DIRECTORY, name)) {
            return new Location(name, HIDDEN_FILE_PATH, Mount.INSTALLED);
        }
        files.installedFiles().recordResolvedPath(path);
        return new Location(name, path, Mount.INSTALLED);
    }

    /// The guest's path for a real path.
    public String guestName(String path) {
        if (isBelow(files.realRootPath(), path)) {
            return path.equals(files.realRootPath())
                    ? ROOT
                    : path.substring(files.realRootPath().length());
        }
        if (isBelow(files.sharedMemoryDirectory(), path)) {
            return SHARED_MEMORY_DIRECTORY + path.substring(files.sharedMemoryDirectory().length());
        }
        for (var mount : bindMounts.entrySet()) {
            if (isBelow(mount.getValue(), path)) {
                return mount.getKey() + path.substring(mount.getValue().length());
            }
        }
        return files.guestName(path).orElse(path);
    }

    static boolean isBelow(String directory, String name) {
        return name.startsWith(directory)
                && (name.length() == directory.length() || name.charAt(directory.length()) == '/');
    }
}
