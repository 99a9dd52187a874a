package io.faultline.supervisor.file;

import io.faultline.jdk.Errno;
import io.faultline.jdk.SocketCalls;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.ptrace.ErrnoException;

/// The base class of everything that a native guest's file descriptor can refer to: a POSIX open
/// file description (`open(2)`), such as a file, pipe or socket. It is reference-counted, because
/// several descriptors can share it, and reports its readiness for `poll`.
public abstract class OpenFileDescription {
    /// The events of `poll(2)`.
    public static final int IN = SocketCalls.IN;

    public static final int OUT = SocketCalls.OUT;
    public static final int ERROR = SocketCalls.ERROR;
    public static final int HANGUP = SocketCalls.HANGUP;
    public static final int PEER_CLOSED = 0x2000;

    private static final int OWNER_ONLY = 0x180;

    private final Runnable listener;
    private int flags;
    private int references;
    private long changes;

    /// @param listener notified whenever [#ready] may have changed
    protected OpenFileDescription(int flags, Runnable listener) {
        this.flags = flags & ~OpenFlags.CLOSE_ON_EXEC;
        this.listener = listener;
    }

    /// Creates a description that is always ready.
    protected OpenFileDescription(int flags) {
        this(flags, () -> {});
    }

    /// The events for which a call would not block.
    public int ready() {
        return IN | OUT;
    }

    /// @return no bytes at the end of the file
    public byte[] read(int limit) {
        throw new ErrnoException(Errno.EINVAL);
    }

    /// Writes as much as possible of the data, and returns how much that is. It may keep the array.
    public int write(byte[] data) {
        throw new ErrnoException(Errno.EINVAL);
    }

    /// How many bytes can be read without blocking.
    public int available() {
        throw new ErrnoException(Errno.ENOTTY);
    }

    /// As `lseek(2)`.
    public long seek(long offset, int whence) {
        throw new ErrnoException(Errno.ESPIPE);
    }

    public Abi.Stat stat() {
        return type().stat(OWNER_ONLY);
    }

    public final boolean isSocket() {
        return type() == FileType.SOCKET;
    }

    protected FileType type() {
        return FileType.ANONYMOUS;
    }

    /// The last descriptor has been closed.
    protected void closed() {
        changed();
    }

    public final int flags() {
        return flags;
    }

    /// Sets the flags that `fcntl` can change.
    public final void setFlags(int wanted) {
        int changeable = OpenFlags.NON_BLOCKING | OpenFlags.APPEND;
        flags = flags & ~changeable | wanted & changeable;
    }

    public final boolean isBlocking() {
        return !OpenFlags.has(flags, OpenFlags.NON_BLOCKING);
    }

    public final boolean isWritable() {
        return (flags & OpenFlags.ACCESS_MODE) != OpenFlags.READ_ONLY;
    }

    public final boolean isReadable() {
        return (flags & OpenFlags.ACCESS_MODE) != OpenFlags.WRITE_ONLY;
    }

    public final void changed() {
        changes++;
        listener.run();
    }

    /// Counts the changes, for edge-triggered `epoll`.
    final long changes() {
        return changes;
    }

    final boolean isOpen() {
        return references > 0;
    }

    public final void retain() {
        references++;
    }

    public final void release() {
        references--;
        if (references == 0) {
            closed();
        }
    }
}
