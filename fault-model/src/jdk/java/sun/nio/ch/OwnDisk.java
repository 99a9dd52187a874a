package sun.nio.ch;

import io.faultline.jdk.Disk;
import io.faultline.jdk.Errno;

import jdk.internal.access.JavaIOFileDescriptorAccess;
import jdk.internal.access.SharedSecrets;

import sun.nio.fs.FileAttributes;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/// What a program does to the [Disk] of its machine.
public final class OwnDisk {

    private static final JavaIOFileDescriptorAccess DESCRIPTORS =
            SharedSecrets.getJavaIOFileDescriptorAccess();

    private final Disk disk;

    /// The numbers of open files of which each write is stored before it ends.
    private final BitSet synchronous = new BitSet();

    /// The numbers of open files that are devices, and so not on the disk.
    private final BitSet devices = new BitSet();

    public OwnDisk(Disk disk) {
        this.disk = disk;
    }

    /// Something that changes a file.
    @FunctionalInterface
    public interface Change {
        long apply() throws IOException;
    }

    /// That of the program that calls; null if it belongs to none that has one.
    public static OwnDisk here() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : jvm.disk();
    }

    private static String path(FileDescriptor file) {
        return "/proc/self/fd/" + DESCRIPTORS.get(file);
    }

    private static <T> T outside(Supplier<T> task) {
        return ProgramThreads.outside(task);
    }

    /// A file is about to be read, which its disk may refuse.
    public static void beforeReading(FileDescriptor file) throws IOException {
        var own = here();
        if (own != null && own.disk.isFailing()) {
            var key = FileKey.create(file);
            check(outside(() -> own.disk.read(key, path(file))));
        }
    }

    /// Writes where a file stands, or at its end if that is how it was opened.
    public static long write(FileDescriptor file, long length, Change write) throws IOException {
        if (here() == null) {
            return write.apply();
        }
        return change(
                file,
                DESCRIPTORS.getAppend(file)
                        ? UnixFileDispatcherImpl.size0(file)
                        : UnixFileDispatcherImpl.seek0(file, -1),
                length,
                write);
    }

    /// Changes a part of a file.
    public static long change(FileDescriptor file, long from, long length, Change change)
            throws IOException {
        var own = here();
        if (own == null || own.isDevice(file)) {
            return change.apply();
        }
        var key = FileKey.create(file);
        check(outside(() -> own.disk.change(key, path(file), from, length)));
        long result = change.apply();
        outside(() -> {
            own.disk.changed(key, from, length);
            return null;
        });
        FileAttributes.written(DESCRIPTORS.get(file));
        if (own.synchronous.get(DESCRIPTORS.get(file))) {
            check(own.store(stored -> own.disk.force(key, stored)));
        }
        return result;
    }

    /// Removes all that is in a file.
    public static void empty(FileDescriptor file) throws IOException {
        if (UnixFileDispatcherImpl.size0(file) > 0) {
            change(file, 0, Disk.ALL, () -> UnixFileDispatcherImpl.truncate0(file, 0));
        }
    }

    /// A file is open from now on.
    ///
    /// @param isSynchronous whether each write is stored before it ends
    public void opened(FileDescriptor file, boolean isSynchronous) {
        synchronous.set(DESCRIPTORS.get(file), isSynchronous);
        devices.set(DESCRIPTORS.get(file), !FileAttributes.opened(DESCRIPTORS.get(file)));
    }

    private boolean isDevice(FileDescriptor file) {
        return file.valid() && devices.get(DESCRIPTORS.get(file));
    }

    /// A file is about to be opened and emptied, if there is one.
    ///
    /// @param path its real name
    public void empties(String path) {
        outside(() -> {
            try (var old = new FileInputStream(path)) {
                if (new File(path).canWrite()) {
                    var key = FileKey.create(old.getFD());
                    disk.change(key, path, 0, Disk.ALL);
                    disk.changed(key, 0, Disk.ALL);
                }
            } catch (FileNotFoundException e) {
                // There is nothing to remove.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return null;
        });
    }

    /// Has a file stored, and waits for that.
    ///
    /// @return 0, or a number of [Errno] with a minus before it
    public int force(FileDescriptor file) throws IOException {
        var key = FileKey.create(file);
        return store(stored -> disk.force(key, stored));
    }

    /// Has the part of a file stored that is in memory, and waits for that.
    public void forceMemory(long address) throws IOException {
        check(store(stored -> disk.force(address, stored)));
    }

    void map(FileDescriptor file, long from, long length, long address, boolean writes)
            throws IOException {
        var key = FileKey.create(file);
        outside(() -> {
            disk.reuse(address, length);
            if (writes) {
                disk.map(key, path(file), from, length, address);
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

    /// A thread that waits until something is stored, even if it is interrupted.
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

    private static void check(int result) throws IOException {
        if (result < 0) {
            throw new IOException(Errno.text(-result));
        }
    }
}
