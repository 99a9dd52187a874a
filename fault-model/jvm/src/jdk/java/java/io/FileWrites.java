package java.io;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Disk.SyncMode;

import sun.nio.ch.Devices;
import sun.nio.ch.ProcessDisk;

/// Routes a simulated program's `RandomAccessFile` reads, writes and truncations, and
/// `FileDescriptor.sync` (fsync), through its host's simulated disk.
public final class FileWrites {

    private FileWrites() {}

    @InPlaceOf(RandomAccessFile.class)
    public static int read0(RandomAccessFile file) throws IOException {
        ProcessDisk.throwIfReadFails(file.fd);
        return Devices.read(file.fd, file.read0());
    }

    @InPlaceOf(RandomAccessFile.class)
    public static int readBytes0(RandomAccessFile file, byte[] to, int from, int length)
            throws IOException {
        ProcessDisk.throwIfReadFails(file.fd);
        return Devices.read(file.fd, to, from, file.readBytes0(to, from, length));
    }

    @InPlaceOf(RandomAccessFile.class)
    public static void write0(RandomAccessFile file, int one) throws IOException {
        ProcessDisk.write(
                file.fd,
                1,
                _ -> {
                    file.write0(one);
                    return 1;
                });
        if (Devices.isStdoutOrStderr(file.fd)) {
            Devices.writeOutput(file.fd, new byte[] {(byte) one}, 0, 1);
        }
    }

    @InPlaceOf(RandomAccessFile.class)
    public static void writeBytes0(RandomAccessFile file, byte[] bytes, int from, int length)
            throws IOException {
        ProcessDisk.writeFully(
                file.fd, bytes, from, length, (at, count) -> file.writeBytes0(bytes, at, count));
        if (Devices.isStdoutOrStderr(file.fd)) {
            Devices.writeOutput(file.fd, bytes, from, length);
        }
    }

    @InPlaceOf(RandomAccessFile.class)
    public static void setLength0(RandomAccessFile file, long length) throws IOException {
        ProcessDisk.resize(
                file.fd,
                length,
                _ -> {
                    file.setLength0(length);
                    return 0;
                });
    }

    @InPlaceOf(FileDescriptor.class)
    public static void sync0(FileDescriptor file) throws SyncFailedException {
        var disk = ProcessDisk.here();
        if (disk == null) {
            file.sync0();
            return;
        }
        int result;
        try {
            result = disk.fsync(file, SyncMode.FULL);
        } catch (IOException e) {
            result = -1;
        }
        if (result < 0) {
            throw new SyncFailedException("sync failed");
        }
    }
}
