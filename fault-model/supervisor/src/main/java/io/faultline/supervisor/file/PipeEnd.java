package io.faultline.supervisor.file;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The read or write end of a simulated pipe between native guests, buffered in the supervisor with
/// Linux's capacity and atomic write size.
public final class PipeEnd extends OpenFileDescription {
    /// The default capacity of a pipe, and the size up to which a write is atomic (`pipe(7)`).
    private static final int CAPACITY = 65_536;

    private static final int ATOMIC = 4096;

    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private PipeEnd peer;
    private int buffered;
    private boolean isClosed;

    private PipeEnd(int flags, Runnable listener) {
        super(flags, listener);
    }

    /// The reading end and the writing end.
    public static List<PipeEnd> pipe(int flags, Runnable listener) {
        return join(
                new PipeEnd(flags | OpenFlags.READ_ONLY, listener),
                new PipeEnd(flags | OpenFlags.WRITE_ONLY, listener));
    }

    private static List<PipeEnd> join(PipeEnd one, PipeEnd other) {
        one.peer = other;
        other.peer = one;
        return List.of(one, other);
    }

    @Override
    public int ready() {
        int events = buffered > 0 ? IN : 0;
        if (isWritable() && (peer.isClosed || CAPACITY - peer.buffered >= ATOMIC)) {
            events |= OUT;
        }
        return events
                | (isReadable() && peer.isClosed ? HANGUP : 0)
                | (isWritable() && peer.isClosed ? ERROR : 0);
    }

    @Override
    public byte[] read(int limit) {
        ErrnoException.failIf(buffered == 0 && limit > 0 && !peer.isClosed, Errno.EAGAIN);
        var bytes = new byte[Math.min(limit, buffered)];
        for (int filled = 0; filled < bytes.length; ) {
            var first = received.getFirst();
            int count = Math.min(first.remaining(), bytes.length - filled);
            first.get(bytes, filled, count);
            filled += count;
            if (!first.hasRemaining()) {
                received.removeFirst();
            }
        }
        buffered -= bytes.length;
        peer.changed();
        return bytes;
    }

    @Override
    public int write(byte[] data) {
        ErrnoException.failIf(peer.isClosed, Errno.EPIPE);
        int wanted = data.length;
        int count = Math.min(wanted, CAPACITY - peer.buffered);
        ErrnoException.failIf(count < wanted && (count == 0 || wanted <= ATOMIC), Errno.EAGAIN);
        if (count > 0) {
            peer.received.add(ByteBuffer.wrap(data, 0, count));
            peer.buffered += count;
            peer.changed();
        }
        return count;
    }

    @Override
    public int available() {
        return buffered;
    }

    @Override
    protected FileType type() {
        return FileType.PIPE;
    }

    @Override
    protected void closed() {
        isClosed = true;
        changed();
        peer.changed();
    }
}
