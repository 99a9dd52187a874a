package sun.nio.ch;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Disk.SyncMode;
import io.faultline.linux.Errno;

import jdk.internal.access.SharedSecrets;
import jdk.internal.misc.Unsafe;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;

/// Routes the native methods behind `FileChannel` (read, write, truncate, fsync, mmap and transfer)
/// through the simulated disk of the calling program's host.
public final class FileCalls {

    private static final int MAP_READ_WRITE = 1;

    private FileCalls() {}

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static int read0(FileDescriptor file, long address, int length) throws IOException {
        ProcessDisk.throwIfReadFails(file);
        return Devices.read(file, address, UnixFileDispatcherImpl.read0(file, address, length));
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static int pread0(FileDescriptor file, long address, int length, long position)
            throws IOException {
        ProcessDisk.throwIfReadFails(file);
        return Devices.read(
                file, address, UnixFileDispatcherImpl.pread0(file, address, length, position));
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static long readv0(FileDescriptor file, long vectors, int count) throws IOException {
        ProcessDisk.throwIfReadFails(file);
        long read = UnixFileDispatcherImpl.readv0(file, vectors, count);
        long rest = read;
        for (int i = 0; rest > 0; i++) {
            rest -=
                    Devices.read(
                            file,
                            iovecAddress(vectors, i),
                            (int) Math.min(rest, iovecLength(vectors, i)));
        }
        return read;
    }

    /// The fields of an element in an array of `struct iovec`.
    private static long iovecAddress(long vectors, int index) {
        return Unsafe.getUnsafe().getLong(vectors + 2L * index * Long.BYTES);
    }

    private static long iovecLength(long vectors, int index) {
        return Unsafe.getUnsafe().getLong(vectors + (2L * index + 1) * Long.BYTES);
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static int write0(FileDescriptor file, long address, int length) throws IOException {
        if (Devices.isStdoutOrStderr(file)) {
            return Devices.writeOutput(file, address, length);
        }
        return (int)
                ProcessDisk.write(
                        file,
                        length,
                        count -> UnixFileDispatcherImpl.write0(file, address, (int) count));
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static int pwrite0(FileDescriptor file, long address, int length, long position)
            throws IOException {
        if (Devices.isStdoutOrStderr(file)) {
            return Devices.writeOutput(file, address, length);
        }
        return (int)
                ProcessDisk.write(
                        file,
                        position,
                        length,
                        count ->
                                UnixFileDispatcherImpl.pwrite0(
                                        file, address, (int) count, position));
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static long writev0(FileDescriptor file, long vectors, int count) throws IOException {
        boolean isOutput = Devices.isStdoutOrStderr(file);
        long length = 0;
        for (int i = 0; i < count; i++) {
            length += iovecLength(vectors, i);
            if (isOutput) {
                Devices.writeOutput(file, iovecAddress(vectors, i), (int) iovecLength(vectors, i));
            }
        }
        return isOutput
                ? length
                : ProcessDisk.write(
                        file,
                        length,
                        most ->
                                UnixFileDispatcherImpl.writev0(
                                        file, vectors, truncateIovecs(vectors, count, most)));
    }

    /// Cuts an array of `struct iovec` to a number of bytes. The JDK refills it for each call.
    ///
    /// @return how many elements remain
    private static int truncateIovecs(long vectors, int count, long most) {
        long rest = most;
        for (int i = 0; i < count; i++) {
            if (iovecLength(vectors, i) > rest) {
                Unsafe.getUnsafe().putLong(vectors + (2L * i + 1) * Long.BYTES, rest);
                return i + 1;
            }
            rest -= iovecLength(vectors, i);
        }
        return count;
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static int truncate0(FileDescriptor file, long size) throws IOException {
        return (int)
                ProcessDisk.resize(file, size, _ -> UnixFileDispatcherImpl.truncate0(file, size));
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static int force0(FileDescriptor file, boolean metadata) throws IOException {
        var disk = ProcessDisk.here();
        if (disk == null) {
            return UnixFileDispatcherImpl.force0(file, metadata);
        }
        int result = disk.fsync(file, metadata ? SyncMode.FULL : SyncMode.DATA);
        if (result < 0) {
            throw new IOException(Errno.message(-result));
        }
        return result;
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static long map0(
            FileDescriptor file, int protection, long position, long length, boolean isSync)
            throws IOException {
        long address = UnixFileDispatcherImpl.map0(file, protection, position, length, isSync);
        var disk = ProcessDisk.here();
        if (disk != null) {
            disk.map(file, position, length, address, protection == MAP_READ_WRITE);
        }
        return address;
    }

    @InPlaceOf(UnixFileDispatcherImpl.class)
    public static int unmap0(long address, long length) {
        var disk = ProcessDisk.here();
        if (disk != null) {
            disk.unregisterMapping(address);
        }
        return UnixFileDispatcherImpl.unmap0(address, length);
    }

    /// Disables in-kernel copying for simulated files and sockets; the JDK falls back to reading
    /// and writing.
    @InPlaceOf(FileDispatcherImpl.class)
    public static long transferTo0(
            FileDescriptor from, long position, long count, FileDescriptor to, boolean append) {
        return ProcessDisk.here() == null && Descriptors.isRealDescriptor(to)
                ? FileDispatcherImpl.transferTo0(from, position, count, to, append)
                : IOStatus.UNSUPPORTED_CASE;
    }

    @InPlaceOf(FileDispatcherImpl.class)
    public static long transferFrom0(
            FileDescriptor from, FileDescriptor to, long position, long count, boolean append) {
        return ProcessDisk.here() == null && Descriptors.isRealDescriptor(from)
                ? FileDispatcherImpl.transferFrom0(from, to, position, count, append)
                : IOStatus.UNSUPPORTED_CASE;
    }

    /// The JDK's fallback consumes more of the source than a short or failed write takes. Between
    /// files, Linux uses `copy_file_range` instead, which does not, unless the target appends.
    @InPlaceOf(value = FileChannelImpl.class, forPrograms = true)
    public static long transferFromArbitraryChannel(
            FileChannelImpl target, ReadableByteChannel source, long position, long count)
            throws IOException {
        if (!(source instanceof FileChannelImpl file)
                || file.size() == 0
                || SharedSecrets.getJavaIOFileDescriptorAccess().getAppend(target.fd)) {
            return target.transferFromArbitraryChannel(source, position, count);
        }
        long start = file.position();
        long copied = 0;
        try {
            copied = target.transferFromArbitraryChannel(source, position, count);
            return copied;
        } finally {
            if (file.isOpen()) {
                UnixFileDispatcherImpl.seek0(file.fd, start + copied);
            }
        }
    }
}
