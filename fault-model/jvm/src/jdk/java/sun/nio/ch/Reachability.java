package sun.nio.ch;

import static sun.nio.ch.SocketDescriptor.call;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Address;
import io.faultline.linux.Errno;
import io.faultline.linux.SocketCalls;
import io.faultline.linux.Sockets;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/// Implements `InetAddress.isReachable` on the simulated network, as the JDK does for an
/// unprivileged process: it connects to the echo port, and counts a refusal as a response.
public final class Reachability {

    private Reachability() {}

    /// @param from the address of the interface to use; null for any
    /// @param ttl has no effect, because all hosts are in one network
    @InPlaceOf(type = "java.net.Inet4AddressImpl", forPrograms = true)
    public static boolean isReachable0(Object impl, byte[] to, int millis, byte[] from, int ttl) {
        if (to.length != Integer.BYTES) {
            return false;
        }
        var sockets = ProgramThreads.jvm().platform().sockets();
        int host = ByteBuffer.wrap(to).getInt();
        if (host == Address.ANY || host == sockets.address() || Address.isLoopback(host)) {
            return true;
        }
        if (from != null && Address.isLoopback(ByteBuffer.wrap(from).getInt())) {
            return false;
        }
        var socket = sockets.tcp();
        var descriptor = new SocketDescriptor(socket);
        int number = Descriptors.add(descriptor);
        try {
            if (call(() -> socket.connect(host, Sockets.ECHO_PORT)) != -Errno.EINPROGRESS) {
                return false;
            }
            descriptor.await(SocketCalls.POLLOUT, TimeUnit.MILLISECONDS.toNanos(millis));
            int result = call(socket::connectResult);
            return result == 0 || result == -Errno.ECONNREFUSED;
        } finally {
            Descriptors.close(number);
        }
    }
}
