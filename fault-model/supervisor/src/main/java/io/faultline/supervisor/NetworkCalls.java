package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.jdk.UdpCalls;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.file.NetlinkSocket;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.file.UnixSocket;
import io.faultline.supervisor.ptrace.ErrnoException;

/// The simulated kernel's handlers for creating and connecting sockets: `socket`, `bind`, `listen`,
/// `accept`, `connect` and `shutdown`. All sockets are simulated; no real socket exists.
record NetworkCalls(Kernel kernel) {

    static final int TYPE_BITS = 0xF;
    static final int SOCK_STREAM = 1;
    static final int SOCK_DGRAM = 2;

    private static final int SHUT_RD = 0;
    private static final int SHUT_WR = 1;

    /// The socket in the first argument.
    static OpenFileDescription anySocket(InterceptedCall call) {
        var description = call.description(0);
        ErrnoException.failIf(!description.isSocket(), Errno.ENOTSOCK);
        return description;
    }

    long socket(InterceptedCall call) {
        int type = call.intArg(1) & TYPE_BITS;
        int flags = call.intArg(1) & OpenFlags.NON_BLOCKING;
        var sockets = kernel.host().sockets();
        var socket =
                switch (call.intArg(0)) {
                    case SocketAddresses.AF_INET, SocketAddresses.AF_INET6 -> {
                        ErrnoException.failIf(
                                type != SOCK_STREAM && type != SOCK_DGRAM, Errno.EPERM);
                        if (type == SOCK_STREAM) {
                            call.process.observer.openedSocket();
                        }
                        yield new InetSocket(
                                type == SOCK_STREAM ? sockets.tcp() : sockets.udp(),
                                call.intArg(0) == SocketAddresses.AF_INET6,
                                flags,
                                kernel.scheduler()::recheck);
                    }
                    case SocketAddresses.AF_NETLINK ->
                            new NetlinkSocket(sockets.address(), call.process.id, flags);
                    case SocketAddresses.AF_UNIX ->
                            new UnixSocket(
                                    UnixSocket.Type.of(type), flags, kernel.scheduler()::recheck);
                    default ->
                            throw kernel.unsupported(
                                    "the address family " + call.intArg(0), Errno.EAFNOSUPPORT);
                };
        return call.process.descriptors.add(socket, call.arg(1));
    }

    long bind(InterceptedCall call) {
        var description = anySocket(call);
        if (description instanceof InetSocket socket) {
            return socket.bind(
                    SocketAddresses.load(call, socket, call.arg(1), Errno.EADDRNOTAVAIL));
        }
        if (description instanceof UnixSocket socket) {
            kernel.unixNames()
                    .bind(
                            call.process,
                            socket,
                            SocketAddresses.unixName(call, call.arg(1), call.intArg(2)));
        }
        return 0;
    }

    private static InetSocket inetSocket(InterceptedCall call) {
        anySocket(call);
        return call.description(0, InetSocket.class, Errno.EOPNOTSUPP);
    }

    long listen(InterceptedCall call) {
        if (anySocket(call) instanceof UnixSocket socket) {
            socket.listen();
        } else {
            inetSocket(call).listen(call.intArg(1));
        }
        return 0;
    }

    long accept(InterceptedCall call, int flags) {
        var listener = anySocket(call);
        boolean isListening =
                listener instanceof UnixSocket unix
                        ? unix.isListening()
                        : inetSocket(call).isListening();
        if (isListening && listener.isBlocking() && listener.ready() == 0) {
            return TransferCalls.awaitEvent(call, listener, OpenFileDescription.IN, -Errno.EAGAIN);
        }
        var socket =
                listener instanceof UnixSocket unix
                        ? unix.accept(flags & OpenFlags.NON_BLOCKING)
                        : inetSocket(call).accept(flags & OpenFlags.NON_BLOCKING);
        SocketAddresses.store(call, call.arg(1), call.arg(2), peerName(socket));
        return call.process.descriptors.add(socket, flags);
    }

    long connect(InterceptedCall call) {
        if (anySocket(call) instanceof UnixSocket socket) {
            socket.connect(
                    kernel.unixNames()
                            .find(
                                    call.process,
                                    SocketAddresses.unixName(call, call.arg(1), call.intArg(2))));
            return 0;
        }
        var socket = inetSocket(call);
        if (socket.calls() instanceof UdpCalls udp
                && SocketAddresses.family(call, call.arg(1)) == SocketAddresses.AF_UNSPEC) {
            udp.disconnect();
            return 0;
        }
        if (!call.isRetry()) {
            var address = SocketAddresses.load(call, socket, call.arg(1), Errno.EADDRNOTAVAIL);
            int result = socket.calls().connect(address.host(), address.port());
            if (result != -Errno.EINPROGRESS && result != -Errno.EALREADY || !socket.isBlocking()) {
                return result;
            }
        }
        int result = socket.tcp().connected();
        return result == -Errno.EAGAIN
                ? TransferCalls.awaitEvent(
                        call, socket, OpenFileDescription.OUT, -Errno.EINPROGRESS)
                : result;
    }

    long shutdown(InterceptedCall call) {
        boolean reading = call.intArg(1) != SHUT_WR;
        boolean writing = call.intArg(1) != SHUT_RD;
        return switch (anySocket(call)) {
            case UnixSocket socket -> {
                socket.shutdown(reading, writing);
                yield 0;
            }
            case InetSocket socket when socket.isStream() ->
                    socket.tcp().shutdown(reading, writing);
            default -> -Errno.ENOTCONN;
        };
    }

    long getsockname(InterceptedCall call) {
        var name =
                switch (anySocket(call)) {
                    case InetSocket socket -> SocketAddresses.inet(socket, socket.local());
                    case UnixSocket socket -> SocketAddresses.unix(socket.name());
                    case OpenFileDescription other ->
                            SocketAddresses.netlink(((NetlinkSocket) other).port());
                };
        SocketAddresses.store(call, call.arg(1), call.arg(2), name);
        return 0;
    }

    long getpeername(InterceptedCall call) {
        SocketAddresses.store(call, call.arg(1), call.arg(2), peerName(anySocket(call)));
        return 0;
    }

    private static byte[] peerName(OpenFileDescription description) {
        return switch (description) {
            case InetSocket socket when socket.calls().remote() != null ->
                    SocketAddresses.inet(socket, socket.calls().remote());
            case UnixSocket socket -> SocketAddresses.unix(socket.peerName());
            default -> throw new ErrnoException(Errno.ENOTCONN);
        };
    }
}
