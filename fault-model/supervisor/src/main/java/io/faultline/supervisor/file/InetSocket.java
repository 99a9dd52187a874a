package io.faultline.supervisor.file;

import io.faultline.linux.Address;
import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.linux.SocketCalls;
import io.faultline.linux.TcpCalls;
import io.faultline.linux.abi.AddressFamily;
import io.faultline.linux.abi.SocketOption;

import java.util.Arrays;
import java.util.Optional;

/// A native guest's TCP or UDP socket: adapts a socket of the simulated network to the file
/// descriptor interface, and adds `MSG_PEEK` and the edges of `epoll`.
public final class InetSocket extends GuestSocket {
    private static final int MAX_DATAGRAM_BYTES = 65_535;
    private static final int STATE_EVENTS = POLLERR | POLLHUP | POLLRDHUP;

    private final SocketCalls socket;
    private final Runnable readinessListener;
    private final boolean isIpv6;

    /// The address that it believes to have, if it is bound for IPv6 only; else null. Nothing can
    /// reach such a socket, so it takes no port from the network.
    private Address ipv6OnlyAddress;

    /// What was read with `MSG_PEEK`.
    private byte[] peekedBytes = {};

    private int lastMessageLength;
    private boolean isListening;

    /// The bytes that it has taken from the network, and those that had arrived at the last change.
    private long bytesTaken;

    private long bytesArrived;
    private int lastStateEvents = POLLHUP;

    /// `SOCK_NOSPACE`: the program has found no room, so that new room is an edge.
    private boolean awaitsSendSpace = true;

    public InetSocket(SocketCalls socket, boolean isIpv6, int flags, Runnable readinessListener) {
        super(flags, readinessListener);
        this.isIpv6 = isIpv6;
        this.socket = socket;
        this.readinessListener = readinessListener;
        socket.addReadinessListener(this::signalEpollEdges);
    }

    private void signalEpollEdges() {
        int events = socket.readyEvents();
        long before = bytesArrived;
        bytesArrived = bytesTaken + socket.available();
        boolean hasInput =
                bytesArrived != before
                        || isListening
                        || !isStream()
                        || OpenFlags.has(events, POLLIN) && socket.available() == 0;
        boolean hasRoom = awaitsSendSpace && OpenFlags.has(events, POLLOUT);
        awaitsSendSpace &= !hasRoom;
        if (lastStateEvents == (events & STATE_EVENTS)) {
            signalReadiness((hasInput ? POLLIN : 0) | (hasRoom ? POLLOUT : 0));
        } else {
            lastStateEvents = events & STATE_EVENTS;
            signalReadiness();
        }
    }

    public SocketCalls simulatedSocket() {
        return socket;
    }

    public boolean isIpv6() {
        return isIpv6;
    }

    @Override
    public AddressFamily family() {
        return isIpv6 ? AddressFamily.AF_INET6 : AddressFamily.AF_INET;
    }

    @Override
    public SocketType socketType() {
        return isStream() ? SocketType.STREAM : SocketType.DATAGRAM;
    }

    @Override
    public int option(SocketOption option) {
        boolean isBuffer = option == SocketOption.SO_SNDBUF || option == SocketOption.SO_RCVBUF;
        return isBuffer && !isStream()
                ? super.option(option)
                : socket.option(option.level.number, option.numberInLevel);
    }

    @Override
    public void setOption(SocketOption option, int value) {
        super.setOption(option, value);
        ErrnoException.throwIfErrno(
                socket.setOption(option.level.number, option.numberInLevel, value));
    }

    public int bind(Address address) {
        if (isIpv6 && option(SocketOption.IPV6_V6ONLY) != 0) {
            ipv6OnlyAddress = address;
            return 0;
        }
        return socket.bind(address.host(), address.port());
    }

    public int connect(Address address) {
        awaitsSendSpace = true;
        return socket.connect(address.host(), address.port());
    }

    public Address localAddress() {
        return ipv6OnlyAddress == null ? socket.localAddress() : ipv6OnlyAddress;
    }

    /// Empty during a handshake, and once the connection has ended.
    public Optional<Address> peerAddress() {
        return Optional.ofNullable(socket.remoteAddress())
                .filter(_ -> !isStream() || asTcp().info().hasPeer());
    }

    public TcpCalls asTcp() {
        ErrnoException.failIf(!isStream(), Errno.EOPNOTSUPP);
        return (TcpCalls) socket;
    }

    public boolean isStream() {
        return socket instanceof TcpCalls;
    }

    @Override
    public boolean isListening() {
        return isListening;
    }

    public void listen(int backlog) {
        ErrnoException.throwIfErrno(
                ipv6OnlyAddress == null
                        ? asTcp().listen(backlog < 0 ? Integer.MAX_VALUE : backlog)
                        : 0);
        isListening = true;
    }

    public InetSocket accept(int flags) {
        ErrnoException.failIf(!isListening, isStream() ? Errno.EINVAL : Errno.EOPNOTSUPP);
        var connection = ipv6OnlyAddress == null ? asTcp().accept() : null;
        ErrnoException.failIf(connection == null, Errno.EAGAIN);
        var accepted = new InetSocket(connection, isIpv6, flags, readinessListener);
        accepted.setTimeout(POLLIN, timeoutNanos(POLLIN));
        accepted.setTimeout(POLLOUT, timeoutNanos(POLLOUT));
        accepted.lastStateEvents = connection.readyEvents() & STATE_EVENTS;
        accepted.awaitsSendSpace = false;
        return accepted;
    }

    public int shutdown(boolean reading, boolean writing) {
        if (isListening) {
            isListening = !reading;
            signalReadiness();
            return ipv6OnlyAddress == null ? asTcp().shutdown(reading, writing) : 0;
        }
        if (peerAddress().isEmpty()) {
            return -Errno.ENOTCONN;
        }
        return isStream() ? asTcp().shutdown(reading, writing) : 0;
    }

    @Override
    public int readyEvents() {
        int events = ipv6OnlyAddress == null ? socket.readyEvents() : 0;
        awaitsSendSpace |= !OpenFlags.has(events, POLLOUT);
        return events | (peekedBytes.length > 0 ? POLLIN : 0);
    }

    /// Whether it is connected, and a read would fail with `EAGAIN`.
    public boolean isDrained() {
        return socket.remoteAddress() != null && (readyEvents() & ~POLLOUT) == 0;
    }

    @Override
    public byte[] read(int limit) {
        var bytes = peek(limit);
        peekedBytes =
                isStream()
                        ? Arrays.copyOfRange(peekedBytes, bytes.length, peekedBytes.length)
                        : new byte[0];
        return bytes;
    }

    @Override
    public byte[] peek(int limit) {
        int waiting = socket.available();
        if (peekedBytes.length == 0 || isStream() && peekedBytes.length < limit && waiting > 0) {
            int room =
                    isStream()
                            ? Math.min(limit - peekedBytes.length, Math.max(1, waiting))
                            : MAX_DATAGRAM_BYTES;
            var more = Arrays.copyOf(peekedBytes, peekedBytes.length + room);
            int count =
                    (int) ErrnoException.throwIfErrno(socket.read(more, peekedBytes.length, room));
            peekedBytes = Arrays.copyOf(more, peekedBytes.length + count);
            bytesTaken += count;
        }
        lastMessageLength = isStream() ? 0 : peekedBytes.length;
        return Arrays.copyOf(peekedBytes, Math.min(limit, peekedBytes.length));
    }

    @Override
    public int lastMessageLength() {
        return lastMessageLength;
    }

    @Override
    public int write(byte[] data) {
        int written = socket.write(data, 0, data.length);
        awaitsSendSpace |= written < data.length;
        return (int) ErrnoException.throwIfErrno(written);
    }

    @Override
    public int available() {
        return isStream() || peekedBytes.length == 0
                ? peekedBytes.length + socket.available()
                : peekedBytes.length;
    }

    @Override
    public int outgoingBytes() {
        return isStream() ? (int) asTcp().info().unacknowledgedBytes() : 0;
    }

    @Override
    public int takeError() {
        return socket.takeError();
    }

    /// Data that was only peeked at is unread, so the connection is reset.
    @Override
    protected void onLastClose() {
        if (peekedBytes.length > 0) {
            setOption(SocketOption.SO_LINGER, 0);
        }
        socket.close();
    }
}
