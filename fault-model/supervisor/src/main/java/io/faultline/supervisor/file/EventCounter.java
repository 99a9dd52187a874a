package io.faultline.supervisor.file;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.ptrace.ErrnoException;

/// A simulated `eventfd(2)` for native guests: a 64-bit counter that is readable while non-zero. It
/// also serves as the expiration counter of a `timerfd`.
public class EventCounter extends OpenFileDescription {
    private final boolean isSemaphore;
    private long count;

    public EventCounter(long initial, boolean isSemaphore, int flags, Runnable listener) {
        super(flags | OpenFlags.READ_WRITE, listener);
        this.count = initial;
        this.isSemaphore = isSemaphore;
    }

    @Override
    public int ready() {
        return count == 0 ? OUT : IN | OUT;
    }

    @Override
    public byte[] read(int limit) {
        ErrnoException.failIf(limit < Long.BYTES, Errno.EINVAL);
        ErrnoException.failIf(count == 0, Errno.EAGAIN);
        long taken = isSemaphore ? 1 : count;
        count -= taken;
        return Abi.struct(Long.BYTES).putLong(taken).array();
    }

    @Override
    public int write(byte[] data) {
        ErrnoException.failIf(data.length < Long.BYTES, Errno.EINVAL);
        add(Abi.struct(data).getLong());
        return Long.BYTES;
    }

    public final void add(long events) {
        count += events;
        changed();
    }

    public final void reset() {
        count = 0;
    }
}
