package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.supervisor.ptrace.GuestMemory;

/// The buffers in a native guest's memory that a read or write system call uses, with scatter and
/// gather operations over them.
///
/// @param addressLengthPairs pairs of an address and a length, as in `struct iovec`
record GuestBuffers(GuestMemory memory, long... addressLengthPairs) {
    /// `MAX_RW_COUNT`, beyond which Linux makes a transfer short.
    private static final int MAX_RW_COUNT = 0x7FFF_F000;

    private static final int IOV_MAX = 1024;

    /// The buffer in the second and third argument.
    static GuestBuffers fromBufferArguments(InterceptedCall call) {
        ErrnoException.failIf(call.arg(2) < 0, Errno.EINVAL);
        return new GuestBuffers(call.memory, call.arg(1), call.arg(2));
    }

    /// The vector in the second and third argument.
    static GuestBuffers fromIovecs(InterceptedCall call) {
        return fromIovecs(call.memory, call.arg(1), call.intArg(2));
    }

    static GuestBuffers fromIovecs(GuestMemory memory, long address, long count) {
        ErrnoException.failIf(count < 0 || count > IOV_MAX, Errno.EINVAL);
        var ranges = new long[2 * (int) count];
        memory.readStruct(address, Long.BYTES * ranges.length).asLongBuffer().get(ranges);
        return new GuestBuffers(memory, ranges);
    }

    int length() {
        long total = 0;
        for (int i = 1; i < addressLengthPairs.length; i += 2) {
            total += Math.clamp(addressLengthPairs[i], 0, MAX_RW_COUNT);
        }
        return (int) Math.min(total, MAX_RW_COUNT);
    }

    /// Up to `limit` bytes of their content, from an offset on.
    byte[] gather(int offset, int limit) {
        var bytes = new byte[Math.min(limit, length() - offset)];
        forEachRange(
                offset,
                bytes.length,
                (address, at, count) -> memory.read(address, bytes, at, count));
        return bytes;
    }

    void scatter(int offset, byte[] bytes) {
        forEachRange(
                offset,
                bytes.length,
                (address, at, count) -> memory.write(address, bytes, at, count));
    }

    @FunctionalInterface
    private interface Copy {
        void copy(long address, int at, int count);
    }

    private void forEachRange(int offset, int length, Copy copy) {
        long skipped = offset;
        int done = 0;
        for (int i = 0; i < addressLengthPairs.length && done < length; i += 2) {
            int count = Math.clamp(addressLengthPairs[i + 1] - skipped, 0, length - done);
            copy.copy(addressLengthPairs[i] + skipped, done, count);
            done += count;
            skipped = Math.max(0, skipped - addressLengthPairs[i + 1]);
        }
    }
}
