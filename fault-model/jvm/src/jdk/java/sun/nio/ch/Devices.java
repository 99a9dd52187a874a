package sun.nio.ch;

import io.faultline.linux.Disk.Inode;
import io.faultline.linux.HostFileSystem;

import jdk.internal.misc.Unsafe;

import java.io.FileDescriptor;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Simulates `/dev/urandom`, `/dev/stdout` and `/dev/stderr` for one program. The real call goes to
/// `/dev/zero` or `/dev/null`; afterwards, bytes that were read are replaced with seeded random
/// ones, and bytes that were written go to the process's output.
public final class Devices {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /// @param real one of the constants of [HostFileSystem]
    /// @param inode shows whether the descriptor's number has been reused for another file
    private record Device(String real, Inode inode) {}

    /// By descriptor number; looked up, never iterated.
    private final Map<Integer, Device> openDevices = new HashMap<>();

    /// The program has opened a real path.
    void registerIfDevice(FileDescriptor file, String real) {
        switch (real) {
            case HostFileSystem.RANDOM_DEVICE,
                    HostFileSystem.STDOUT_DEVICE,
                    HostFileSystem.STDERR_DEVICE ->
                    openDevices.put(IOUtil.fdVal(file), new Device(real, inode(file)));
            default -> openDevices.remove(IOUtil.fdVal(file));
        }
    }

    private static Inode inode(FileDescriptor file) {
        try {
            return ProcessDisk.inode(file);
        } catch (IOException e) {
            return new Inode(-1, -1); // It has been closed.
        }
    }

    private static boolean isDevice(FileDescriptor file, String real) {
        var disk = ProcessDisk.here();
        if (disk == null || disk.devices().openDevices.isEmpty()) {
            return false;
        }
        var device = disk.devices().openDevices.get(IOUtil.fdVal(file));
        if (device == null || !device.real.equals(real)) {
            return false;
        }
        var now = inode(file);
        return now.device() == device.inode.device() && now.number() == device.inode.number();
    }

    private static byte randomByte() {
        return (byte) (ProgramThreads.jvm().randomLong() >>> Integer.SIZE);
    }

    /// Filters the result of reading one byte.
    public static int read(FileDescriptor file, int one) {
        return isDevice(file, HostFileSystem.RANDOM_DEVICE)
                ? Byte.toUnsignedInt(randomByte())
                : one;
    }

    /// Replaces the bytes just read into an array, if the file is the random device.
    ///
    /// @return `count`
    public static int read(FileDescriptor file, byte[] bytes, int from, int count) {
        if (isDevice(file, HostFileSystem.RANDOM_DEVICE)) {
            for (int i = 0; i < count; i++) {
                bytes[from + i] = randomByte();
            }
        }
        return count;
    }

    /// The same for native memory.
    static int read(FileDescriptor file, long address, int count) {
        if (isDevice(file, HostFileSystem.RANDOM_DEVICE)) {
            for (int i = 0; i < count; i++) {
                UNSAFE.putByte(address + i, randomByte());
            }
        }
        return count;
    }

    /// Whether a file is the standard output or error of the calling program.
    public static boolean isStdoutOrStderr(FileDescriptor file) {
        return isStderr(file)
                || file == FileDescriptor.out && ProgramThreads.isHere()
                || isDevice(file, HostFileSystem.STDOUT_DEVICE);
    }

    private static boolean isStderr(FileDescriptor file) {
        return file == FileDescriptor.err && ProgramThreads.isHere()
                || isDevice(file, HostFileSystem.STDERR_DEVICE);
    }

    /// Writes to a file that [is an output][#isStdoutOrStderr].
    public static void writeOutput(FileDescriptor file, byte[] bytes, int from, int length) {
        ProgramThreads.jvm().print(Arrays.copyOfRange(bytes, from, from + length), isStderr(file));
    }

    /// The same for native memory.
    ///
    /// @return `length`
    static int writeOutput(FileDescriptor file, long address, int length) {
        var bytes = new byte[length];
        UNSAFE.copyMemory(null, address, bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, length);
        writeOutput(file, bytes, 0, length);
        return length;
    }
}
