package sun.nio.ch;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.misc.Unsafe;

import java.io.FileDescriptor;
import java.io.IOException;

/// Replaces the JDK's native `read`, `write`, `readv` and `writev` for simulated sockets and pipes.
/// It copies between the JDK's native buffers and the byte arrays that the simulator uses.
public final class Transfers {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long ARRAY_BASE_OFFSET = Unsafe.ARRAY_BYTE_BASE_OFFSET;

    /// The size of `struct iovec`: an address and a length.
    private static final int IOVEC_SIZE = 2 * Long.BYTES;

    /// The most bytes that one call transfers, which bounds the temporary array.
    private static final int MAX_TRANSFER_BYTES = 1 << 20;

    private Transfers() {}

    /// Reads into or writes from the first `length` bytes of an array.
    interface Call {
        int apply(byte[] bytes, int length) throws IOException;
    }

    /// Reads into native memory.
    static int read(long address, int length, Call call) throws IOException {
        var bytes = new byte[Math.min(length, MAX_TRANSFER_BYTES)];
        int count = call.apply(bytes, bytes.length);
        if (count > 0) {
            UNSAFE.copyMemory(bytes, ARRAY_BASE_OFFSET, null, address, count);
        }
        return count;
    }

    /// Writes from native memory.
    static int write(long address, int length, Call call) throws IOException {
        var bytes = new byte[Math.min(length, MAX_TRANSFER_BYTES)];
        UNSAFE.copyMemory(null, address, bytes, ARRAY_BASE_OFFSET, bytes.length);
        return call.apply(bytes, bytes.length);
    }

    private interface Part {
        int apply(long address, int length) throws IOException;
    }

    /// Transfers each element of an `iovec` array in turn, and stops at the first short transfer.
    private static long transferEachIovec(long vectors, int count, Part part) throws IOException {
        long all = 0;
        for (int i = 0; i < count; i++) {
            long vector = vectors + (long) i * IOVEC_SIZE;
            int length = (int) UNSAFE.getLong(vector + Long.BYTES);
            int done = part.apply(UNSAFE.getLong(vector), length);
            if (done < 0) {
                return all > 0 ? all : done;
            }
            all += done;
            if (done < length) {
                break;
            }
        }
        return all;
    }

    private static Stream streamOf(FileDescriptor file) throws IOException {
        return (Stream) Descriptors.get(Descriptor.class, file);
    }

    @InPlaceOf(SocketDispatcher.class)
    public static int read0(FileDescriptor file, long address, int length) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return SocketDispatcher.read0(file, address, length);
        }
        var stream = streamOf(file);
        return read(
                address,
                length,
                (bytes, count) ->
                        LinuxExceptions.translateReadResult(stream.read(bytes, 0, count), count));
    }

    @InPlaceOf(SocketDispatcher.class)
    public static int write0(FileDescriptor file, long address, int length) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return SocketDispatcher.write0(file, address, length);
        }
        var stream = streamOf(file);
        return write(
                address,
                length,
                (bytes, count) ->
                        LinuxExceptions.translateTransferResult(stream.write(bytes, 0, count)));
    }

    @InPlaceOf(SocketDispatcher.class)
    public static long readv0(FileDescriptor file, long vectors, int count) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? SocketDispatcher.readv0(file, vectors, count)
                : transferEachIovec(
                        vectors, count, (address, length) -> read0(file, address, length));
    }

    @InPlaceOf(SocketDispatcher.class)
    public static long writev0(FileDescriptor file, long vectors, int count) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? SocketDispatcher.writev0(file, vectors, count)
                : transferEachIovec(
                        vectors, count, (address, length) -> write0(file, address, length));
    }
}
