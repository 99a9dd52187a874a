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

    /// The devices up to this one are the root, `/dev/shm`, the installed files and `/proc`.
    private static final int LAST_FIXED_DEVICE = 4;

    private final RealSystem realSystem;
    private final HostFiles files;
    private final List<MountPoint> points;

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
        /// In `/dev/shm` or another tmpfs.
        MEMORY,
        /// On the real machine, read-only.
        INSTALLED,
        /// An open file that is read from a container's image. As in an overlay file system, a
        /// change goes to a copy on the disk.
        IMAGE
    }

    /// @param guestPath absolute, without `.`, `..` and symbolic links
    /// @param realPath where the file really is
    /// @param mountId the index of its [mount point][MountTable#points]
    public record Location(String guestPath, String realPath, Mount mount, int mountId) {

        Location(String guestPath, String realPath, Mount mount) {
            this(guestPath, realPath, mount, 0);
        }
    }

    /// @param points the root, and then each mount after those of its ancestors
    /// @param installations as for [Installations]
    public MountTable(RealSystem realSystem, List<MountPoint> points, List<Path> installations) {
        this.realSystem = realSystem;
        this.points = points;
        this.files = points.getFirst().files();
        this.bindMounts = files.readOnlyDirectories();
        if (files.isContainer()) {
            files.node(stat(files.sharedMemoryDirectory()).orElseThrow()).ownership =
                    Ownership.WORLD_WRITABLE_DIRECTORY;
            points.stream().skip(1).forEach(this::createMountPoint);
            return;
        }
        STANDARD_DIRECTORIES.forEach(this::makeDirectories);
        files.makeLink("/var/run", "/run");
        files.makeLink("/var/lock", "/run/lock");
        new Installations(installations).realPathsByMountPoint().forEach(this::mount);
    }

    /// An engine creates the source and the target of a mount if they are missing.
    private void createMountPoint(MountPoint point) {
        point.files().createIfAbsent(point.source(), true);
        var outer = points.get(mountIdOf(parent(point.target())));
        outer.files()
                .createIfAbsent(
                        outer.nameInTree(point.target()),
                        stat(locate(point.target()).realPath)
                                .filter(FileType.DIRECTORY::matches)
                                .isPresent());
    }

    /// An engine also creates the working directory of a container.
    public void createWorkingDirectory(String name) {
        var point = points.get(mountIdOf(name));
        point.files().createIfAbsent(point.nameInTree(name), true);
    }

    /// The root, and the mounts of a container.
    public List<MountPoint> points() {
        return points;
    }

    /// The `st_dev` of the files in a mount other than the root.
    public static int deviceOf(int mountId) {
        return LAST_FIXED_DEVICE + mountId;
    }

    int mountIdOf(String name) {
        int id = points.size() - 1;
        while (id > 0 && !isBelow(points.get(id).target(), name)) {
            id--;
        }
        return id;
    }

    boolean isMountPoint(Location location) {
        return points.get(location.mountId).target().equals(location.guestPath);
    }

    boolean containsMountPoint(Location location) {
        return points.stream().anyMatch(it -> isBelow(location.guestPath, it.target()));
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
                                            .map(treeOf(name)::node)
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

    private HostFiles treeOf(String name) {
        return points.get(mountIdOf(name)).files();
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
            return stat(location.realPath)
                    .map(treeOf(name)::node)
                    .map(it -> it.linkTarget)
                    .or(() -> target);
        }
        return location.mount == Mount.INSTALLED ? target.map(this::guestName) : target;
    }

    /// A symbolic link may have been created, moved or deleted.
    void clearLinkCache() {
        linkTargetCache.clear();
        directoryCache.clear();
    }

    /// A directory may have been removed.
    void clearDirectoryCache() {
        directoryCache.clear();
    }

    Location locate(String name) {
        int id = mountIdOf(name);
        if (id > 0) {
            var point = points.get(id);
            var inTree = point.nameInTree(name);
            point.files().materialise(inTree);
            return new Location(name, point.files().realRootPath() + inTree, point.kind(), id);
        }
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
