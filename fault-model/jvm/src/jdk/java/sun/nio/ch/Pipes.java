package sun.nio.ch;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Errno;
import io.faultline.linux.SocketCalls;

import java.io.FileDescriptor;
import java.io.IOException;

/// Simulates pipes and `eventfd`, which selectors use for wake-ups, in memory. It also replaces the
/// JDK's native methods that close a descriptor.
public final class Pipes {

    private Pipes() {}

    /// The ring buffer that both ends of a pipe share.
    private static final class Buffer {
        /// The default pipe capacity on Linux.
        private static final int CAPACITY_BYTES = 65_536;

        private final byte[] bytes = new byte[CAPACITY_BYTES];
        private int readIndex;
        private int unreadBytes;
        private Descriptor readEnd;
        private Descriptor writeEnd;
    }

    /// The read end of a pipe.
    private static final class Source extends Descriptor implements Stream {
        private final Buffer buffer;

        Source(Buffer buffer) {
            this.buffer = buffer;
            buffer.readEnd = this;
        }

        @Override
        int readyEvents() {
            return (buffer.unreadBytes > 0 ? SocketCalls.POLLIN : 0)
                    | (buffer.writeEnd == null ? SocketCalls.POLLHUP : 0);
        }

        @Override
        public int read(byte[] to, int offset, int length) {
            if (buffer.unreadBytes == 0) {
                return buffer.writeEnd == null || length == 0 ? 0 : -Errno.EAGAIN;
            }
            int read = Math.min(length, buffer.unreadBytes);
            for (int i = 0; i < read; i++) {
                to[offset + i] = buffer.bytes[(buffer.readIndex + i) % Buffer.CAPACITY_BYTES];
            }
            buffer.readIndex = (buffer.readIndex + read) % Buffer.CAPACITY_BYTES;
            buffer.unreadBytes -= read;
            if (buffer.writeEnd != null) {
                buffer.writeEnd.changed();
            }
            return read;
        }

        @Override
        public int write(byte[] from, int offset, int length) {
            return -Errno.EBADF;
        }

        @Override
        void close() {
            buffer.readEnd = null;
            if (buffer.writeEnd != null) {
                buffer.writeEnd.changed();
            }
        }
    }

    /// The write end of a pipe.
    private static final class Sink extends Descriptor implements Stream {
        private final Buffer buffer;

        Sink(Buffer buffer) {
            this.buffer = buffer;
            buffer.writeEnd = this;
        }

        @Override
        int readyEvents() {
            return (buffer.unreadBytes < Buffer.CAPACITY_BYTES ? SocketCalls.POLLOUT : 0)
                    | (buffer.readEnd == null ? SocketCalls.POLLERR : 0);
        }

        @Override
        public int read(byte[] to, int offset, int length) {
            return -Errno.EBADF;
        }

        @Override
        public int write(byte[] from, int offset, int length) {
            if (buffer.readEnd == null) {
                return -Errno.EPIPE;
            }
            int written = Math.min(length, Buffer.CAPACITY_BYTES - buffer.unreadBytes);
            for (int i = 0; i < written; i++) {
                int place = (buffer.readIndex + buffer.unreadBytes + i) % Buffer.CAPACITY_BYTES;
                buffer.bytes[place] = from[offset + i];
            }
            buffer.unreadBytes += written;
            buffer.readEnd.changed();
            return written == 0 && length > 0 ? -Errno.EAGAIN : written;
        }

        @Override
        void close() {
            buffer.writeEnd = null;
            if (buffer.readEnd != null) {
                buffer.readEnd.changed();
            }
        }
    }

    /// An `eventfd`, reduced to whether it has been signalled.
    private static final class Counter extends Descriptor {
        private boolean isSignalled;

        @Override
        int readyEvents() {
            return SocketCalls.POLLOUT | (isSignalled ? SocketCalls.POLLIN : 0);
        }

        @Override
        void close() {}
    }

    @InPlaceOf(EventFD.class)
    public static int eventfd0() throws IOException {
        return Descriptors.isInProgram() ? Descriptors.add(new Counter()) : EventFD.eventfd0();
    }

    @InPlaceOf(EventFD.class)
    public static int set0(int number) throws IOException {
        if (Descriptors.isRealDescriptor(number)) {
            return EventFD.set0(number);
        }
        if (Descriptors.find(number) instanceof Counter counter) {
            counter.isSignalled = true;
            counter.changed();
        }
        return Long.BYTES;
    }

    @InPlaceOf(IOUtil.class)
    public static long makePipe(boolean blocking) throws IOException {
        if (!Descriptors.isInProgram()) {
            return IOUtil.makePipe(blocking);
        }
        var buffer = new Buffer();
        int source = Descriptors.add(new Source(buffer));
        return (long) source << Integer.SIZE | Descriptors.add(new Sink(buffer));
    }

    @InPlaceOf(IOUtil.class)
    public static int write1(int number, byte one) throws IOException {
        return Descriptors.isRealDescriptor(number)
                ? IOUtil.write1(number, one)
                : Descriptors.find(number) instanceof Sink sink
                        ? sink.write(new byte[] {one}, 0, 1)
                        : IOStatus.UNAVAILABLE;
    }

    /// Reads and discards all available data.
    @InPlaceOf(IOUtil.class)
    public static boolean drain(int number) throws IOException {
        if (Descriptors.isRealDescriptor(number)) {
            return IOUtil.drain(number);
        }
        if (Descriptors.find(number) instanceof Counter counter) {
            boolean wasSet = counter.isSignalled;
            counter.isSignalled = false;
            return wasSet;
        }
        boolean isAny = false;
        while (drain1(number) > 0) {
            isAny = true;
        }
        return isAny;
    }

    @InPlaceOf(IOUtil.class)
    public static int drain1(int number) throws IOException {
        return Descriptors.isRealDescriptor(number)
                ? IOUtil.drain1(number)
                : Descriptors.find(number) instanceof Source source
                        ? Math.max(0, source.read(new byte[1], 0, 1))
                        : 0;
    }

    /// Simulated descriptors are always non-blocking: a thread waits by polling them.
    @InPlaceOf(IOUtil.class)
    public static void configureBlocking(FileDescriptor file, boolean blocking) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            IOUtil.configureBlocking(file, blocking);
        }
    }

    @InPlaceOf(FileDispatcherImpl.class)
    public static void closeIntFD(int number) throws IOException {
        if (Descriptors.isRealDescriptor(number)) {
            FileDispatcherImpl.closeIntFD(number);
        } else {
            Descriptors.close(number);
        }
    }

    @InPlaceOf(UnixDispatcher.class)
    public static void close0(FileDescriptor file) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            UnixDispatcher.close0(file);
        } else {
            Descriptors.close(Descriptors.descriptorNumber(file));
        }
    }
}
