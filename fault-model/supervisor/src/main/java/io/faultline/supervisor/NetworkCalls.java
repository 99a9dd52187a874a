package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.jdk.UdpCalls;
import io.faultline.supervisor.file.Description;
import io.faultline.supervisor.file.FileType;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.file.NetlinkSocket;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.file.PipeEnd;
import io.faultline.supervisor.ptrace.ErrnoException;

/// Creating and connecting sockets. No real socket exists.
record NetworkCalls(Kernel kernel) {
    static final int TYPE_BITS = 0xF;
    static final int SOCK_STREAM = 1;
    static final int SOCK_DGRAM = 2;

    private static final int SHUT_RD = 0;
    private static final int SHUT_WR = 1;

    /// A Unix socket that is not one of a pair. Nothing can listen on a path, so connecting fails.
    private static final class UnixSocket extends Description {
        UnixSocket(int flags) {
            super(flags | OpenFlags.READ_WRITE);
        }

        @Override
        protected FileType type() {
            return FileType.SOCKET;
        }
    }

    /// The socket in the first argument.
    static Description anySocket(Call call) {
        var description = call.description(0);
        ErrnoException.failIf(!description.isSocket(), Errno.ENOTSOCK);
        return description;
    }

    /// The host has no IPv6, like Linux with `ipv6.disable=1`.
    long socket(Call call) {
        int type = call.intArg(1) & TYPE_BITS;
        int flags = call.intArg(1) & OpenFlags.NON_BLOCKING;
        var sockets = kernel.host().sockets();
        var socket =
                switch (call.intArg(0)) {
                    case SocketAddresses.AF_INET -> {
                        ErrnoException.failIf(
                                type != SOCK_STREAM && type != SOCK_DGRAM, Errno.EPERM);
                        yield new InetSocket(
                                type == SOCK_STREAM ? sockets.tcp() : sockets.udp(),
                                flags,
                                kernel.scheduler()::recheck);
                    }
                    case SocketAddresses.AF_NETLINK ->
                            new NetlinkSocket(sockets.address(), call.process.id, flags);
                    case SocketAddresses.AF_UNIX -> new UnixSocket(flags);
                    case SocketAddresses.AF_INET6 -> throw new ErrnoException(Errno.EAFNOSUPPORT);
                    default ->
                            throw kernel.unsupported(
                                    "the address family " + call.intArg(0), Errno.EAFNOSUPPORT);
                };
        return call.process.descriptors.add(socket, call.arg(1));
    }

    long bind(Call call) {
        return switch (anySocket(call)) {
            case InetSocket socket -> {
                var address = SocketAddresses.load(call, call.arg(1));
                yield socket.calls().bind(address.host(), address.port());
            }
            case NetlinkSocket _ -> 0;
            default -> throw kernel.unsupported("a Unix socket with a name", Errno.EOPNOTSUPP);
        };
    }

    private static InetSocket inetSocket(Call call) {
        anySocket(call);
        return call.description(0, InetSocket.class, Errno.EOPNOTSUPP);
    }

    long listen(Call call) {
        inetSocket(call).listen(call.intArg(1));
        return 0;
    }

    long accept(Call call, int flags) {
        var listener = inetSocket(call);
        if (listener.isListening() && listener.isBlocking() && listener.ready() == 0) {
            return TransferCalls.awaitEvent(call, listener, Description.IN, -Errno.EAGAIN);
        }
        var socket = listener.accept(flags & OpenFlags.NON_BLOCKING);
        SocketAddresses.store(
                call, call.arg(1), call.arg(2), SocketAddresses.inet(socket.calls().remote()));
        return call.process.descriptors.add(socket, flags);
    }

    long connect(Call call) {
        ErrnoException.failIf(anySocket(call) instanceof UnixSocket, Errno.ENOENT);
        var socket = inetSocket(call);
        if (socket.calls() instanceof UdpCalls udp
                && SocketAddresses.family(call, call.arg(1)) == SocketAddresses.AF_UNSPEC) {
            udp.disconnect();
            return 0;
        }
        if (!call.isRetry()) {
            var address = SocketAddresses.load(call, call.arg(1));
            int result = socket.calls().connect(address.host(), address.port());
            if (result != -Errno.EINPROGRESS && result != -Errno.EALREADY || !socket.isBlocking()) {
                return result;
            }
        }
        int result = socket.tcp().connected();
        return result == -Errno.EAGAIN
                ? TransferCalls.awaitEvent(call, socket, Description.OUT, -Errno.EINPROGRESS)
                : result;
    }

    long shutdown(Call call) {
        boolean reading = call.intArg(1) != SHUT_WR;
        boolean writing = call.intArg(1) != SHUT_RD;
        return switch (anySocket(call)) {
            case PipeEnd end -> {
                end.shutdown(reading, writing);
                yield 0;
            }
            case InetSocket socket when socket.isStream() ->
                    socket.tcp().shutdown(reading, writing);
            default -> -Errno.ENOTCONN;
        };
    }

    long getsockname(Call call) {
        var name =
                switch (anySocket(call)) {
                    case InetSocket socket -> SocketAddresses.inet(socket.calls().local());
                    case NetlinkSocket socket -> SocketAddresses.netlink(socket.port());
                    default -> SocketAddresses.unnamed();
                };
        SocketAddresses.store(call, call.arg(1), call.arg(2), name);
        return 0;
    }

    long getpeername(Call call) {
        var name =
                switch (anySocket(call)) {
                    case InetSocket socket when socket.calls().remote() != null ->
                            SocketAddresses.inet(socket.calls().remote());
                    case PipeEnd _ -> SocketAddresses.unnamed();
                    default -> throw new ErrnoException(Errno.ENOTCONN);
                };
        SocketAddresses.store(call, call.arg(1), call.arg(2), name);
        return 0;
    }
}
