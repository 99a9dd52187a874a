package io.faultline.supervisor.file;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// One end of a pipe or of a pair of Unix stream sockets.
public final class PipeEnd extends Description {
    /// The default capacity of a pipe, and the size up to which a write is atomic (`pipe(7)`).
    private static final int CAPACITY = 65_536;

    private static final int ATOMIC = 4096;

    private final boolean isSocket;
    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private PipeEnd peer;
    private int buffered;
    private boolean readsNoMore;
    private boolean writesNoMore;

    private PipeEnd(int flags, boolean isSocket, Runnable listener) {
        super(flags, listener);
        this.isSocket = isSocket;
    }

    /// The reading end and the writing end.
    public static List<PipeEnd> pipe(int flags, Runnable listener) {
        return join(
                new PipeEnd(flags | OpenFlags.READ_ONLY, false, listener),
                new PipeEnd(flags | OpenFlags.WRITE_ONLY, false, listener));
    }

    public static List<PipeEnd> socketPair(int flags, Runnable listener) {
        int both = flags | OpenFlags.READ_WRITE;
        return join(new PipeEnd(both, true, listener), new PipeEnd(both, true, listener));
    }

    private static List<PipeEnd> join(PipeEnd one, PipeEnd other) {
        one.peer = other;
        other.peer = one;
        return List.of(one, other);
    }

    @Override
    public int ready() {
        int events = buffered > 0 ? IN : 0;
        if (isWritable() && (isBroken() || CAPACITY - peer.buffered >= ATOMIC)) {
            events |= OUT;
        }
        if (isSocket) {
            return events
                    | (hasEnded() ? IN | PEER_CLOSED : 0)
                    | (hasEnded() && isBroken() ? HANGUP : 0);
        }
        return events
                | (isReadable() && hasEnded() ? HANGUP : 0)
                | (isWritable() && isBroken() ? ERROR : 0);
    }

    private boolean hasEnded() {
        return readsNoMore || peer.writesNoMore;
    }

    private boolean isBroken() {
        return writesNoMore || peer.readsNoMore;
    }

    @Override
    public byte[] read(int limit) {
        ErrnoException.failIf(buffered == 0 && limit > 0 && !hasEnded(), Errno.EAGAIN);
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
        ErrnoException.failIf(isBroken(), Errno.EPIPE);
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

    public void shutdown(boolean reading, boolean writing) {
        readsNoMore |= reading;
        writesNoMore |= writing;
        changed();
        peer.changed();
    }

    @Override
    protected FileType type() {
        return isSocket ? FileType.SOCKET : FileType.PIPE;
    }

    @Override
    protected void closed() {
        shutdown(true, true);
    }
}
