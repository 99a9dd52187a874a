package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;

/// Replaces the `openat` family of system calls behind `SecureDirectoryStream`. Each becomes the
/// equivalent call with an absolute path, so that it stays inside the simulated host's root and
/// reaches the simulated disk.
public final class RelativeCalls {

    private RelativeCalls() {}

    /// Returns the absolute path, as the program sees it, of a name relative to an open directory.
    private static UnixPath absolutePath(int directory, byte[] name) throws UnixException {
        var path = new UnixPath(DefaultFileSystemProvider.instance().theFileSystem(), name);
        return path.isAbsolute() || directory == UnixConstants.AT_FDCWD
                ? path
                : new UnixPath(
                                path.getFileSystem(),
                                PathNames.fileSystem().visiblePath(PathNames.real(directory)))
                        .resolve(path);
    }

    /// The path for a call that follows links unless its flags have `AT_SYMLINK_NOFOLLOW`.
    static UnixPath resolve(int directory, UnixPath path, int flags) throws UnixException {
        return PathNames.fileSystem() == null
                ? path
                : PathNames.followFinalLinkIf(
                        (flags & UnixConstants.AT_SYMLINK_NOFOLLOW) == 0,
                        absolutePath(directory, path.asByteArray()));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static int openat(int directory, byte[] name, int flags, int mode) throws UnixException {
        return PathNames.fileSystem() == null
                ? UnixNativeDispatcher.openat(directory, name, flags, mode)
                : FileOpenings.open(absolutePath(directory, name), flags, mode);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void unlinkat(int directory, byte[] name, int flags) throws UnixException {
        if (PathNames.fileSystem() == null) {
            UnixNativeDispatcher.unlinkat(directory, name, flags);
        } else if ((flags & UnixConstants.AT_REMOVEDIR) == 0) {
            PathMutationCalls.unlink(absolutePath(directory, name));
        } else {
            PathMutationCalls.rmdir(absolutePath(directory, name));
        }
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void renameat(int source, byte[] from, int target, byte[] to)
            throws UnixException {
        if (PathNames.fileSystem() == null) {
            UnixNativeDispatcher.renameat(source, from, target, to);
        } else {
            PathMutationCalls.rename(absolutePath(source, from), absolutePath(target, to));
        }
    }

    @InPlaceOf(UnixFileAttributes.class)
    public static UnixFileAttributes get(int directory, UnixPath path, boolean followsLinks)
            throws UnixException {
        return PathNames.fileSystem() == null
                ? UnixFileAttributes.get(directory, path, followsLinks)
                : FileAttributes.get(absolutePath(directory, path.asByteArray()), followsLinks);
    }

    @InPlaceOf(value = UnixFileAttributes.class, in = "sun.nio.fs.UnixSecureDirectoryStream")
    public static UnixFileAttributes get(int file) throws UnixException {
        var attributes = UnixFileAttributes.get(file);
        return PathNames.fileSystem() == null || attributes.nlink() == 0
                ? attributes
                : FileAttributes.get(absolutePath(file, new byte[0]), false);
    }
}
