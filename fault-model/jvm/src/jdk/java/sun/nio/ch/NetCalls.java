package sun.nio.ch;

import static sun.nio.ch.LinuxExceptions.translateResult;
import static sun.nio.ch.SocketDescriptor.call;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Address;
import io.faultline.linux.Errno;
import io.faultline.linux.SocketCalls;
import io.faultline.linux.TcpCalls;
import io.faultline.linux.UdpCalls;

import sun.net.ext.ExtendedSocketOptions;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;

/// Replaces the native socket methods behind `java.net` and `java.nio.channels` (bind, listen,
/// connect, accept, options) with calls to the simulated network stack. Calls on real descriptors
/// go to the JDK.
public final class NetCalls {

    private static final int SOL_SOCKET = 1;
    private static final int SO_REUSEADDR = 2;
    private static final int IPPROTO_IP = 0;
    private static final int IP_MULTICAST_IF = 32;
    private static final int IPPROTO_TCP = 6;
    private static final String NAPI_ID_OPTION_NAME = "SO_INCOMING_NAPI_ID";

    private NetCalls() {}

    private static SocketCalls socketOf(FileDescriptor file) throws SocketException {
        return Descriptors.get(SocketDescriptor.class, file).simulatedSocket();
    }

    private static TcpCalls tcpSocketOf(FileDescriptor file) throws SocketException {
        if (socketOf(file) instanceof TcpCalls calls) {
            return calls;
        }
        throw new SocketException(Errno.message(Errno.EOPNOTSUPP));
    }

    /// Converts an IPv4 address; simulated hosts have no IPv6.
    static int host(InetAddress address) throws SocketException {
        if (address instanceof Inet4Address) {
            return Net.inet4AsInt(address);
        }
        throw new SocketException("Protocol family unavailable");
    }

    @InPlaceOf(Net.class)
    public static int socket0(boolean ipv6, boolean isStream, boolean reuses, boolean fast) {
        if (!Descriptors.isInProgram()) {
            if (ProgramThreads.jvmEvenInInitialiser() != null) {
                throw new IllegalStateException(
                        "a static initialiser of the JDK opens a socket, which would be a real"
                                + " one");
            }
            return Net.socket0(ipv6, isStream, reuses, fast);
        }
        var sockets = ProgramThreads.jvm().platform().sockets();
        var socket = isStream ? sockets.tcp() : sockets.udp();
        if (reuses) {
            socket.setOption(SOL_SOCKET, SO_REUSEADDR, 1);
        }
        return Descriptors.add(new SocketDescriptor(socket));
    }

    @InPlaceOf(Net.class)
    public static void bind0(
            FileDescriptor file, boolean ipv6, boolean isExclusive, InetAddress address, int port)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            Net.bind0(file, ipv6, isExclusive, address, port);
            return;
        }
        var socket = socketOf(file);
        int host = host(address);
        translateResult(call(() -> socket.bind(host, port)));
    }

    @InPlaceOf(Net.class)
    public static void listen(FileDescriptor file, int backlog) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            Net.listen(file, backlog);
            return;
        }
        var socket = tcpSocketOf(file);
        translateResult(call(() -> socket.listen(backlog)));
    }

    @InPlaceOf(Net.class)
    public static int connect0(boolean ipv6, FileDescriptor file, InetAddress address, int port)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return Net.connect0(ipv6, file, address, port);
        }
        var socket = socketOf(file);
        int host = host(address);
        int result = call(() -> socket.connect(host, port));
        if (result == -Errno.EINPROGRESS) {
            return IOStatus.UNAVAILABLE;
        }
        translateResult(result);
        return 1;
    }

    @InPlaceOf(Net.class)
    public static boolean pollConnect(FileDescriptor file, long timeout) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return Net.pollConnect(file, timeout);
        }
        if (PollCalls.poll(file, SocketCalls.POLLOUT, timeout) == 0) {
            return false;
        }
        var socket = tcpSocketOf(file);
        translateResult(call(socket::connectResult));
        return true;
    }

    /// Completes the connect of an asynchronous channel.
    @InPlaceOf(UnixAsynchronousSocketChannelImpl.class)
    public static void checkConnect(int number) throws IOException {
        if (Descriptors.isRealDescriptor(number)) {
            UnixAsynchronousSocketChannelImpl.checkConnect(number);
        } else {
            pollConnect(IOUtil.newFD(number), 0);
        }
    }

    @InPlaceOf(Net.class)
    public static int accept(FileDescriptor file, FileDescriptor newFile, InetSocketAddress[] from)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return Net.accept(file, newFile, from);
        }
        var listener = tcpSocketOf(file);
        var accepted = ProgramThreads.outside(listener::accept);
        if (accepted == null) {
            EmptyPolls.chargeCpuTime();
            return IOStatus.UNAVAILABLE;
        }
        IOUtil.setfdVal(newFile, Descriptors.add(new SocketDescriptor(accepted)));
        var remote = accepted.remoteAddress();
        from[0] = new InetSocketAddress(Net.inet4FromInt(remote.host()), remote.port());
        return 1;
    }

    /// Ignores `ENOTCONN`: an unconnected socket has nothing to shut down.
    @InPlaceOf(Net.class)
    public static void shutdown(FileDescriptor file, int how) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            Net.shutdown(file, how);
            return;
        }
        var socket = tcpSocketOf(file);
        int result = call(() -> socket.shutdown(how != Net.SHUT_WR, how != Net.SHUT_RD));
        if (result != -Errno.ENOTCONN) {
            translateResult(result);
        }
    }

    @InPlaceOf(Net.class)
    public static int localPort(FileDescriptor file) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? Net.localPort(file)
                : socketOf(file).localAddress().port();
    }

    @InPlaceOf(Net.class)
    public static InetAddress localInetAddress(FileDescriptor file) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? Net.localInetAddress(file)
                : Net.inet4FromInt(socketOf(file).localAddress().host());
    }

    private static Address remoteAddress(FileDescriptor file) throws IOException {
        var remote = socketOf(file).remoteAddress();
        translateResult(remote == null ? -Errno.ENOTCONN : 0);
        return remote;
    }

    @InPlaceOf(Net.class)
    public static int remotePort(FileDescriptor file) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? Net.remotePort(file)
                : remoteAddress(file).port();
    }

    @InPlaceOf(Net.class)
    public static InetAddress remoteInetAddress(FileDescriptor file) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? Net.remoteInetAddress(file)
                : Net.inet4FromInt(remoteAddress(file).host());
    }

    @InPlaceOf(Net.class)
    public static int available(FileDescriptor file) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? Net.available(file)
                : EmptyPolls.chargeIfNothingReady(socketOf(file).available());
    }

    // Options

    @InPlaceOf(Net.class)
    public static int getIntOption0(FileDescriptor file, boolean converts, int level, int option)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return Net.getIntOption0(file, converts, level, option);
        }
        int value = socketOf(file).option(level, option);
        translateResult(value == -Errno.ENOPROTOOPT ? value : 0);
        return value;
    }

    @InPlaceOf(Net.class)
    public static void setIntOption0(
            FileDescriptor file, boolean converts, int level, int option, int value, boolean ipv6)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            Net.setIntOption0(file, converts, level, option, value, ipv6);
        } else {
            setSimulatedOption(file, level, option, value);
        }
    }

    private static void setSimulatedOption(FileDescriptor file, int level, int option, int value)
            throws IOException {
        var socket = socketOf(file);
        translateResult(call(() -> socket.setOption(level, option, value)));
    }

    /// The value that stands for true: `IP_PMTUDISC_DO` for `IP_DONTFRAGMENT`, and 1 otherwise.
    private static int enabledValue(SocketOption<?> option) {
        return option.name().equals("IP_DONTFRAGMENT") ? 2 : 1;
    }

    /// Returns the level and number of an option in `jdk.net.ExtendedSocketOptions`.
    private static OptionKey extendedOptionKey(SocketOption<?> option) {
        return switch (option.name()) {
            case "IP_DONTFRAGMENT" -> new OptionKey(IPPROTO_IP, 10);
            case NAPI_ID_OPTION_NAME -> new OptionKey(SOL_SOCKET, 56);
            case "TCP_KEEPIDLE" -> new OptionKey(IPPROTO_TCP, 4);
            case "TCP_KEEPINTERVAL" -> new OptionKey(IPPROTO_TCP, 5);
            case "TCP_KEEPCOUNT" -> new OptionKey(IPPROTO_TCP, 6);
            case "TCP_QUICKACK" -> new OptionKey(IPPROTO_TCP, 12);
            default -> throw new UnsupportedOperationException("'" + option + "' not supported");
        };
    }

    @InPlaceOf(ExtendedSocketOptions.class)
    public static void setOption(
            ExtendedSocketOptions options,
            FileDescriptor file,
            SocketOption<?> option,
            Object value,
            boolean ipv6)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            options.setOption(file, option, value, ipv6);
            return;
        }
        if (option.name().equals(NAPI_ID_OPTION_NAME)) {
            throw new SocketException("Attempt to set read only option " + option);
        }
        var key = extendedOptionKey(option);
        setSimulatedOption(
                file,
                key.level(),
                key.name(),
                value instanceof Boolean on ? on ? enabledValue(option) : 0 : (Integer) value);
    }

    @InPlaceOf(ExtendedSocketOptions.class)
    public static Object getOption(
            ExtendedSocketOptions options,
            FileDescriptor file,
            SocketOption<?> option,
            boolean ipv6)
            throws SocketException {
        if (Descriptors.isRealDescriptor(file)) {
            return options.getOption(file, option, ipv6);
        }
        var key = extendedOptionKey(option);
        int value = socketOf(file).option(key.level(), key.name());
        return option.type() == Boolean.class
                ? (Object) (value == enabledValue(option))
                : (Object) value;
    }

    @InPlaceOf(Net.class)
    public static int sendOOB(FileDescriptor file, byte value) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return Net.sendOOB(file, value);
        }
        var socket = tcpSocketOf(file);
        return LinuxExceptions.translateTransferResult(call(() -> socket.writeUrgent(value)));
    }

    // Unsupported features

    /// Simulated hosts have no Unix domain sockets.
    @InPlaceOf(UnixDomainSockets.class)
    public static boolean isSupported() {
        return !Descriptors.isInProgram() && UnixDomainSockets.isSupported();
    }

    // Multicast: only one interface supports it.

    @InPlaceOf(Net.class)
    public static int joinOrDrop4(boolean joins, FileDescriptor file, int group, int by, int source)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return Net.joinOrDrop4(joins, file, group, by, source);
        }
        var socket = (UdpCalls) socketOf(file);
        return translateResult(call(() -> socket.setMulticastMembership(group, joins)));
    }

    @InPlaceOf(Net.class)
    public static void setInterface4(FileDescriptor file, int by) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            Net.setInterface4(file, by);
        } else {
            setSimulatedOption(file, IPPROTO_IP, IP_MULTICAST_IF, by);
        }
    }

    @InPlaceOf(Net.class)
    public static int getInterface4(FileDescriptor file) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? Net.getInterface4(file)
                : socketOf(file).option(IPPROTO_IP, IP_MULTICAST_IF);
    }
}
