package sun.nio.fs;

import sun.nio.ch.ProcessDisk;

import java.io.File;

/// Reports calls that create, rename or delete directory entries to the simulated disk and to the
/// program's watch services. All paths are real ones.
public final class EntryCalls {

    private EntryCalls() {}

    /// A system call that fails by returning false or by throwing.
    @FunctionalInterface
    public interface Call<E extends Exception> {
        boolean run() throws E;
    }

    /// @param call may also find that the entry exists
    public static <E extends Exception> boolean create(String path, Call<E> call) throws E {
        return change("creation", null, path, call);
    }

    public static <E extends Exception> boolean delete(String path, Call<E> call) throws E {
        return change("deletion", path, null, call);
    }

    public static <E extends Exception> boolean rename(String from, String to, Call<E> call)
            throws E {
        return change("rename", from, to, call);
    }

    /// Whether a full disk prevents a new directory, which needs a block.
    public static boolean lacksRoomForDirectory(String path) {
        return !ProcessDisk.hasRoom() && !ProgramThreads.outside(() -> new File(path).exists());
    }

    private static <E extends Exception> boolean change(
            String name, String from, String to, Call<E> call) throws E {
        var disk = ProcessDisk.here();
        if (disk == null) {
            return call.run();
        }
        var change = disk.changeEntry(name, from, to);
        if (change == null) {
            return call.run();
        }
        boolean hasSucceeded = false;
        try {
            hasSucceeded = call.run();
        } finally {
            disk.end(change, hasSucceeded);
        }
        if (hasSucceeded) {
            disk.watches().moved(from, to);
        }
        return hasSucceeded;
    }
}
