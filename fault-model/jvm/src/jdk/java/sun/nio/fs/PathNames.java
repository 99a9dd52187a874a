package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.HostFileSystem;

import java.util.Arrays;
import java.util.Optional;

/// Translates the paths that a simulated program passes to `java.nio.file` into real paths in its
/// host's private directory tree, like `chroot`.
///
/// A path reaches the kernel with all symbolic links resolved except one at its end. System calls
/// that follow that one, too, pass their path through [#followFinalLink].
public final class PathNames {

    private PathNames() {}

    /// Returns the calling program's file tree; null outside a simulation, or if it has none.
    static HostFileSystem fileSystem() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : jvm.fileSystem();
    }

    /// The path with `/.` appended, so that a link at its end is resolved like the others.
    static UnixPath followFinalLink(UnixPath path) {
        if (fileSystem() == null) {
            return path;
        }
        var name = path.asByteArray();
        var longer = Arrays.copyOf(name, name.length + 2);
        longer[name.length] = '/';
        longer[name.length + 1] = '.';
        return new UnixPath(path.getFileSystem(), longer);
    }

    static UnixPath followFinalLinkIf(boolean followsLinks, UnixPath path) {
        return followsLinks ? followFinalLink(path) : path;
    }

    /// Returns the current real path of an open file.
    static String real(int file) throws UnixException {
        try (var link = NativeBuffers.asNativeBuffer(Util.toBytes("/proc/self/fd/" + file))) {
            return Util.toString(UnixNativeDispatcher.readlink0(link.address()));
        }
    }

    /// Returns the current real path of an open file; empty if the file has been deleted.
    public static Optional<String> realPathIfExists(int file) {
        try {
            return Optional.of(real(file)).filter(path -> !path.endsWith(" (deleted)"));
        } catch (UnixException e) {
            return Optional.empty();
        }
    }

    @InPlaceOf(UnixPath.class)
    public static byte[] getByteArrayForSysCalls(UnixPath path) {
        var folder = fileSystem();
        return folder == null
                ? path.getByteArrayForSysCalls()
                : Util.toBytes(folder.entry(path.toString()));
    }

    /// The JDK reuses a buffer for the same path object, which may lead elsewhere by now.
    @InPlaceOf(UnixNativeDispatcher.class)
    public static NativeBuffer copyToNativeBuffer(UnixPath path) {
        return NativeBuffers.asNativeBuffer(getByteArrayForSysCalls(path));
    }

    /// The working directory is the root.
    @InPlaceOf(UnixFileSystem.class)
    public static byte[] defaultDirectory(UnixFileSystem system) {
        return fileSystem() == null ? system.defaultDirectory() : new byte[] {'/'};
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void stat(UnixPath path, UnixFileAttributes attributes) throws UnixException {
        UnixNativeDispatcher.stat(followFinalLink(path), attributes);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static int stat2(UnixPath path, UnixFileAttributes attributes) {
        return UnixNativeDispatcher.stat2(followFinalLink(path), attributes);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static int access(UnixPath path, int mode) {
        return UnixNativeDispatcher.access(followFinalLink(path), mode);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static long opendir(UnixPath path) throws UnixException {
        return UnixNativeDispatcher.opendir(followFinalLink(path));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] realpath(UnixPath path) throws UnixException {
        var real = UnixNativeDispatcher.realpath(followFinalLink(path));
        var folder = fileSystem();
        return folder == null ? real : Util.toBytes(folder.visiblePath(Util.toString(real)));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] readlink(UnixPath path) throws UnixException {
        var stored = UnixNativeDispatcher.readlink(path);
        return fileSystem() == null
                ? stored
                : Util.toBytes(HostFileSystem.linkTarget(Util.toString(stored)));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void symlink(byte[] target, UnixPath link) throws UnixException {
        var folder = fileSystem();
        if (folder == null || target.length == 0) { // Linux refuses an empty target.
            UnixNativeDispatcher.symlink(target, link);
            return;
        }
        folder.beforeSymlinkCreation();
        var stored = Util.toBytes(HostFileSystem.SYMLINK_TARGET_PREFIX + Util.toString(target));
        PathMutationCalls.create(link, () -> UnixNativeDispatcher.symlink(stored, link));
    }
}
