package io.faultline.linux;

/// The file system of a simulated host, rooted in a directory of the real machine. It translates
/// between the paths that programs see and real paths, and resolves symbolic links inside that
/// root, as after `chroot`.
public interface HostFileSystem {

    /// The modification time of the files that exist when a run begins: 2026-01-01, in nanoseconds
    /// since 1970.
    long INITIAL_MTIME_NANOS = 1_767_225_600_000_000_000L;

    /// Where every host has the JDK, wherever it is really installed.
    String JAVA_HOME = "/usr/lib/jvm/java-25";

    /// Outside the root, a program may write only to this real device and the next.
    String NULL_DEVICE = "/dev/null";

    String ZERO_DEVICE = "/dev/zero";

    /// The real path of `/dev/urandom`. Each simulated device is a harmless real one, in a spelling
    /// by which the patched JDK recognises it when it is opened.
    String RANDOM_DEVICE = "/dev/./zero";

    String STDOUT_DEVICE = "/dev/./null";
    String STDERR_DEVICE = "/dev/././null";

    /// Precedes the target of each symbolic link that a program creates. The real kernel cannot
    /// follow such a link (`ENOTDIR`), so only [#real] gives it a meaning.
    String SYMLINK_TARGET_PREFIX = "/dev/null/";

    /// The real path of a name with too many symbolic links. Every system call fails on it with
    /// `ELOOP`, because Linux follows at most 40.
    String SYMLINK_LOOP_PATH = "/proc/self/root".repeat(41) + SYMLINK_TARGET_PREFIX + "loop";

    /// Returns the real path of a file, after following all symbolic links.
    ///
    /// @param name the program's path; a relative one starts at the root
    String real(String name);

    /// Returns the real path of a directory entry: as [#real], but a final link is not followed.
    String entry(String name);

    /// Translates a real path back to the path that the program sees.
    String visiblePath(String real);

    /// Whether the program may change the file at a real path. Its class path and the JDK are
    /// read-only.
    boolean isModifiable(String real);

    /// The program is about to create a symbolic link.
    void beforeSymlinkCreation();

    /// Whether the program may open a real file for writing.
    default boolean isWritable(String real) {
        return switch (real) {
            case NULL_DEVICE, ZERO_DEVICE, RANDOM_DEVICE, STDOUT_DEVICE, STDERR_DEVICE -> true;
            default -> isModifiable(real);
        };
    }

    /// The target of a symbolic link as the program gave it.
    static String linkTarget(String stored) {
        return stored.startsWith(SYMLINK_TARGET_PREFIX)
                ? stored.substring(SYMLINK_TARGET_PREFIX.length())
                : stored;
    }
}
