package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;

/// Refuses to change files that a program finds and that are not its own: the jars and folders of
/// its class path are those of its user.
public final class OwnPaths {

    private OwnPaths() {}

    /// @throws UnixException if the program that calls may only read it
    static void check(UnixPath path) throws UnixException {
        var folder = PathNames.folder();
        if (folder != null && !folder.isOwn(folder.entry(path.toString()))) {
            throw new UnixException(UnixConstants.EACCES);
        }
    }

    /// The same for an open file: one that is open for reading still accepts new attributes.
    private static void check(int file) throws UnixException {
        var folder = PathNames.folder();
        if (folder != null && !folder.isOwn(PathNames.real(file))) {
            throw new UnixException(UnixConstants.EACCES);
        }
    }

    private static UnixPath checked(UnixPath path) throws UnixException {
        check(path);
        return path;
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void unlink(UnixPath path) throws UnixException {
        check(path);
        UnixNativeDispatcher.unlink(path);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void rename(UnixPath from, UnixPath to) throws UnixException {
        check(from);
        check(to);
        UnixNativeDispatcher.rename(from, to);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void link(UnixPath file, UnixPath name) throws UnixException {
        check(file);
        check(name);
        UnixNativeDispatcher.link(file, name);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void mkdir(UnixPath path, int mode) throws UnixException {
        check(path);
        UnixNativeDispatcher.mkdir(path, mode);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void rmdir(UnixPath path) throws UnixException {
        check(path);
        UnixNativeDispatcher.rmdir(path);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void chmod(UnixPath path, int mode) throws UnixException {
        UnixNativeDispatcher.chmod(checked(PathNames.followed(path)), mode);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void chown(UnixPath path, int user, int group) throws UnixException {
        UnixNativeDispatcher.chown(checked(PathNames.followed(path)), user, group);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void lchown(UnixPath path, int user, int group) throws UnixException {
        UnixNativeDispatcher.lchown(checked(path), user, group);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void mknod(UnixPath path, int mode, long device) throws UnixException {
        UnixNativeDispatcher.mknod(checked(path), mode, device);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void utimensat(
            int directory, UnixPath path, long accessed, long modified, int flags)
            throws UnixException {
        UnixNativeDispatcher.utimensat(
                directory,
                checked(RelativeCalls.resolve(directory, path, flags)),
                accessed,
                modified,
                flags);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fchmodat(int directory, UnixPath path, int mode, int flags)
            throws UnixException {
        UnixNativeDispatcher.fchmodat(
                directory, checked(RelativeCalls.resolve(directory, path, flags)), mode, flags);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fchmod(int file, int mode) throws UnixException {
        check(file);
        UnixNativeDispatcher.fchmod(file, mode);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fchown(int file, int user, int group) throws UnixException {
        check(file);
        UnixNativeDispatcher.fchown(file, user, group);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void futimens(int file, long accessed, long modified) throws UnixException {
        check(file);
        UnixNativeDispatcher.futimens(file, accessed, modified);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fsetxattr(int file, byte[] name, long value, int length)
            throws UnixException {
        check(file);
        UnixNativeDispatcher.fsetxattr(file, name, value, length);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fremovexattr(int file, byte[] name) throws UnixException {
        check(file);
        UnixNativeDispatcher.fremovexattr(file, name);
    }
}
