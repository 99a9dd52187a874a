package sun.nio.fs;

import io.faultline.linux.Errno;

import sun.nio.ch.ProcessDisk;

import java.io.File;

/// Passes the JDK's calls that change directory entries or attributes through the host's
/// `FileOperations`, and signals the program's watch services. All paths are real ones.
public final class EntryCalls {

    private EntryCalls() {}

    /// A system call that fails by returning false or by throwing.
    @FunctionalInterface
    public interface Call<E extends Exception> {
        boolean run() throws E;
    }

    /// @param call may also find that the entry exists
    public static <E extends Exception> boolean create(String path, Call<E> call) throws E {
        var disk = ProcessDisk.here();
        if (disk == null) {
            return call.run();
        }
        boolean isNew =
                disk.watches().isEmpty() || !ProgramThreads.outside(() -> new File(path).exists());
        long result = disk.operations().create(path, () -> runForResult(call));
        return (isNew ? notifyWatches(disk, null, path, result) : result) == 0;
    }

    public static <E extends Exception> boolean delete(String path, Call<E> call) throws E {
        var disk = ProcessDisk.here();
        return disk == null
                ? call.run()
                : notifyWatches(
                                disk,
                                path,
                                null,
                                disk.operations().delete(path, () -> runForResult(call)))
                        == 0;
    }

    public static <E extends Exception> boolean rename(String from, String to, Call<E> call)
            throws E {
        var disk = ProcessDisk.here();
        if (disk == null) {
            return call.run();
        }
        long result = disk.operations().rename(from, to, () -> runForResult(call));
        return (from.equals(to) ? result : notifyWatches(disk, from, to, result)) == 0;
    }

    /// Creates a directory.
    ///
    /// @param call must throw, or return false, if the entry exists
    /// @return 0, or a negated [Errno]: `ENOSPC` if the disk is full, and `EPERM` for any failure
    ///   of the call
    public static <E extends Exception> long makeDirectory(String path, Call<E> call) throws E {
        var disk = ProcessDisk.here();
        return disk == null
                ? runForResult(call)
                : notifyWatches(
                        disk,
                        null,
                        path,
                        disk.operations().makeDirectory(path, () -> runForResult(call)));
    }

    /// Sets attributes of the file at a path.
    public static <E extends Exception> boolean setAttributes(String path, Call<E> call) throws E {
        var disk = ProcessDisk.here();
        if (disk == null) {
            return call.run();
        }
        boolean hasSucceeded = disk.operations().setAttributes(path, () -> runForResult(call)) == 0;
        if (hasSucceeded) {
            disk.watches().onModified(path);
        }
        return hasSucceeded;
    }

    private static <E extends Exception> long runForResult(Call<E> call) throws E {
        return call.run() ? 0 : -Errno.EPERM;
    }

    private static long notifyWatches(ProcessDisk disk, String from, String to, long result) {
        if (result == 0) {
            disk.watches().moved(from, to);
        }
        return result;
    }
}
