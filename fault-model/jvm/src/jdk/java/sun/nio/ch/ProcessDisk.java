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

    private static final JavaIOFileDescriptorAccess DESCRIPTORS =
            SharedSecrets.getJavaIOFileDescriptorAccess();

    /// Stands for the current position of a file.
    private static final long CURRENT = Long.MIN_VALUE;

    private final Disk disk;
    private final FileOperations operations;

    /// By descriptor number; looked up, never iterated.
    private final Map<Integer, OpenFile> open = new HashMap<>();

    /// The sync that follows each write, by descriptor number; looked up, never iterated.
    private final Map<Integer, SyncMode> synchronous = new HashMap<>();

    /// The numbers of open files that are devices, and so not on the disk.
    private final BitSet special = new BitSet();

    private final Devices devices = new Devices();
    private final FolderWatch.Watches watches = new FolderWatch.Watches();

    public ProcessDisk(Disk disk) {
        this.disk = disk;
        operations = new FileOperations(disk, new ProgramThread());
    }

    /// A thread of the program, which can wait for the disk.
    private final class ProgramThread implements FileOperations.Caller {
        @Override
        public <T> T enterDisk(Supplier<T> task) {
            return outside(task);
        }

        @Override
        public boolean stalls(EntryCall begun, String call, String path) {
            if (!outside(disk::isStallDue) || isPinned()) {
                return false;
            }
            outside(() -> {
                begun.end(false);
                return null;
            });
            store(resumed -> disk.stall(call, path, resumed));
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
        return path(DESCRIPTORS.get(file));
    }

    private static String path(int file) {
        return "/proc/self/fd/" + file;
    }

    private static <T> T outside(Supplier<T> task) {
        return ProgramThreads.outside(task);
    }

    /// Throws if the disk fails the read that is about to happen.
    public static void beforeReading(FileDescriptor file) throws IOException {
        var own = here();
        if (own != null && own.disk.isFailing()) {
            check(own.operations.beforeReading(inode(file), path(file)));
        }
    }

    /// Whether the disk of the calling program has free space.
    public static boolean hasRoom() {
        var own = here();
        return own == null || outside(own.disk::hasRoom);
    }

    /// The number of real links to a file that the calling program must not see.
    public static int hiddenLinks(long device, long number) {
        var own = here();
        return own == null ? 0 : outside(() -> own.disk.hiddenLinks(new Inode(device, number)));
    }

    /// Lets a planned kill or crash fall before a file call.
    private void mayStall(String call, String path) {
        if (outside(disk::isStallDue) && !isPinned()) {
            store(resumed -> disk.stall(call, path, resumed));
        }
    }

    /// Native code and static initialisers hold real locks, on which other threads would hang.
    private static boolean isPinned() {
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
        return write(file, CURRENT, length, write);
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
        own.mayStall("write", path(file));
        long from =
                DESCRIPTORS.getAppend(file)
                        ? UnixFileDispatcherImpl.size0(file)
                        : position == CURRENT ? UnixFileDispatcherImpl.seek0(file, -1) : position;
        var inode = inode(file);
        long result = own.change(file, inode, from, length, write);
        var mode = own.synchronous.get(DESCRIPTORS.get(file));
        if (mode != null) {
            check(
                    own.store(stored ->
                            own.description(file)
                                    .force(inode, path(file), mode, from, result, stored)));
        }
        return result;
    }

    /// Sets the length of a file.
    public static long resize(FileDescriptor file, long size, Change resize) throws IOException {
        var own = here();
        if (own == null || own.isDevice(file)) {
            return resize.apply(Disk.ALL);
        }
        own.mayStall("resize", path(file));
        return own.change(file, inode(file), size, Disk.ALL, resize);
    }

    private long change(FileDescriptor file, Inode inode, long from, long length, Change change)
            throws IOException {
        long result = check(operations.write(inode, path(file), from, length, change::apply));
        FileAttributes.written(DESCRIPTORS.get(file));
        notifyWatches(DESCRIPTORS.get(file));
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
            PathNames.linkedPath(file).ifPresent(watches::modified);
        }
    }

    /// Truncates a file that has just been opened.
    public void empty(FileDescriptor file) throws IOException {
        if (!isDevice(file) && UnixFileDispatcherImpl.size0(file) > 0) {
            change(file, inode(file), 0, Disk.ALL, _ -> UnixFileDispatcherImpl.truncate0(file, 0));
        }
    }

    /// Called before a file is opened with truncation.
    ///
    /// @param real its real path
    public void beforeEmptying(String real) {
        if (outside(() -> new File(real).length()) > 0) {
            mayStall("truncation", real);
        }
    }

    /// The calling program has opened a real path, in any mode.
    public static void opened(FileDescriptor file, String real) {
        var own = here();
        if (own != null) {
            own.devices.register(file, real);
            own.open.put(DESCRIPTORS.get(file), outside(own.disk::open));
        }
    }

    /// A descriptor that the program has not opened itself counts as opened now.
    private OpenFile description(FileDescriptor file) {
        return open.computeIfAbsent(DESCRIPTORS.get(file), _ -> disk.open());
    }

    /// A file is open for writing from now on.
    ///
    /// @param mode the sync that follows each write; null for none
    public void openedForWriting(FileDescriptor file, SyncMode mode) {
        synchronous.put(DESCRIPTORS.get(file), mode);
        special.set(DESCRIPTORS.get(file), !FileAttributes.opened(DESCRIPTORS.get(file)));
    }

    private boolean isDevice(FileDescriptor file) {
        return file.valid() && special.get(DESCRIPTORS.get(file));
    }

    /// Performs an fsync, and waits for it.
    ///
    /// @return 0, or a negated [Errno]
    public int force(FileDescriptor file, SyncMode mode) throws IOException {
        mayStall("fsync", path(file));
        var key = inode(file);
        return store(stored -> description(file).force(key, path(file), mode, 0, Disk.ALL, stored));
    }

    /// Performs an `msync` of a memory-mapped range, and waits for it.
    public void forceMemory(long address, long length) throws IOException {
        check(store(stored -> disk.force(address, length, stored)));
    }

    void map(FileDescriptor file, long from, long length, long address, boolean writes)
            throws IOException {
        var key = inode(file);
        outside(() -> {
            disk.reuse(address, length);
            if (writes) {
                description(file).map(key, path(file), from, length, address);
            }
            return null;
        });
    }

    void unmap(long address) {
        outside(() -> {
            disk.unmap(address);
            return null;
        });
    }

    /// A thread's uninterruptible wait for a disk operation.
    private static final class Wait {
        private final Thread thread = Thread.currentThread();
        private boolean isOver;
        private int result;

        void end(int result) {
            this.result = result;
            isOver = true;
            LockSupport.unpark(thread);
        }
    }

    private int store(Consumer<IntConsumer> request) {
        var wait = new Wait();
        outside(() -> {
            request.accept(wait::end);
            return null;
        });
        boolean isInterrupted = false;
        while (!wait.isOver) {
            LockSupport.park(this);
            isInterrupted |= Thread.interrupted();
        }
        if (isInterrupted) {
            wait.thread.interrupt();
        }
        return wait.result;
    }

    private static long check(long result) throws IOException {
        if (result < 0) {
            throw new IOException(Errno.text((int) -result));
        }
        return result;
    }
}
