package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.linux.abi.AddressFamily;
import io.faultline.linux.abi.SocketOption;

import java.util.EnumMap;
import java.util.Map;

/// The base class of a native guest's sockets. It holds the timeouts, and the integer options of
/// the sockets that the simulated network does not know.
public abstract sealed class GuestSocket extends OpenFileDescription
        permits InetSocket, UnixSocket, NetlinkSocket {
    /// `rmem_default` and `wmem_default`, which equal their maximums.
    static final int DEFAULT_BUFFER_SIZE = 212_992;

    private final Map<SocketOption, Integer> options = new EnumMap<>(SocketOption.class);
    private long readTimeoutNanos;
    private long writeTimeoutNanos;

    GuestSocket(int flags, Runnable listener) {
        super(flags | OpenFlags.O_RDWR, listener);
    }

    public abstract AddressFamily family();

    public abstract SocketType socketType();

    /// The whole length of the message that was read or peeked at last; 0 for a stream.
    public abstract int lastMessageLength();

    public boolean isListening() {
        return false;
    }

    /// Returns and clears the pending error; 0 for none.
    public int takeError() {
        return 0;
    }

    /// The bytes that it has written, and that the peer has not yet taken (`SIOCOUTQ`).
    public int outgoingBytes() {
        return 0;
    }

    /// The size of a buffer is half of what Linux reports, as the program has set it.
    public int option(SocketOption option) {
        boolean isBuffer = option == SocketOption.SO_SNDBUF || option == SocketOption.SO_RCVBUF;
        return isBuffer
                ? Math.min(
                        options.getOrDefault(option, DEFAULT_BUFFER_SIZE / 2), DEFAULT_BUFFER_SIZE)
                : options.getOrDefault(option, option.defaultValue());
    }

    public void setOption(SocketOption option, int value) {
        options.put(
                option,
                option.storedValue(value).orElseThrow(() -> new ErrnoException(Errno.EINVAL)));
    }

    /// How many nanoseconds a call may wait for [#POLLIN] or [#POLLOUT]; 0 for no limit.
    public final long timeoutNanos(int event) {
        return event == POLLIN ? readTimeoutNanos : writeTimeoutNanos;
    }

    public final void setTimeout(int event, long nanos) {
        if (event == POLLIN) {
            readTimeoutNanos = nanos;
        } else {
            writeTimeoutNanos = nanos;
        }
    }

    @Override
    protected final FileType type() {
        return FileType.SOCKET;
    }
}
