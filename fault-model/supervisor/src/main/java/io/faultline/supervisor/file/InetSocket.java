package io.faultline.supervisor.file;

import io.faultline.jdk.Address;
import io.faultline.jdk.Errno;
import io.faultline.jdk.SocketCalls;
import io.faultline.jdk.TcpCalls;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.util.Arrays;

/// A native guest's TCP or UDP socket: adapts a socket of the simulated network to the file
/// descriptor interface, and adds `MSG_PEEK` and socket timeouts.
public final class InetSocket extends OpenFileDescription {
    private static final int LONGEST_DATAGRAM = 65_535;

    private final SocketCalls socket;
    private final Runnable listener;
    private final boolean isIpv6;

    /// `IPV6_V6ONLY`. Nothing can reach such a socket, so it takes no port from the network.
    private boolean isIpv6Only;

    /// The address that it believes to have, if it is bound for IPv6 only; else null.
    private Address unreachable;

    /// What was read with `MSG_PEEK`.
    private byte[] peeked = {};

    private boolean isListening;
    private long readTimeout;
    private long writeTimeout;

    public InetSocket(SocketCalls socket, boolean isIpv6, int flags, Runnable listener) {
        super(flags | OpenFlags.READ_WRITE, listener);
        this.isIpv6 = isIpv6;
        this.socket = socket;
        this.listener = listener;
        socket.watch(this::changed);
    }

    public SocketCalls calls() {
        return socket;
    }

    public boolean isIpv6() {
        return isIpv6;
    }

    public boolean isIpv6Only() {
        return isIpv6Only;
    }

    public void setIpv6Only(boolean only) {
        isIpv6Only = only;
    }

    public int bind(Address address) {
        if (isIpv6Only) {
            unreachable = address;
            return 0;
        }
        return socket.bind(address.host(), address.port());
    }

    public Address local() {
        return unreachable == null ? socket.local() : unreachable;
    }

    public TcpCalls tcp() {
        ErrnoException.failIf(!isStream(), Errno.EOPNOTSUPP);
        return (TcpCalls) socket;
    }

    public boolean isStream() {
        return socket instanceof TcpCalls;
    }

    public boolean isListening() {
        return isListening;
    }

    /// How many nanoseconds a call may wait for [#IN] or [#OUT]; 0 for no limit.
    public long timeout(int event) {
        return event == IN ? readTimeout : writeTimeout;
    }

    public void setTimeout(int event, long nanos) {
        if (event == IN) {
            readTimeout = nanos;
        } else {
            writeTimeout = nanos;
        }
    }

    public void listen(int backlog) {
        ErrnoException.check(unreachable == null ? tcp().listen(backlog) : 0);
        isListening = true;
    }

    public InetSocket accept(int flags) {
        ErrnoException.failIf(!isListening, Errno.EINVAL);
        var accepted = unreachable == null ? tcp().accept() : null;
        ErrnoException.failIf(accepted == null, Errno.EAGAIN);
        return new InetSocket(accepted, isIpv6, flags, listener);
    }

    @Override
    public int ready() {
        int events = unreachable == null ? socket.ready() : 0;
        boolean hasEnded =
                isStream() && !isListening && OpenFlags.has(events, IN) && socket.available() == 0;
        return events | (hasEnded ? PEER_CLOSED : 0) | (peeked.length > 0 ? IN : 0);
    }

    /// Whether it is connected, and a read would fail with `EAGAIN`.
    public boolean isDrained() {
        return socket.remote() != null && (ready() & ~OUT) == 0;
    }

    @Override
    public byte[] read(int limit) {
        var bytes = peek(limit);
        peeked = isStream() ? Arrays.copyOfRange(peeked, bytes.length, peeked.length) : new byte[0];
        return bytes;
    }

    /// Reads data, and leaves it for the next read.
    public byte[] peek(int limit) {
        int waiting = socket.available();
        if (peeked.length == 0 || isStream() && peeked.length < limit && waiting > 0) {
            int room =
                    isStream()
                            ? Math.min(limit - peeked.length, Math.max(1, waiting))
                            : LONGEST_DATAGRAM;
            var more = Arrays.copyOf(peeked, peeked.length + room);
            int count = (int) ErrnoException.check(socket.read(more, peeked.length, room));
            peeked = Arrays.copyOf(more, peeked.length + count);
        }
        return Arrays.copyOf(peeked, Math.min(limit, peeked.length));
    }

    @Override
    public int write(byte[] data) {
        return (int) ErrnoException.check(socket.write(data, 0, data.length));
    }

    @Override
    public int available() {
        return peeked.length + socket.available();
    }

    @Override
    protected FileType type() {
        return FileType.SOCKET;
    }

    @Override
    protected void closed() {
        socket.close();
    }
}
