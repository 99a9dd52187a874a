package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The buffer of a simulated pipe or FIFO between native guests, with Linux's capacity and atomic
/// write size (`pipe(7)`, `fifo(7)`).
public final class Pipe {
    private static final int DEFAULT_CAPACITY = 65_536;

    /// `/proc/sys/fs/pipe-max-size`.
    public static final int MAX_CAPACITY = 1 << 20;

    /// `PIPE_BUF`.
    private static final int PIPE_BUF = 4096;

    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();
    private final List<End> ends = new ArrayList<>(2);
    private int capacity = DEFAULT_CAPACITY;
    private int bufferedBytes;
    private long inode;

    /// The reading end and the writing end of a new pipe.
    public static List<End> createEnds(int flags, Runnable listener) {
        var pipe = new Pipe();
        return List.of(
                pipe.openEnd(flags | OpenFlags.O_RDONLY, listener),
                pipe.openEnd(flags | OpenFlags.O_WRONLY, listener));
    }

    /// Opens a further end, without waiting for a peer.
    public End openEnd(int flags, Runnable listener) {
        var end = new End(flags, listener);
        ends.add(end);
        if (hasReader() && hasWriter()) {
            ends.forEach(it -> it.hasPeerOpened = true);
        }
        listener.run();
        return end;
    }

    public boolean hasReader() {
        return hasEnd(OpenFileDescription::isReadable);
    }

    private boolean hasWriter() {
        return hasEnd(OpenFileDescription::isWritable);
    }

    private boolean hasEnd(Predicate<End> kind) {
        for (var end : ends) {
            if (kind.test(end)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasRoom() {
        return capacity - bufferedBytes >= PIPE_BUF;
    }

    /// One open file description of the pipe.
    public final class End extends OpenFileDescription {
        private boolean hasPeerOpened;

        private End(int flags, Runnable listener) {
            super(flags, listener);
        }

        /// Whether the other side has been open at the same time, which ends a blocking `open`.
        public boolean hasPeerOpened() {
            return hasPeerOpened;
        }

        public int capacity() {
            return capacity;
        }

        /// As `F_SETPIPE_SZ`, which rounds up to a power of two.
        public int setCapacity(int wanted) {
            ErrnoException.failIf(wanted < 0, Errno.EINVAL);
            ErrnoException.failIf(wanted > MAX_CAPACITY, Errno.EPERM);
            int rounded = Integer.highestOneBit(Math.max(wanted, PIPE_BUF) * 2 - 1);
            ErrnoException.failIf(rounded < bufferedBytes, Errno.EBUSY);
            capacity = rounded;
            notifyAllEnds(POLLOUT);
            return capacity;
        }

        private void notifyAllEnds(int event) {
            ends.forEach(it -> it.signalReadiness(event));
        }

        @Override
        public int readyEvents() {
            int events = 0;
            if (isReadable()) {
                events |=
                        (bufferedBytes > 0 ? POLLIN : 0)
                                | (hasPeerOpened && !hasWriter() ? POLLHUP : 0);
            }
            if (isWritable()) {
                events |= (hasRoom() ? POLLOUT : 0) | (hasReader() ? 0 : POLLERR);
            }
            return events;
        }

        @Override
        public byte[] peek(int limit) {
            ErrnoException.failIf(bufferedBytes == 0 && limit > 0 && hasWriter(), Errno.EAGAIN);
            var bytes = ByteBuffer.allocate(Math.min(limit, bufferedBytes));
            for (var each = chunks.iterator(); bytes.hasRemaining(); ) {
                var chunk = each.next();
                bytes.put(
                        chunk.array(),
                        chunk.position(),
                        Math.min(chunk.remaining(), bytes.remaining()));
            }
            return bytes.array();
        }

        @Override
        public byte[] read(int limit) {
            var bytes = peek(limit);
            boolean wasFull = !hasRoom();
            for (int left = bytes.length; left > 0; ) {
                var first = chunks.getFirst();
                int count = Math.min(first.remaining(), left);
                left -= count;
                if (!first.position(first.position() + count).hasRemaining()) {
                    chunks.removeFirst();
                }
            }
            bufferedBytes -= bytes.length;
            if (wasFull) {
                notifyAllEnds(POLLOUT);
            }
            return bytes;
        }

        @Override
        public int write(byte[] data) {
            ErrnoException.failIf(!hasReader() && data.length > 0, Errno.EPIPE);
            int count = Math.min(data.length, capacity - bufferedBytes);
            ErrnoException.failIf(
                    count < data.length && (count == 0 || data.length <= PIPE_BUF), Errno.EAGAIN);
            if (count > 0) {
                chunks.add(ByteBuffer.wrap(data, 0, count));
                bufferedBytes += count;
                notifyAllEnds(POLLIN);
            }
            return count;
        }

        @Override
        public int available() {
            return bufferedBytes;
        }

        @Override
        public long inode() {
            return inode;
        }

        @Override
        void assignInode(LongSupplier numbers) {
            inode = inode == 0 ? numbers.getAsLong() : inode;
        }

        @Override
        protected FileType type() {
            return FileType.PIPE;
        }

        @Override
        protected void onLastClose() {
            ends.remove(this);
            if (ends.isEmpty()) {
                chunks.clear();
                bufferedBytes = 0;
                capacity = DEFAULT_CAPACITY;
            }
            if (hasReader() != hasWriter()) {
                ends.forEach(End::signalReadiness);
            }
        }
    }
}
