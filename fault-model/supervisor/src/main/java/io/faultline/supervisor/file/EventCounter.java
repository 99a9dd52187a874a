package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.arch.Abi;

/// A simulated `eventfd(2)` for native guests: a 64-bit counter that is readable while non-zero. It
/// also serves as the expiration counter of a `timerfd`.
public class EventCounter extends OpenFileDescription {
    /// The largest unsigned value that it holds.
    private static final long MAX_COUNT = -2;

    private final boolean isSemaphore;
    private long count;

    public EventCounter(long initial, boolean isSemaphore, int flags, Runnable listener) {
        super(flags | OpenFlags.O_RDWR, listener);
        this.count = initial;
        this.isSemaphore = isSemaphore;
    }

    @Override
    public int readyEvents() {
        return (count == 0 ? 0 : POLLIN) | (count == MAX_COUNT ? 0 : POLLOUT);
    }

    @Override
    public byte[] read(int limit) {
        ErrnoException.failIf(limit < Long.BYTES, Errno.EINVAL);
        ErrnoException.failIf(count == 0, Errno.EAGAIN);
        long taken = isSemaphore ? 1 : count;
        count -= taken;
        signalReadiness(POLLOUT);
        return Abi.structBuffer(Long.BYTES).putLong(taken).array();
    }

    @Override
    public int write(byte[] data) {
        ErrnoException.failIf(data.length < Long.BYTES, Errno.EINVAL);
        long events = Abi.structBuffer(data).getLong();
        ErrnoException.failIf(events == -1, Errno.EINVAL);
        ErrnoException.failIf(Long.compareUnsigned(events, MAX_COUNT - count) > 0, Errno.EAGAIN);
        add(events);
        return Long.BYTES;
    }

    public final void add(long events) {
        count += events;
        signalReadiness(POLLIN);
    }

    public final void reset() {
        count = 0;
    }
}
