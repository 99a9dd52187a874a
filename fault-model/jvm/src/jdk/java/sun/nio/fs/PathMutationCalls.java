package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;

import sun.nio.ch.ProcessDisk;

/// Replaces the `java.nio.file` system calls that change directory entries or attributes. They fail
/// with `EACCES` outside the simulated host's own files, which protects the user's real class path,
/// and report changes to the simulated disk.
public final class PathMutationCalls {

    private PathMutationCalls() {}

    /// A system call that fails by throwing.
    @FunctionalInterface
    interface SystemCall extends EntryCalls.Call<UnixException> {
        void invoke() throws UnixException;

        @Override
        default boolean run() throws UnixException {
            invoke();
            return true;
        }
    }

    /// Checks that the calling program may change a directory entry.
    ///
    /// @return the real path of the entry; null outside a program
    /// @throws UnixException if the entry is read-only for the program
    private static String requireModifiable(UnixPath path) throws UnixException {
        var folder = PathNames.fileSystem();
        if (folder == null) {
            return null;
        }
        var real = folder.entry(path.toString());
        if (!folder.isModifiable(real)) {
            throw new UnixException(UnixConstants.EACCES);
        }
        return real;
    }

    static void create(UnixPath path, SystemCall call) throws UnixException {
        EntryCalls.create(requireModifiable(path), call);
    }

    private static void delete(UnixPath path, SystemCall call) throws UnixException {
        var real = requireModifiable(path);
        if (real != null && PathNames.fileSystem().visiblePath(real).equals("/")) {
            throw new UnixException(UnixConstants.EACCES);
        }
        EntryCalls.delete(real, call);
    }

    private static void rename(UnixPath from, UnixPath to, SystemCall call) throws UnixException {
        EntryCalls.rename(requireModifiable(from), requireModifiable(to), call);
    }

    private static void setAttributes(UnixPath path, SystemCall call) throws UnixException {
        EntryCalls.setAttributes(requireModifiable(path), call);
    }

    /// The same for an open file: one that is open for reading still accepts new attributes.
    private static void setAttributes(int file, SystemCall call) throws UnixException {
        var folder = PathNames.fileSystem();
        if (folder != null && !folder.isModifiable(PathNames.real(file))) {
            throw new UnixException(UnixConstants.EACCES);
        }
        ProcessDisk.setAttributes(
                file,
                () -> {
                    call.invoke();
                    return 0;
                });
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void unlink(UnixPath path) throws UnixException {
        delete(path, () -> UnixNativeDispatcher.unlink(path));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void rename(UnixPath from, UnixPath to) throws UnixException {
        rename(from, to, () -> UnixNativeDispatcher.rename(from, to));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void link(UnixPath file, UnixPath name) throws UnixException {
        requireModifiable(file);
        create(name, () -> UnixNativeDispatcher.link(file, name));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void mkdir(UnixPath path, int mode) throws UnixException {
        SystemCall call = () -> UnixNativeDispatcher.mkdir(path, mode);
        long result = EntryCalls.makeDirectory(requireModifiable(path), call);
        if (result < 0) {
            throw new UnixException((int) -result);
        }
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void rmdir(UnixPath path) throws UnixException {
        delete(path, () -> UnixNativeDispatcher.rmdir(path));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void chmod(UnixPath path, int mode) throws UnixException {
        var followed = PathNames.followFinalLink(path);
        setAttributes(followed, () -> UnixNativeDispatcher.chmod(followed, mode));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void chown(UnixPath path, int user, int group) throws UnixException {
        var followed = PathNames.followFinalLink(path);
        setAttributes(followed, () -> UnixNativeDispatcher.chown(followed, user, group));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void lchown(UnixPath path, int user, int group) throws UnixException {
        setAttributes(path, () -> UnixNativeDispatcher.lchown(path, user, group));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void mknod(UnixPath path, int mode, long device) throws UnixException {
        create(path, () -> UnixNativeDispatcher.mknod(path, mode, device));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void utimensat(
            int directory, UnixPath path, long accessed, long modified, int flags)
            throws UnixException {
        var resolved = RelativeCalls.resolve(directory, path, flags);
        setAttributes(
                resolved,
                () ->
                        UnixNativeDispatcher.utimensat(
                                directory, resolved, accessed, modified, flags));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fchmodat(int directory, UnixPath path, int mode, int flags)
            throws UnixException {
        var resolved = RelativeCalls.resolve(directory, path, flags);
        setAttributes(
                resolved, () -> UnixNativeDispatcher.fchmodat(directory, resolved, mode, flags));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fchmod(int file, int mode) throws UnixException {
        setAttributes(file, () -> UnixNativeDispatcher.fchmod(file, mode));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fchown(int file, int user, int group) throws UnixException {
        setAttributes(file, () -> UnixNativeDispatcher.fchown(file, user, group));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void futimens(int file, long accessed, long modified) throws UnixException {
        setAttributes(file, () -> UnixNativeDispatcher.futimens(file, accessed, modified));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fsetxattr(int file, byte[] name, long value, int length)
            throws UnixException {
        setAttributes(file, () -> UnixNativeDispatcher.fsetxattr(file, name, value, length));
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void fremovexattr(int file, byte[] name) throws UnixException {
        setAttributes(file, () -> UnixNativeDispatcher.fremovexattr(file, name));
    }
}
