package sun.nio.ch;

import io.faultline.linux.Disk;
import io.faultline.linux.Disk.EntryCall;
import io.faultline.linux.Disk.Inode;
import io.faultline.linux.Disk.OpenFile;
import io.faultline.linux.Disk.SyncMode;
import io.faultline.linux.Errno;
import io.faultline.linux.FileOperations;

import jdk.internal.access.JavaIOFileDescriptorAccess;
import jdk.internal.access.SharedSecrets;

import sun.nio.fs.FileAttributes;
import sun.nio.fs.FolderWatch;
import sun.nio.fs.PathNames;

import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/// One simulated process's access to its host's simulated [Disk].
///
/// The data lives in real files. The replaced JDK file calls go through this class, which passes
/// each change to the host's [FileOperations], and parks the calling thread during an fsync or an
/// injected stall.
public final class ProcessDisk {

    private static final JavaIOFileDescriptorAccess FILE_DESCRIPTOR_ACCESS =
            SharedSecrets.getJavaIOFileDescriptorAccess();

    /// Stands for the current position of a file.
    private static final long CURRENT_POSITION = Long.MIN_VALUE;

    private final Disk disk;
    private final FileOperations operations;

    /// By descriptor number; looked up, never iterated.
    private final Map<Integer, OpenFile> openFiles = new HashMap<>();

    /// The sync that follows each write, by descriptor number; looked up, never iterated.
    private final Map<Integer, SyncMode> syncModes = new HashMap<>();

    /// The numbers of open files that are devices, and so not on the disk.
    private final BitSet deviceDescriptors = new BitSet();

    private final Devices devices = new Devices();
    private final FolderWatch.Watches watches = new FolderWatch.Watches();

    public ProcessDisk(Disk disk) {
        this.disk = disk;
        operations = new FileOperations(disk, new ProgramThread());
    }

    /// A thread of the program, which can wait for the disk.
    private final class ProgramThread implements FileOperations.Caller {
        @Override
        public <T> T callDiskModel(Supplier<T> task) {
            return callAsSimulator(task);
        }

        @Override
        public boolean stallIfDue(EntryCall begun, String call, String path) {
            if (!callAsSimulator(disk::isStallDue) || isCallerPinned()) {
                return false;
            }
            callAsSimulator(() -> {
                begun.complete(false);
                return null;
            });
            awaitDiskOperation(resumed -> disk.stallUntilPlannedCrash(call, path, resumed));
            return true;
        }
    }

    public FileOperations operations() {
        return operations;
    }

    /// A system call that changes a file.
    @FunctionalInterface
    public interface Change {

        /// @param length how many bytes it may write
        long apply(long length) throws IOException;
    }

    /// A native method of `java.io` that writes a part of an array.
    @FunctionalInterface
    public interface ArrayWrite {
        void apply(int from, int length) throws IOException;
    }

    /// Returns the calling program's instance; null outside a program, or if it has no disk.
    public static ProcessDisk here() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : jvm.disk();
    }

    Devices devices() {
        return devices;
    }

    public FolderWatch.Watches watches() {
        return watches;
    }

    static Inode inode(FileDescriptor file) throws IOException {
        var key = FileKey.create(file);
        return new Inode(key.st_dev, key.st_ino);
    }

    private static String path(FileDescriptor file) {
        return path(FILE_DESCRIPTOR_ACCESS.get(file));
    }

    private static String path(int file) {
        return "/proc/self/fd/" + file;
    }

    private static <T> T callAsSimulator(Supplier<T> task) {
        return ProgramThreads.outside(task);
    }

    /// Throws if the disk fails the read that is about to happen.
    public static void throwIfReadFails(FileDescriptor file) throws IOException {
        var own = here();
        if (own != null && own.disk.canReadsFail()) {
            throwIfErrno(own.operations.checkRead(inode(file), path(file)));
        }
    }

    /// Whether the disk of the calling program has free space.
    public static boolean hasFreeSpace() {
        var own = here();
        return own == null || callAsSimulator(own.disk::hasFreeSpace);
    }

    /// The number of real links to a file that the calling program must not see.
    public static int hiddenLinkCount(long device, long number) {
        var own = here();
        return own == null
                ? 0
                : callAsSimulator(() -> own.disk.hiddenLinkCount(new Inode(device, number)));
    }

    /// Lets a planned kill or crash fall before a file call.
    private void stallIfDue(String call, String path) {
        if (callAsSimulator(disk::isStallDue) && !isCallerPinned()) {
            awaitDiskOperation(resumed -> disk.stallUntilPlannedCrash(call, path, resumed));
        }
    }

    /// Native code and static initialisers hold real locks, on which other threads would hang.
    private static boolean isCallerPinned() {
        for (var frame : new Throwable().getStackTrace()) {
            if (frame.isNativeMethod() || frame.getMethodName().equals("<clinit>")) {
                return true;
            }
        }
        return false;
    }

    /// Repeats a short write as `java.io` does, until all is written or a write fails.
    public static void writeFully(
            FileDescriptor file, byte[] bytes, int from, int length, ArrayWrite write)
            throws IOException {
        if (bytes == null || from < 0 || length <= 0 || length > bytes.length - from) {
            write.apply(from, length); // It throws, or does nothing.
            return;
        }
        int end = from + length;
        int at = from;
        while (at < end) {
            int first = at;
            Change part =
                    count -> {
                        write.apply(first, (int) count);
                        return count;
                    };
            at += (int) write(file, end - at, part);
        }
    }

    /// Writes at the current position, or at the end if the file was opened for appending.
    public static long write(FileDescriptor file, long length, Change write) throws IOException {
        return write(file, CURRENT_POSITION, length, write);
    }

    /// Writes at a position, which Linux ignores if the file was opened for appending.
    ///
    /// @return the result of `write`: the number of bytes, which is short if the disk is full
    public static long write(FileDescriptor file, long position, long length, Change write)
            throws IOException {
        var own = here();
        if (own == null || own.isDevice(file)) {
            return write.apply(length);
        }
        own.stallIfDue("write", path(file));
        long from =
                FILE_DESCRIPTOR_ACCESS.getAppend(file)
                        ? UnixFileDispatcherImpl.size0(file)
                        : position == CURRENT_POSITION
                                ? UnixFileDispatcherImpl.seek0(file, -1)
                                : position;
        var inode = inode(file);
        long result = own.applyChange(file, inode, from, length, write);
        var mode = own.syncModes.get(FILE_DESCRIPTOR_ACCESS.get(file));
        if (mode != null) {
            throwIfErrno(
                    own.awaitDiskOperation(stored ->
                            own.openFileDescription(file)
                                    .fsync(inode, path(file), mode, from, result, stored)));
        }
        return result;
    }

    /// Sets the length of a file.
    public static long resize(FileDescriptor file, long size, Change resize) throws IOException {
        var own = here();
        if (own == null || own.isDevice(file)) {
            return resize.apply(Disk.WHOLE_FILE);
        }
        own.stallIfDue("resize", path(file));
        return own.applyChange(file, inode(file), size, Disk.WHOLE_FILE, resize);
    }

    private long applyChange(
            FileDescriptor file, Inode inode, long from, long length, Change change)
            throws IOException {
        long result =
                throwIfErrno(operations.write(inode, path(file), from, length, change::apply));
        FileAttributes.written(FILE_DESCRIPTOR_ACCESS.get(file));
        notifyWatches(FILE_DESCRIPTOR_ACCESS.get(file));
        return result;
    }

    /// Sets attributes of an open file.
    public static <E extends Exception> void setAttributes(int file, FileOperations.Call<E> call)
            throws E {
        var own = here();
        if (own == null) {
            call.run();
            return;
        }
        own.operations.setAttributes(path(file), call);
        own.notifyWatches(file);
    }

    private void notifyWatches(int file) {
        if (!watches.isEmpty()) {
            PathNames.realPathIfExists(file).ifPresent(watches::onModified);
        }
    }

    /// Truncates a file that has just been opened.
    public void empty(FileDescriptor file) throws IOException {
        if (!isDevice(file) && UnixFileDispatcherImpl.size0(file) > 0) {
            applyChange(
                    file,
                    inode(file),
                    0,
                    Disk.WHOLE_FILE,
                    _ -> UnixFileDispatcherImpl.truncate0(file, 0));
        }
    }

    /// Called before a file is opened with truncation.
    ///
    /// @param real its real path
    public void beforeTruncation(String real) {
        if (callAsSimulator(() -> new File(real).length()) > 0) {
            stallIfDue("truncation", real);
        }
    }

    /// The calling program has opened a real path, in any mode.
    public static void onOpened(FileDescriptor file, String real) {
        var own = here();
        if (own != null) {
            own.devices.registerIfDevice(file, real);
            own.openFiles.put(FILE_DESCRIPTOR_ACCESS.get(file), callAsSimulator(own.disk::open));
        }
    }

    /// A descriptor that the program has not opened itself counts as opened now.
    private OpenFile openFileDescription(FileDescriptor file) {
        return openFiles.computeIfAbsent(FILE_DESCRIPTOR_ACCESS.get(file), _ -> disk.open());
    }

    /// A file is open for writing from now on.
    ///
    /// @param mode the sync that follows each write; null for none
    public void onOpenedForWriting(FileDescriptor file, SyncMode mode) {
        syncModes.put(FILE_DESCRIPTOR_ACCESS.get(file), mode);
        deviceDescriptors.set(
                FILE_DESCRIPTOR_ACCESS.get(file),
                !FileAttributes.timestampIfCreated(FILE_DESCRIPTOR_ACCESS.get(file)));
    }

    private boolean isDevice(FileDescriptor file) {
        return file.valid() && deviceDescriptors.get(FILE_DESCRIPTOR_ACCESS.get(file));
    }

    /// Performs an fsync, and waits for it.
    ///
    /// @return 0, or a negated [Errno]
    public int fsync(FileDescriptor file, SyncMode mode) throws IOException {
        stallIfDue("fsync", path(file));
        var key = inode(file);
        return awaitDiskOperation(stored ->
                openFileDescription(file).fsync(key, path(file), mode, 0, Disk.WHOLE_FILE, stored));
    }

    /// Performs an `msync` of a memory-mapped range, and waits for it.
    public void msync(long address, long length) throws IOException {
        throwIfErrno(awaitDiskOperation(stored -> disk.msync(address, length, stored)));
    }

    void map(FileDescriptor file, long from, long length, long address, boolean writes)
            throws IOException {
        var key = inode(file);
        callAsSimulator(() -> {
            disk.dropStaleMappings(address, length);
            if (writes) {
                openFileDescription(file).registerMapping(key, path(file), from, length, address);
            }
            return null;
        });
    }

    void unregisterMapping(long address) {
        callAsSimulator(() -> {
            disk.unregisterMapping(address);
            return null;
        });
    }

    /// A thread's uninterruptible wait for a disk operation.
    private static final class Wait {
        private final Thread thread = Thread.currentThread();
        private boolean isDone;
        private int result;

        void end(int result) {
            this.result = result;
            isDone = true;
            LockSupport.unpark(thread);
        }
    }

    private int awaitDiskOperation(Consumer<IntConsumer> request) {
        var wait = new Wait();
        callAsSimulator(() -> {
            request.accept(wait::end);
            return null;
        });
        boolean isInterrupted = false;
        while (!wait.isDone) {
            LockSupport.park(this);
            isInterrupted |= Thread.interrupted();
        }
        if (isInterrupted) {
            wait.thread.interrupt();
        }
        return wait.result;
    }

    private static long throwIfErrno(long result) throws IOException {
        if (result < 0) {
            throw new IOException(Errno.message((int) -result));
        }
        return result;
    }
}
