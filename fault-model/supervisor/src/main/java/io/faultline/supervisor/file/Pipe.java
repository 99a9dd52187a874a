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
    public static final int LARGEST_CAPACITY = 1 << 20;

    /// `PIPE_BUF`.
    private static final int ATOMIC = 4096;

    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();
    private final List<End> ends = new ArrayList<>(2);
    private int capacity = DEFAULT_CAPACITY;
    private int buffered;
    private long inode;

    /// The reading end and the writing end of a new pipe.
    public static List<End> create(int flags, Runnable listener) {
        var pipe = new Pipe();
        return List.of(
                pipe.open(flags | OpenFlags.READ_ONLY, listener),
                pipe.open(flags | OpenFlags.WRITE_ONLY, listener));
    }

    /// Opens a further end, without waiting for a peer.
    public End open(int flags, Runnable listener) {
        var end = new End(flags, listener);
        ends.add(end);
        if (hasReader() && hasWriter()) {
            ends.forEach(it -> it.hasMetPeer = true);
        }
        listener.run();
        return end;
    }

    public boolean hasReader() {
        return has(OpenFileDescription::isReadable);
    }

    private boolean hasWriter() {
        return has(OpenFileDescription::isWritable);
    }

    private boolean has(Predicate<End> kind) {
        for (var end : ends) {
            if (kind.test(end)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasRoom() {
        return capacity - buffered >= ATOMIC;
    }

    /// One open file description of the pipe.
    public final class End extends OpenFileDescription {
        private boolean hasMetPeer;

        private End(int flags, Runnable listener) {
            super(flags, listener);
        }

        /// Whether the other side has been open at the same time, which ends a blocking `open`.
        public boolean hasMetPeer() {
            return hasMetPeer;
        }

        public int capacity() {
            return capacity;
        }

        /// As `F_SETPIPE_SZ`, which rounds up to a power of two.
        public int setCapacity(int wanted) {
            ErrnoException.failIf(wanted < 0, Errno.EINVAL);
            ErrnoException.failIf(wanted > LARGEST_CAPACITY, Errno.EPERM);
            int rounded = Integer.highestOneBit(Math.max(wanted, ATOMIC) * 2 - 1);
            ErrnoException.failIf(rounded < buffered, Errno.EBUSY);
            capacity = rounded;
            signal(OUT);
            return capacity;
        }

        private void signal(int event) {
            ends.forEach(it -> it.changed(event));
        }

        @Override
        public int ready() {
            int events = 0;
            if (isReadable()) {
                events |= (buffered > 0 ? IN : 0) | (hasMetPeer && !hasWriter() ? HANGUP : 0);
            }
            if (isWritable()) {
                events |= (hasRoom() ? OUT : 0) | (hasReader() ? 0 : ERROR);
            }
            return events;
        }

        @Override
        public byte[] peek(int limit) {
            ErrnoException.failIf(buffered == 0 && limit > 0 && hasWriter(), Errno.EAGAIN);
            var bytes = ByteBuffer.allocate(Math.min(limit, buffered));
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
            buffered -= bytes.length;
            if (wasFull) {
                signal(OUT);
            }
            return bytes;
        }

        @Override
        public int write(byte[] data) {
            ErrnoException.failIf(!hasReader() && data.length > 0, Errno.EPIPE);
            int count = Math.min(data.length, capacity - buffered);
            ErrnoException.failIf(
                    count < data.length && (count == 0 || data.length <= ATOMIC), Errno.EAGAIN);
            if (count > 0) {
                chunks.add(ByteBuffer.wrap(data, 0, count));
                buffered += count;
                signal(IN);
            }
            return count;
        }

        @Override
        public int available() {
            return buffered;
        }

        @Override
        public long inode() {
            return inode;
        }

        @Override
        void number(LongSupplier numbers) {
            inode = inode == 0 ? numbers.getAsLong() : inode;
        }

        @Override
        protected FileType type() {
            return FileType.PIPE;
        }

        @Override
        protected void closed() {
            ends.remove(this);
            if (ends.isEmpty()) {
                chunks.clear();
                buffered = 0;
                capacity = DEFAULT_CAPACITY;
            }
            if (hasReader() != hasWriter()) {
                ends.forEach(End::changed);
            }
        }
    }
}
