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

/// A simulated Unix domain socket (`unix(7)`) for native guests: stream, datagram or sequenced
/// packet, with descriptor passing. Data is buffered in the supervisor.
public final class UnixSocket extends GuestSocket {

    /// `somaxconn`.
    private static final int LONGEST_BACKLOG = 4096;

    private final SocketType type;
    private final Runnable listener;
    private final Deque<Message> received = new ArrayDeque<>();

    /// The connections that wait for `accept`; null unless it listens.
    private Deque<UnixSocket> backlog;

    private int backlogLimit;

    /// The process that has connected it, or made it listen (`SO_PEERCRED`).
    private int process;

    private int error;
    private int messageLength;
    private UnixSocket peer;
    private String name = "";
    private Runnable unbind = () -> {};
    private int buffered;
    private boolean readsNoMore;
    private boolean writesNoMore;

    /// The descriptions that the last read has received, and that the next write will send.
    private List<OpenFileDescription> arrived = List.of();

    private List<OpenFileDescription> departing = List.of();
    private String sender = "";

    /// @param rights the descriptions that travel with its first byte
    private record Message(ByteBuffer data, List<OpenFileDescription> rights, String sender) {}

    public UnixSocket(SocketType type, int flags, Runnable listener) {
        super(flags, listener);
        this.type = type == SocketType.RAW ? SocketType.DATAGRAM : type;
        this.listener = listener;
    }

    public static List<UnixSocket> pair(
            SocketType type, int flags, int process, Runnable listener) {
        var one = new UnixSocket(type, flags, listener);
        var other = new UnixSocket(type, flags, listener);
        one.peer = other;
        other.peer = one;
        one.process = process;
        other.process = process;
        return List.of(one, other);
    }

    @Override
    public AddressFamily family() {
        return AddressFamily.AF_UNIX;
    }

    @Override
    public int messageLength() {
        return messageLength;
    }

    /// The process id of `SO_PEERCRED`; 0 if it has no peer.
    public int peerProcess() {
        return peer == null ? process : peer.process;
    }

    @Override
    public int takeError() {
        int taken = error;
        error = 0;
        return taken;
    }

    @Override
    public int outgoing() {
        return peer == null ? 0 : peer.buffered;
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
    public String sender() {
        return sender;
    }

    /// @param release frees the name when the socket is closed
    public void bind(String wanted, Runnable release) {
        name = wanted;
        unbind = release;
    }

    @Override
    public boolean isListening() {
        return backlog != null;
    }

    public void listen(int limit, int listeningProcess) {
        ErrnoException.failIf(type == SocketType.DATAGRAM, Errno.EOPNOTSUPP);
        ErrnoException.failIf(peer != null || name.isEmpty(), Errno.EINVAL);
        backlog = backlog == null ? new ArrayDeque<>() : backlog;
        backlogLimit = limit < 0 ? LONGEST_BACKLOG : Math.min(limit, LONGEST_BACKLOG);
        process = listeningProcess;
        changed(0);
    }

    /// Whether a connection to this socket must wait for `accept`.
    public boolean isBacklogFull() {
        return isListening() && !readsNoMore && backlog.size() > backlogLimit;
    }

    public void connect(UnixSocket server, int connectingProcess) {
        ErrnoException.failIf(server.type != type, Errno.EPROTOTYPE);
        if (type == SocketType.DATAGRAM) {
            peer = server;
            return;
        }
        ErrnoException.failIf(peer != null, Errno.EISCONN);
        ErrnoException.failIf(!server.isListening() || server.readsNoMore, Errno.ECONNREFUSED);
        ErrnoException.failIf(server.isBacklogFull(), Errno.EAGAIN);
        process = connectingProcess;
        peer = new UnixSocket(type, 0, listener);
        peer.peer = this;
        peer.name = server.name;
        peer.process = server.process;
        server.backlog.add(peer);
        server.changed();
        changed();
    }

    public UnixSocket accept(int flags) {
        ErrnoException.failIf(!isListening(), Errno.EINVAL);
        ErrnoException.failIf(
                backlog.isEmpty(), readsNoMore && isBlocking() ? Errno.EINVAL : Errno.EAGAIN);
        var accepted = backlog.remove();
        accepted.setFlags(flags);
        changed(0);
        return accepted;
    }

    @Override
    public int ready() {
        if (isListening()) {
            return (backlog.isEmpty() ? 0 : IN)
                    | (readsNoMore ? IN | PEER_CLOSED : 0)
                    | (readsNoMore && writesNoMore ? HANGUP : 0);
        }
        boolean hasRoom = peer == null || isBroken() || peer.buffered <= capacity() / 4;
        return (received.isEmpty() ? 0 : IN)
                | (hasRoom ? OUT : 0)
                | (error == 0 ? 0 : ERROR)
                | (hasEnded() ? IN | PEER_CLOSED : 0)
                | (hasEnded() && isBroken() || peer == null && type != SocketType.DATAGRAM
                        ? HANGUP
                        : 0);
    }

    private boolean hasEnded() {
        return readsNoMore || type != SocketType.DATAGRAM && peer != null && peer.writesNoMore;
    }

    private boolean isBroken() {
        return writesNoMore || peer != null && peer.readsNoMore;
    }

    /// A read of a stream ends with a message that carries descriptions.
    @Override
    public byte[] read(int limit) {
        var bytes = peek(limit);
        if (received.isEmpty() || limit == 0 && type == SocketType.STREAM) {
            return bytes;
        }
        int left = bytes.length;
        Message first;
        do {
            first = received.remove();
            int count =
                    type == SocketType.STREAM
                            ? Math.min(left, first.data.remaining())
                            : first.data.remaining();
            first.data.position(first.data.position() + count);
            if (first.data.hasRemaining()) {
                received.addFirst(new Message(first.data, List.of(), first.sender));
            }
            buffered -= count;
            left -= count;
        } while (left > 0);
        arrived = first.rights;
        (peer == null ? this : peer).changed(OUT);
        return bytes;
    }

    @Override
    public byte[] peek(int limit) {
        ErrnoException.failIf(
                peer == null && type != SocketType.DATAGRAM,
                type == SocketType.STREAM ? Errno.EINVAL : Errno.ENOTCONN);
        ErrnoException.failIf(received.isEmpty() && limit > 0 && !hasEnded(), Errno.EAGAIN);
        if (received.isEmpty() && error != 0) {
            throw new ErrnoException(takeError());
        }
        sender = received.isEmpty() ? "" : received.getFirst().sender;
        messageLength = type == SocketType.STREAM ? 0 : available();
        var bytes = new ByteArrayOutputStream();
        for (var message : received) {
            bytes.write(
                    message.data.array(),
                    message.data.position(),
                    Math.min(message.data.remaining(), limit - bytes.size()));
            if (type != SocketType.STREAM || !message.rights.isEmpty() || bytes.size() == limit) {
                break;
            }
        }
        return bytes.toByteArray();
    }

    /// The descriptions that came with the last read. The caller must release each.
    public List<OpenFileDescription> takeRights() {
        var rights = arrived;
        arrived = List.of();
        return rights;
    }

    /// Attaches descriptions to the next write (`SCM_RIGHTS`).
    public void attach(List<OpenFileDescription> rights) {
        departing = rights;
    }

    @Override
    public int write(byte[] data) {
        ErrnoException.failIf(peer == null, Errno.ENOTCONN);
        ErrnoException.failIf(
                isBroken(), type == SocketType.DATAGRAM ? Errno.ECONNREFUSED : Errno.EPIPE);
        return send(data, peer);
    }

    /// Whether a datagram for a socket need not wait.
    public boolean fits(int length, UnixSocket to) {
        return to.readsNoMore || to.buffered + length <= capacity();
    }

    /// Sends as much as fits. Only a stream splits the data.
    public int send(byte[] data, UnixSocket to) {
        ErrnoException.failIf(
                type != SocketType.STREAM && data.length > capacity(), Errno.EMSGSIZE);
        int count = Math.clamp(capacity() - to.buffered, 0, data.length);
        ErrnoException.failIf(
                count < data.length && (count == 0 || type != SocketType.STREAM), Errno.EAGAIN);
        if (count > 0 || type != SocketType.STREAM) {
            departing.forEach(OpenFileDescription::retain);
            to.received.add(new Message(ByteBuffer.wrap(data, 0, count), departing, name));
            departing = List.of();
            to.buffered += count;
            to.changed(IN);
        }
        return count;
    }

    @Override
    public int available() {
        return type == SocketType.STREAM || received.isEmpty()
                ? buffered
                : received.getFirst().data.remaining();
    }

    public void shutdown(boolean reading, boolean writing) {
        readsNoMore |= reading;
        writesNoMore |= writing;
        changed();
        if (peer != null) {
            peer.changed();
        }
    }

    @Override
    protected void closed() {
        unbind.run();
        if (type != SocketType.DATAGRAM && peer != null && !received.isEmpty()) {
            peer.error = Errno.ECONNRESET;
        }
        shutdown(true, true);
        while (!received.isEmpty()) {
            received.remove().rights.forEach(OpenFileDescription::release);
        }
        while (isListening() && !backlog.isEmpty()) {
            backlog.remove().closed();
        }
    }
}
