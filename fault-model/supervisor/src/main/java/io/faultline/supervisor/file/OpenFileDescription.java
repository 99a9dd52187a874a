package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.Invariants;
import io.faultline.linux.OpenFlags;
import io.faultline.linux.SocketCalls;
import io.faultline.supervisor.arch.Abi;

import java.util.function.LongSupplier;

/// The base class of everything that a native guest's file descriptor can refer to: a POSIX open
/// file description (`open(2)`), such as a file, pipe or socket. It is reference-counted, because
/// descriptors, blocked calls and mappings share it, and reports its readiness for `poll`.
public abstract class OpenFileDescription {
    /// The events of `poll(2)`.
    public static final int POLLIN = SocketCalls.POLLIN;

    public static final int POLLOUT = SocketCalls.POLLOUT;
    public static final int POLLERR = SocketCalls.POLLERR;
    public static final int POLLHUP = SocketCalls.POLLHUP;
    public static final int POLLRDHUP = SocketCalls.POLLRDHUP;

    /// `POLLRDNORM` and `POLLWRNORM`, which accompany [#POLLIN] and [#POLLOUT].
    private static final int POLLRDNORM = 0x40;

    private static final int POLLWRNORM = 0x100;

    private static final int OWNER_ONLY_MODE = 0x180;

    private final Runnable readinessListener;
    private int flags;
    private int referenceCount;
    private boolean isClosed;
    private long inode;

    /// The process or group of `F_SETOWN`.
    private int signalOwner;

    /// How often it has signalled new input, new room, and a change of state.
    private long inputEdgeCount;

    private long outputEdgeCount;
    private long stateEdgeCount;

    /// @param readinessListener notified whenever [#readyEvents] may have changed
    protected OpenFileDescription(int flags, Runnable readinessListener) {
        this.flags = flags & ~OpenFlags.O_CLOEXEC;
        this.readinessListener = readinessListener;
    }

    /// Creates a description that is always ready.
    protected OpenFileDescription(int flags) {
        this(flags, () -> {});
    }

    /// The events for which a call would not block.
    public int readyEvents() {
        return POLLIN | POLLOUT;
    }

    /// The ready events among those that `poll` or `epoll` wants. Errors and hang-ups are always
    /// wanted.
    public final int poll(int wanted) {
        int events = readyEvents();
        return (events
                        | (OpenFlags.has(events, POLLIN) ? POLLRDNORM : 0)
                        | (OpenFlags.has(events, POLLOUT) ? POLLWRNORM : 0))
                & (wanted | POLLERR | POLLHUP);
    }

    /// Whether `epoll` can watch it. Linux refuses files that are always ready.
    boolean isPollable() {
        return true;
    }

    /// Reads data, and leaves it for the next read.
    public byte[] peek(int limit) {
        throw new ErrnoException(Errno.EINVAL);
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
        return type().syntheticStat(OWNER_ONLY_MODE, inode());
    }

    /// Its inode number, unless it is a file, which has its own.
    public long inode() {
        return inode;
    }

    /// Gives it an inode number when it first gets a descriptor.
    void assignInode(LongSupplier numbers) {
        inode = inode == 0 ? numbers.getAsLong() : inode;
    }

    /// The target of its link in `/proc/PID/fd`.
    public String procLinkTarget() {
        return switch (type()) {
            case SOCKET -> "socket:[" + inode() + "]";
            case PIPE -> "pipe:[" + inode() + "]";
            case DEVICE, REGULAR, DIRECTORY, LINK -> "/dev/null";
            case ANONYMOUS -> "anon_inode:[" + inode() + "]";
        };
    }

    public final int signalOwner() {
        return signalOwner;
    }

    public final void setSignalOwner(int id) {
        signalOwner = id;
    }

    protected FileType type() {
        return FileType.ANONYMOUS;
    }

    /// The last descriptor has been closed.
    protected void onLastClose() {
        signalReadiness();
    }

    public final int flags() {
        return flags;
    }

    /// Sets the flags that `fcntl` can change.
    public final void setFlags(int wanted) {
        int changeable =
                OpenFlags.O_NONBLOCK | OpenFlags.O_APPEND | OpenFlags.O_ASYNC | Abi.O_DIRECT;
        flags = flags & ~changeable | wanted & changeable;
    }

    public final boolean isBlocking() {
        return !OpenFlags.has(flags, OpenFlags.O_NONBLOCK);
    }

    public final boolean isWritable() {
        return (flags & OpenFlags.O_ACCMODE) != OpenFlags.O_RDONLY;
    }

    public final boolean isReadable() {
        return (flags & OpenFlags.O_ACCMODE) != OpenFlags.O_WRONLY
                && !OpenFlags.has(flags, OpenFlags.O_PATH);
    }

    /// Signals a change of state, which is an edge for every event.
    public final void signalReadiness() {
        stateEdgeCount++;
        readinessListener.run();
    }

    /// Signals new input or new room, as Linux wakes only the waiters for that event.
    ///
    /// @param events [#POLLIN], [#POLLOUT], both or none
    public final void signalReadiness(int events) {
        inputEdgeCount += OpenFlags.has(events, POLLIN) ? 1 : 0;
        outputEdgeCount += OpenFlags.has(events, POLLOUT) ? 1 : 0;
        readinessListener.run();
    }

    /// Counts the signals for some events, for edge-triggered `epoll`.
    long edgeCount(int wanted) {
        return stateEdgeCount
                + (OpenFlags.has(wanted, POLLIN | POLLRDNORM) ? inputEdgeCount : 0)
                + (OpenFlags.has(wanted, POLLOUT | POLLWRNORM) ? outputEdgeCount : 0);
    }

    public final boolean isOpen() {
        return referenceCount > 0;
    }

    public final void retain() {
        Invariants.check(!isClosed, "a closed file description is never used again");
        referenceCount++;
    }

    public final void release() {
        Invariants.check(
                referenceCount > 0, "a file description is released once for each reference");
        referenceCount--;
        if (referenceCount == 0) {
            isClosed = true;
            onLastClose();
        }
    }
}
