package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.abi.AddressFamily;
import io.faultline.linux.abi.SocketOption;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// A simulated Unix domain socket (`unix(7)`) for native guests: stream, datagram or sequenced
/// packet, with descriptor passing. Data is buffered in the supervisor.
public final class UnixSocket extends GuestSocket {

    /// `somaxconn`.
    private static final int MAX_BACKLOG = 4096;

    private final SocketType type;
    private final Host host;
    private final Deque<Message> receiveQueue = new ArrayDeque<>();

    /// The connections that wait for `accept`; null unless it listens.
    private Deque<UnixSocket> backlog;

    private int backlogLimit;

    /// The process that has connected it, or made it listen (`SO_PEERCRED`).
    private Owner owner;

    private int pendingError;
    private int lastMessageLength;
    private UnixSocket peer;
    private String name = "";
    private Runnable unbindCallback = () -> {};
    private int bufferedBytes;
    private boolean isReadShutDown;
    private boolean isWriteShutDown;

    /// The descriptions that the last read has received, and that the next write will send.
    private List<OpenFileDescription> incomingRights = List.of();

    private List<OpenFileDescription> outgoingRights = List.of();
    private String lastSenderName = "";

    /// @param passedDescriptions the descriptions that travel with its first byte
    private record Message(
            ByteBuffer data, List<OpenFileDescription> passedDescriptions, String senderName) {}

    /// The host of a socket. Through a shared volume, its peer can be on another one.
    public interface Host {
        /// A blocked call on the socket or its peer may be able to continue.
        void onReadinessChanged();

        /// @return the exception to throw
        ErrnoException refuseForeignDescriptors();
    }

    /// A process with the credentials that it had at `connect`, `listen` or `socketpair`.
    public record Owner(int processId, Credentials credentials) {}

    public UnixSocket(SocketType type, int flags, Host host) {
        super(flags, host::onReadinessChanged);
        this.type = type == SocketType.RAW ? SocketType.DATAGRAM : type;
        this.host = host;
    }

    public static List<UnixSocket> connectedPair(
            SocketType type, int flags, Owner process, Host host) {
        var one = new UnixSocket(type, flags, host);
        var other = new UnixSocket(type, flags, host);
        one.peer = other;
        other.peer = one;
        one.owner = process;
        other.owner = process;
        return List.of(one, other);
    }

    @Override
    public AddressFamily family() {
        return AddressFamily.AF_UNIX;
    }

    @Override
    public int lastMessageLength() {
        return lastMessageLength;
    }

    /// As `SO_PEERCRED`. A process of another container has the ID 0.
    public Optional<Owner> peerOwner() {
        return Optional.ofNullable(peer == null ? owner : peer.owner)
                .map(it -> peer == null || peer.host == host ? it : new Owner(0, it.credentials));
    }

    @Override
    public int takeError() {
        int taken = pendingError;
        pendingError = 0;
        return taken;
    }

    @Override
    public int outgoingBytes() {
        return peer == null ? 0 : peer.bufferedBytes;
    }

    private int capacity() {
        return 2 * option(SocketOption.SO_SNDBUF);
    }

    @Override
    public SocketType socketType() {
        return type;
    }

    /// A path, or an abstract name after a zero byte; empty if it is not bound.
    public String name() {
        return name;
    }

    public String peerName() {
        ErrnoException.failIf(peer == null, Errno.ENOTCONN);
        return peer.name;
    }

    /// The name of the socket whose message was read last.
    public String lastSenderName() {
        return lastSenderName;
    }

    /// @param release frees the name when the socket is closed
    public void bind(String wanted, Runnable release) {
        name = wanted;
        unbindCallback = release;
    }

    @Override
    public boolean isListening() {
        return backlog != null;
    }

    public void listen(int limit, Owner listeningProcess) {
        ErrnoException.failIf(type == SocketType.DATAGRAM, Errno.EOPNOTSUPP);
        ErrnoException.failIf(peer != null || name.isEmpty(), Errno.EINVAL);
        backlog = backlog == null ? new ArrayDeque<>() : backlog;
        backlogLimit = limit < 0 ? MAX_BACKLOG : Math.min(limit, MAX_BACKLOG);
        owner = listeningProcess;
        signalReadiness(0);
    }

    /// Whether a connection to this socket must wait for `accept`.
    public boolean isBacklogFull() {
        return isListening() && !isReadShutDown && backlog.size() > backlogLimit;
    }

    public void connect(UnixSocket server, Owner connectingProcess) {
        ErrnoException.failIf(server.type != type, Errno.EPROTOTYPE);
        if (type == SocketType.DATAGRAM) {
            peer = server;
            return;
        }
        ErrnoException.failIf(peer != null, Errno.EISCONN);
        ErrnoException.failIf(!server.isListening() || server.isReadShutDown, Errno.ECONNREFUSED);
        ErrnoException.failIf(server.isBacklogFull(), Errno.EAGAIN);
        owner = connectingProcess;
        peer = new UnixSocket(type, 0, server.host);
        peer.peer = this;
        peer.name = server.name;
        peer.owner = server.owner;
        server.backlog.add(peer);
        server.signalReadiness();
        signalReadiness();
    }

    public UnixSocket accept(int flags) {
        ErrnoException.failIf(!isListening(), Errno.EINVAL);
        ErrnoException.failIf(
                backlog.isEmpty(), isReadShutDown && isBlocking() ? Errno.EINVAL : Errno.EAGAIN);
        var accepted = backlog.remove();
        accepted.setFlags(flags);
        signalReadiness(0);
        return accepted;
    }

    @Override
    public int readyEvents() {
        if (isListening()) {
            return (backlog.isEmpty() ? 0 : POLLIN)
                    | (isReadShutDown ? POLLIN | POLLRDHUP : 0)
                    | (isReadShutDown && isWriteShutDown ? POLLHUP : 0);
        }
        boolean hasRoom = peer == null || isOutputClosed() || peer.bufferedBytes <= capacity() / 4;
        return (receiveQueue.isEmpty() ? 0 : POLLIN)
                | (hasRoom ? POLLOUT : 0)
                | (pendingError == 0 ? 0 : POLLERR)
                | (isInputClosed() ? POLLIN | POLLRDHUP : 0)
                | (isInputClosed() && isOutputClosed()
                                || peer == null && type != SocketType.DATAGRAM
                        ? POLLHUP
                        : 0);
    }

    private boolean isInputClosed() {
        return isReadShutDown
                || type != SocketType.DATAGRAM && peer != null && peer.isWriteShutDown;
    }

    private boolean isOutputClosed() {
        return isWriteShutDown || peer != null && peer.isReadShutDown;
    }

    /// A read of a stream ends with a message that carries descriptions.
    @Override
    public byte[] read(int limit) {
        var bytes = peek(limit);
        if (receiveQueue.isEmpty() || limit == 0 && type == SocketType.STREAM) {
            return bytes;
        }
        int left = bytes.length;
        Message first;
        do {
            first = receiveQueue.remove();
            int count =
                    type == SocketType.STREAM
                            ? Math.min(left, first.data.remaining())
                            : first.data.remaining();
            first.data.position(first.data.position() + count);
            if (first.data.hasRemaining()) {
                receiveQueue.addFirst(new Message(first.data, List.of(), first.senderName));
            }
            bufferedBytes -= count;
            left -= count;
        } while (left > 0);
        incomingRights = first.passedDescriptions;
        (peer == null ? this : peer).signalReadiness(POLLOUT);
        return bytes;
    }

    @Override
    public byte[] peek(int limit) {
        ErrnoException.failIf(
                peer == null && type != SocketType.DATAGRAM,
                type == SocketType.STREAM ? Errno.EINVAL : Errno.ENOTCONN);
        ErrnoException.failIf(
                receiveQueue.isEmpty() && limit > 0 && !isInputClosed(), Errno.EAGAIN);
        if (receiveQueue.isEmpty() && pendingError != 0) {
            throw new ErrnoException(takeError());
        }
        lastSenderName = receiveQueue.isEmpty() ? "" : receiveQueue.getFirst().senderName;
        lastMessageLength = type == SocketType.STREAM ? 0 : available();
        var bytes = new ByteArrayOutputStream();
        for (var message : receiveQueue) {
            bytes.write(
                    message.data.array(),
                    message.data.position(),
                    Math.min(message.data.remaining(), limit - bytes.size()));
            if (type != SocketType.STREAM
                    || !message.passedDescriptions.isEmpty()
                    || bytes.size() == limit) {
                break;
            }
        }
        return bytes.toByteArray();
    }

    /// The descriptions that came with the last read. The caller must release each.
    public List<OpenFileDescription> takePassedDescriptions() {
        var rights = incomingRights;
        incomingRights = List.of();
        return rights;
    }

    /// Attaches descriptions to the next write (`SCM_RIGHTS`).
    public void attachRights(List<OpenFileDescription> rights) {
        outgoingRights = rights;
    }

    @Override
    public int write(byte[] data) {
        ErrnoException.failIf(peer == null, Errno.ENOTCONN);
        ErrnoException.failIf(
                isOutputClosed(), type == SocketType.DATAGRAM ? Errno.ECONNREFUSED : Errno.EPIPE);
        return send(data, peer);
    }

    /// Whether a datagram for a socket need not wait.
    public boolean hasRoomForDatagram(int length, UnixSocket to) {
        return to.isReadShutDown || to.bufferedBytes + length <= capacity();
    }

    /// Sends as much as fits. Only a stream splits the data.
    public int send(byte[] data, UnixSocket to) {
        if (!outgoingRights.isEmpty() && to.host != host) {
            throw host.refuseForeignDescriptors();
        }
        ErrnoException.failIf(
                type != SocketType.STREAM && data.length > capacity(), Errno.EMSGSIZE);
        int count = Math.clamp(capacity() - to.bufferedBytes, 0, data.length);
        ErrnoException.failIf(
                count < data.length && (count == 0 || type != SocketType.STREAM), Errno.EAGAIN);
        if (count > 0 || type != SocketType.STREAM) {
            outgoingRights.forEach(OpenFileDescription::retain);
            to.receiveQueue.add(new Message(ByteBuffer.wrap(data, 0, count), outgoingRights, name));
            outgoingRights = List.of();
            to.bufferedBytes += count;
            to.signalReadiness(POLLIN);
        }
        return count;
    }

    @Override
    public int available() {
        return type == SocketType.STREAM || receiveQueue.isEmpty()
                ? bufferedBytes
                : receiveQueue.getFirst().data.remaining();
    }

    public void shutdown(boolean reading, boolean writing) {
        isReadShutDown |= reading;
        isWriteShutDown |= writing;
        signalReadiness();
        if (peer != null) {
            peer.signalReadiness();
        }
    }

    @Override
    protected void onLastClose() {
        unbindCallback.run();
        if (type != SocketType.DATAGRAM && peer != null && !receiveQueue.isEmpty()) {
            peer.pendingError = Errno.ECONNRESET;
        }
        shutdown(true, true);
        while (!receiveQueue.isEmpty()) {
            receiveQueue.remove().passedDescriptions.forEach(OpenFileDescription::release);
        }
        while (isListening() && !backlog.isEmpty()) {
            backlog.remove().onLastClose();
        }
    }
}
