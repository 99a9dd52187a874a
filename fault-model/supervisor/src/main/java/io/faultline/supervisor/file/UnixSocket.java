package io.faultline.supervisor.file;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// A simulated Unix domain socket (`unix(7)`) for native guests: stream, datagram or sequenced
/// packet, with descriptor passing. Data is buffered in the supervisor.
public final class UnixSocket extends OpenFileDescription {

    /// The default size of a send buffer.
    public static final int CAPACITY = 212_992;

    private final Type type;
    private final Runnable listener;
    private final Deque<Message> received = new ArrayDeque<>();

    /// The connections that wait for `accept`; null unless it listens.
    private Deque<UnixSocket> backlog;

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

    /// With the values of `SOCK_STREAM`, `SOCK_DGRAM` and `SOCK_SEQPACKET`.
    public enum Type {
        STREAM(1),
        DATAGRAM(2),
        SEQUENCED(5);

        public final int code;

        Type(int code) {
            this.code = code;
        }

        public static Type of(int code) {
            return Stream.of(values())
                    .filter(it -> it.code == code)
                    .findFirst()
                    .orElseThrow(() -> new ErrnoException(Errno.EPROTONOSUPPORT));
        }
    }

    /// @param rights the descriptions that travel with its first byte
    private record Message(ByteBuffer data, List<OpenFileDescription> rights, String sender) {}

    public UnixSocket(Type type, int flags, Runnable listener) {
        super(flags | OpenFlags.READ_WRITE, listener);
        this.type = type;
        this.listener = listener;
    }

    public static List<UnixSocket> pair(Type type, int flags, Runnable listener) {
        var one = new UnixSocket(type, flags, listener);
        var other = new UnixSocket(type, flags, listener);
        one.peer = other;
        other.peer = one;
        return List.of(one, other);
    }

    public Type socketType() {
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

    public boolean isListening() {
        return backlog != null;
    }

    public void listen() {
        ErrnoException.failIf(type == Type.DATAGRAM, Errno.EOPNOTSUPP);
        ErrnoException.failIf(peer != null || name.isEmpty(), Errno.EINVAL);
        backlog = backlog == null ? new ArrayDeque<>() : backlog;
    }

    /// The backlog has no limit, so this never waits.
    public void connect(UnixSocket server) {
        ErrnoException.failIf(server.type != type, Errno.ECONNREFUSED);
        if (type == Type.DATAGRAM) {
            peer = server;
            return;
        }
        ErrnoException.failIf(peer != null, Errno.EISCONN);
        ErrnoException.failIf(!server.isListening(), Errno.ECONNREFUSED);
        peer = new UnixSocket(type, 0, listener);
        peer.peer = this;
        peer.name = server.name;
        server.backlog.add(peer);
        server.changed();
        changed();
    }

    public UnixSocket accept(int flags) {
        ErrnoException.failIf(!isListening(), Errno.EINVAL);
        ErrnoException.failIf(backlog.isEmpty(), Errno.EAGAIN);
        var accepted = backlog.remove();
        accepted.setFlags(flags);
        return accepted;
    }

    @Override
    public int ready() {
        if (isListening()) {
            return backlog.isEmpty() ? 0 : IN;
        }
        boolean hasRoom = peer == null || isBroken() || peer.buffered <= CAPACITY / 4;
        return (received.isEmpty() ? 0 : IN)
                | (hasRoom ? OUT : 0)
                | (hasEnded() ? IN | PEER_CLOSED : 0)
                | (hasEnded() && isBroken() || peer == null && type != Type.DATAGRAM ? HANGUP : 0);
    }

    private boolean hasEnded() {
        return readsNoMore || type != Type.DATAGRAM && peer != null && peer.writesNoMore;
    }

    private boolean isBroken() {
        return writesNoMore || peer != null && peer.readsNoMore;
    }

    /// A read of a stream ends with a message that carries descriptions.
    @Override
    public byte[] read(int limit) {
        var bytes = peek(limit);
        if (received.isEmpty() || limit == 0 && type == Type.STREAM) {
            return bytes;
        }
        int left = bytes.length;
        Message first;
        do {
            first = received.remove();
            int count =
                    type == Type.STREAM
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
        sender = first.sender;
        if (peer != null) {
            peer.changed();
        }
        return bytes;
    }

    /// Reads data, and leaves it for the next read.
    public byte[] peek(int limit) {
        ErrnoException.failIf(
                peer == null && type != Type.DATAGRAM,
                type == Type.STREAM ? Errno.EINVAL : Errno.ENOTCONN);
        ErrnoException.failIf(received.isEmpty() && limit > 0 && !hasEnded(), Errno.EAGAIN);
        var bytes = new ByteArrayOutputStream();
        for (var message : received) {
            bytes.write(
                    message.data.array(),
                    message.data.position(),
                    Math.min(message.data.remaining(), limit - bytes.size()));
            if (type != Type.STREAM || !message.rights.isEmpty() || bytes.size() == limit) {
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
        ErrnoException.failIf(isBroken(), type == Type.DATAGRAM ? Errno.ECONNREFUSED : Errno.EPIPE);
        return send(data, peer);
    }

    /// Sends as much as fits. Only a stream splits the data.
    public int send(byte[] data, UnixSocket to) {
        ErrnoException.failIf(type != Type.STREAM && data.length > CAPACITY, Errno.EMSGSIZE);
        int count = Math.min(data.length, CAPACITY - to.buffered);
        ErrnoException.failIf(
                count < data.length && (count == 0 || type != Type.STREAM), Errno.EAGAIN);
        if (count > 0 || type != Type.STREAM) {
            departing.forEach(OpenFileDescription::retain);
            to.received.add(new Message(ByteBuffer.wrap(data, 0, count), departing, name));
            departing = List.of();
            to.buffered += count;
            to.changed();
        }
        return count;
    }

    @Override
    public int available() {
        return type == Type.STREAM || received.isEmpty()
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
    protected FileType type() {
        return FileType.SOCKET;
    }

    @Override
    protected void closed() {
        unbind.run();
        shutdown(true, true);
        while (!received.isEmpty()) {
            received.remove().rights.forEach(OpenFileDescription::release);
        }
        while (isListening() && !backlog.isEmpty()) {
            backlog.remove().closed();
        }
    }
}
