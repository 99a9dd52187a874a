package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.UnixSocket;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// The simulated kernel's handlers for `getsockopt(2)` and `setsockopt(2)`. An option that the
/// simulated network does not have fails with `ENOPROTOOPT`, as on a kernel that lacks it, unless
/// it is known to be safe to ignore.
final class SocketOptionCalls {
    private static final int SOL_SOCKET = 1;
    private static final int SO_TYPE = 3;
    private static final int SO_ERROR = 4;
    private static final int SO_LINGER = 13;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;
    private static final int SO_ACCEPTCONN = 30;
    private static final int SO_SNDBUF = 7;
    private static final int SO_RCVBUF = 8;
    private static final int SO_PROTOCOL = 38;
    private static final int SO_DOMAIN = 39;
    private static final int IPPROTO_TCP = 6;
    private static final int IPPROTO_UDP = 17;
    private static final int SOL_IPV6 = 41;
    private static final int IPV6_V6ONLY = 26;

    /// Stands for the options of other levels.
    private static final int OTHER = -1;

    /// By level and name: `SO_PRIORITY`, `IP_RECVERR`, `TCP_CORK`, `TCP_DEFER_ACCEPT` and
    /// `TCP_USER_TIMEOUT`. Every Linux has them, so programs such as glibc's resolver give up if
    /// they fail.
    private static final Set<List<Integer>> IGNORED =
            Set.of(
                    List.of(SOL_SOCKET, 12),
                    List.of(0, 11),
                    List.of(6, 3),
                    List.of(6, 9),
                    List.of(6, 18));

    private SocketOptionCalls() {}

    /// How long a call may wait for an event; [InterceptedCall#FOREVER] by default.
    static long timeout(OpenFileDescription description, int event) {
        long timeout = description instanceof InetSocket socket ? socket.timeout(event) : 0;
        return timeout == 0 ? InterceptedCall.FOREVER : timeout;
    }

    private static int socketOption(InterceptedCall call) {
        return call.intArg(1) == SOL_SOCKET ? call.intArg(2) : OTHER;
    }

    private static int event(InterceptedCall call) {
        return call.intArg(2) == SO_RCVTIMEO ? OpenFileDescription.IN : OpenFileDescription.OUT;
    }

    static long set(InterceptedCall call) {
        if (!(NetworkCalls.anySocket(call) instanceof InetSocket socket)) {
            return 0; // Buffer sizes and the like, which a local socket ignores.
        }
        if (call.intArg(1) == SOL_IPV6 && socket.isIpv6()) {
            if (call.intArg(2) == IPV6_V6ONLY) {
                socket.setIpv6Only(call.memory.readInt(call.arg(3)) != 0);
            }
            return 0; // The others concern IPv6 packets, of which there are none.
        }
        if (IGNORED.contains(List.of(call.intArg(1), call.intArg(2)))) {
            return 0;
        }
        long value = call.arg(3);
        return switch (socketOption(call)) {
            case SO_RCVTIMEO, SO_SNDTIMEO -> {
                socket.setTimeout(event(call), call.timeval(value));
                yield 0;
            }
            case SO_LINGER ->
                    socket.calls()
                            .setOption(
                                    SOL_SOCKET,
                                    SO_LINGER,
                                    call.memory.readInt(value) == 0
                                            ? -1
                                            : call.memory.readInt(value + Integer.BYTES));
            default ->
                    socket.calls()
                            .setOption(
                                    call.intArg(1),
                                    call.intArg(2),
                                    call.intArg(4) < Integer.BYTES
                                            ? call.memory.read(value, 1)[0]
                                            : call.memory.readInt(value));
        };
    }

    static long get(InterceptedCall call) {
        var description = NetworkCalls.anySocket(call);
        var value =
                description instanceof InetSocket socket
                        ? value(call, socket)
                        : localValue(call, description);
        call.memory.write(
                call.arg(3),
                Arrays.copyOf(
                        value, Math.clamp(call.memory.readInt(call.arg(4)), 0, value.length)));
        call.memory.writeInt(call.arg(4), value.length);
        return 0;
    }

    private static byte[] localValue(InterceptedCall call, OpenFileDescription description) {
        if (!(description instanceof UnixSocket socket)) {
            throw new ErrnoException(Errno.ENOPROTOOPT);
        }
        return switch (socketOption(call)) {
            case SO_TYPE -> integers(socket.socketType().code);
            case SO_DOMAIN -> integers(SocketAddresses.AF_UNIX);
            case SO_ACCEPTCONN -> integers(socket.isListening() ? 1 : 0);
            case SO_SNDBUF, SO_RCVBUF -> integers(UnixSocket.CAPACITY);
            case SO_PROTOCOL -> integers(0);
            case SO_ERROR -> integers(0);
            default -> throw new ErrnoException(Errno.ENOPROTOOPT);
        };
    }

    private static byte[] value(InterceptedCall call, InetSocket socket) {
        if (call.intArg(1) == SOL_IPV6 && call.intArg(2) == IPV6_V6ONLY && socket.isIpv6()) {
            return integers(socket.isIpv6Only() ? 1 : 0);
        }
        if (IGNORED.contains(List.of(call.intArg(1), call.intArg(2)))) {
            return integers(0);
        }
        return switch (socketOption(call)) {
            case SO_DOMAIN ->
                    integers(socket.isIpv6() ? SocketAddresses.AF_INET6 : SocketAddresses.AF_INET);
            case SO_PROTOCOL -> integers(socket.isStream() ? IPPROTO_TCP : IPPROTO_UDP);
            case SO_TYPE ->
                    integers(
                            socket.isStream() ? NetworkCalls.SOCK_STREAM : NetworkCalls.SOCK_DGRAM);
            case SO_ACCEPTCONN -> integers(socket.isListening() ? 1 : 0);
            case SO_ERROR ->
                    integers(
                            socket.isStream() && (socket.ready() & OpenFileDescription.ERROR) != 0
                                    ? -socket.tcp().connected()
                                    : 0);
            case SO_RCVTIMEO, SO_SNDTIMEO -> {
                long micros = TimeUnit.NANOSECONDS.toMicros(socket.timeout(event(call)));
                yield Abi.struct(2 * Long.BYTES)
                        .putLong(micros / 1_000_000)
                        .putLong(micros % 1_000_000)
                        .array();
            }
            case SO_LINGER -> {
                int seconds = socket.calls().option(SOL_SOCKET, SO_LINGER);
                yield integers(seconds < 0 ? 0 : 1, Math.max(0, seconds));
            }
            default ->
                    integers(
                            (int)
                                    ErrnoException.check(
                                            socket.calls().option(call.intArg(1), call.intArg(2))));
        };
    }

    private static byte[] integers(int... values) {
        var bytes = Abi.struct(Integer.BYTES * values.length);
        bytes.asIntBuffer().put(values);
        return bytes.array();
    }
}
