package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Platform;
import io.faultline.jdk.SimulatedJvm;

import sun.nio.ch.ProcessDisk;

import java.util.List;

/// Makes the file and file system attributes that a simulated program sees deterministic:
/// timestamps follow the host's virtual clock, and owner, capacity and mount table are fixed.
///
/// A file's timestamps are the time of its last write. Where that is unknown, as for directories,
/// they are the time at which a program first reads the attributes after the change.
public final class FileAttributes {

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final byte[] OWNER_NAME = Util.toBytes("user");

    /// 100 GB in blocks.
    private static final long BLOCK_SIZE = 4096;

    private static final long TOTAL_BLOCKS = (100L << 30) / BLOCK_SIZE;

    private FileAttributes() {}

    private static SimulatedJvm processWithFileSystem() {
        var jvm = ProgramThreads.jvm();
        return jvm == null || jvm.fileSystem() == null ? null : jvm;
    }

    @InPlaceOf(UnixFileAttributes.class)
    public static UnixFileAttributes get(UnixPath path, boolean followsLinks) throws UnixException {
        return visibleAttributes(path, followsLinks, UnixFileAttributes.get(path, followsLinks));
    }

    @InPlaceOf(UnixFileAttributes.class)
    public static UnixFileAttributes getIfExists(UnixPath path) throws UnixException {
        var attributes = UnixFileAttributes.getIfExists(path);
        return attributes == null ? null : visibleAttributes(path, true, attributes);
    }

    private static UnixFileAttributes visibleAttributes(
            UnixPath path, boolean followsLinks, UnixFileAttributes attributes)
            throws UnixException {
        var jvm = processWithFileSystem();
        if (jvm == null) {
            return attributes;
        }
        var name = path.toAbsolutePath().toString();
        var real = followsLinks ? jvm.fileSystem().real(name) : jvm.fileSystem().entry(name);
        if (attributes.isSymbolicLink()) {
            attributes.st_size = PathNames.readlink(path).length;
        }
        if (!attributes.isDirectory() && attributes.st_nlink > 1) {
            attributes.st_nlink -=
                    ProcessDisk.hiddenLinkCount(attributes.st_dev, attributes.st_ino);
        }
        if (real.equals(name)
                || !jvm.fileSystem().isModifiable(real)) { // A file of the real machine.
            setAllTimestamps(attributes, Platform.DEFAULT_START_EPOCH_NANOS);
        } else if (jvm.isRealTimestamp(attributes.st_mtime_sec)) {
            long now = jvm.epochNanos();
            UnixNativeDispatcher.utimensat(
                    UnixConstants.AT_FDCWD,
                    PathNames.followFinalLinkIf(followsLinks, path),
                    now,
                    now,
                    followsLinks ? 0 : UnixConstants.AT_SYMLINK_NOFOLLOW);
            setAllTimestamps(attributes, now);
        } else {
            setAllTimestamps(
                    attributes,
                    attributes.st_mtime_sec * NANOS_PER_SECOND + attributes.st_mtime_nsec);
        }
        return attributes;
    }

    private static void setAllTimestamps(UnixFileAttributes attributes, long nanos) {
        attributes.st_mtime_sec = Math.floorDiv(nanos, NANOS_PER_SECOND);
        attributes.st_mtime_nsec = Math.floorMod(nanos, NANOS_PER_SECOND);
        attributes.st_atime_sec = attributes.st_mtime_sec;
        attributes.st_atime_nsec = attributes.st_mtime_nsec;
        attributes.st_ctime_sec = attributes.st_mtime_sec;
        attributes.st_ctime_nsec = attributes.st_mtime_nsec;
        attributes.birthtime_available = false;
    }

    /// Timestamps a file that a program has opened, if the call created it.
    ///
    /// @return whether it is a regular file, as opposed to a device such as `/dev/null`
    public static boolean timestampIfCreated(int file) {
        try {
            var attributes = UnixFileAttributes.get(file);
            if (attributes.isRegularFile()
                    && processWithFileSystem().isRealTimestamp(attributes.st_mtime_sec)) {
                written(file);
            }
            return attributes.isRegularFile();
        } catch (UnixException e) {
            throw new AssertionError(e);
        }
    }

    /// Sets the timestamps of a file to the virtual time after a write.
    public static void written(int file) {
        try {
            long now = processWithFileSystem().epochNanos();
            UnixNativeDispatcher.futimens(file, now, now);
        } catch (UnixException e) {
            // The write itself has succeeded.
        }
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] getpwuid(int user) throws UnixException {
        return processWithFileSystem() == null
                ? UnixNativeDispatcher.getpwuid(user)
                : OWNER_NAME.clone();
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] getgrgid(int group) throws UnixException {
        return processWithFileSystem() == null
                ? UnixNativeDispatcher.getgrgid(group)
                : OWNER_NAME.clone();
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void statvfs(UnixPath path, UnixFileStoreAttributes attributes)
            throws UnixException {
        UnixNativeDispatcher.statvfs(PathNames.followFinalLink(path), attributes);
        if (processWithFileSystem() != null) {
            attributes.f_frsize = BLOCK_SIZE;
            attributes.f_blocks = TOTAL_BLOCKS;
            attributes.f_bfree = ProcessDisk.hasFreeSpace() ? TOTAL_BLOCKS : 0;
            attributes.f_bavail = attributes.f_bfree;
        }
    }

    @InPlaceOf(LinuxFileSystem.class)
    public static List<UnixMountEntry> getMountEntries(LinuxFileSystem system, String table) {
        if (processWithFileSystem() == null) {
            return system.getMountEntries(table);
        }
        var root = new UnixMountEntry();
        root.name = Util.toBytes("/dev/vda1");
        root.dir = Util.toBytes("/");
        root.fstype = Util.toBytes("ext4");
        root.opts = Util.toBytes("rw");
        return List.of(root);
    }
}
