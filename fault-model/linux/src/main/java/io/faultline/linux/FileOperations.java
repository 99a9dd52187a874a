package io.faultline.linux;

import java.io.File;
import java.util.function.Supplier;

/// The file operations of a simulated host, for Java and native programs alike. Each one asks the
/// [Disk] whether it may proceed, has the real system call made, and reports the change. No other
/// code announces a change to the disk.
///
/// All paths are real ones. A result is that of the real call, or a negated [Errno] if the disk
/// refuses the operation.
public final class FileOperations {
    private final Disk disk;
    private final Caller caller;

    /// A real system call. It fails by throwing, or by returning a negative number.
    @FunctionalInterface
    public interface Call<E extends Exception> {
        long run() throws E;
    }

    /// A real system call that writes to a file.
    @FunctionalInterface
    public interface Write<E extends Exception> {
        /// @param length how many bytes it may write
        long run(long length) throws E;
    }

    /// What depends on the kind of thread that makes a file call.
    public interface Caller {
        /// A thread of the simulator, which cannot wait. It [stalls][Disk#stallUntilPlannedCrash] a
        /// guest's call before it begins the operation.
        Caller SIMULATOR =
                new Caller() {
                    @Override
                    public <T> T callDiskModel(Supplier<T> task) {
                        return task.get();
                    }

                    @Override
                    public boolean stallIfDue(Disk.EntryCall begun, String call, String path) {
                        return false;
                    }
                };

        /// Runs code of the disk model.
        <T> T callDiskModel(Supplier<T> task);

        /// If a stall is due, cancels a change that has begun, and waits for the end of the stall.
        ///
        /// @return whether it has done so
        boolean stallIfDue(Disk.EntryCall begun, String call, String path);
    }

    public FileOperations(Disk disk, Caller caller) {
        this.disk = disk;
        this.caller = caller;
    }

    /// Creates a file or a link, which needs no free block. The call may find that the entry
    /// exists.
    public <E extends Exception> long create(String path, Call<E> call) throws E {
        return changeEntry("creation", null, path, call);
    }

    /// Creates a directory, which needs a free block.
    public <E extends Exception> long makeDirectory(String path, Call<E> call) throws E {
        return caller.callDiskModel(() -> disk.hasFreeSpace() || new File(path).exists())
                ? create(path, call)
                : -Errno.ENOSPC;
    }

    public <E extends Exception> long delete(String path, Call<E> call) throws E {
        return changeEntry("deletion", path, null, call);
    }

    public <E extends Exception> long rename(String from, String to, Call<E> call) throws E {
        return changeEntry("rename", from, to, call);
    }

    /// Swaps two entries atomically, as `RENAME_EXCHANGE` does.
    public <E extends Exception> long exchangeEntries(String one, String other, Call<E> call)
            throws E {
        return runEntryChange(
                caller.callDiskModel(() -> disk.beginEntryExchange(one, other)), call);
    }

    private <E extends Exception> long changeEntry(
            String name, String from, String to, Call<E> call) throws E {
        var change = caller.callDiskModel(() -> disk.beginEntryChange(from, to));
        if (change != null && caller.stallIfDue(change, name, from == null ? to : from)) {
            change = caller.callDiskModel(() -> disk.beginEntryChange(from, to));
        }
        return runEntryChange(change, call);
    }

    private <E extends Exception> long runEntryChange(Disk.EntryCall change, Call<E> call)
            throws E {
        long result = -1;
        try {
            result = call.run();
            return result;
        } finally {
            boolean hasSucceeded = result >= 0;
            if (change != null) {
                notifyDisk(() -> change.complete(hasSucceeded));
            }
        }
    }

    /// Writes to a file. A full disk makes the write short, or refuses it.
    ///
    /// @param path by which the file can be opened now
    public <E extends Exception> long write(
            Disk.Inode file, String path, long from, long length, Write<E> write) throws E {
        long allowed = caller.callDiskModel(() -> disk.beforeChange(file, path, from, length));
        if (allowed < 0) {
            return allowed;
        }
        long result = write.run(allowed);
        notifyDisk(() -> disk.afterChange(file));
        return result;
    }

    /// Sets the length of a file.
    public <E extends Exception> long resize(Disk.Inode file, String path, long size, Call<E> call)
            throws E {
        return write(file, path, size, Disk.WHOLE_FILE, _ -> call.run());
    }

    /// Reserves the blocks of a range of bytes, so that writes to it succeed on a full disk.
    public long reserveBlocks(Disk.Inode file, String path, long from, long length) {
        return caller.callDiskModel(() -> disk.reserveBlocks(file, path, from, length));
    }

    /// Sets a timestamp, the permissions, the owner or an extended attribute. A later `fsync` of
    /// the file commits the journal up to this change.
    public <E extends Exception> long setAttributes(String path, Call<E> call) throws E {
        long result = call.run();
        if (result >= 0) {
            notifyDisk(() -> disk.onAttributesChanged(path));
        }
        return result;
    }

    /// The result of the disk for a read that is about to happen: 0, or a negated [Errno].
    public int checkRead(Disk.Inode file, String path) {
        return disk.canReadsFail() ? caller.callDiskModel(() -> disk.beforeRead(file, path)) : 0;
    }

    private void notifyDisk(Runnable change) {
        caller.callDiskModel(() -> {
            change.run();
            return null;
        });
    }
}
