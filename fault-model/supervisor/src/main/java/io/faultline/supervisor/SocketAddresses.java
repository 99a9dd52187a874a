package io.faultline.supervisor;

import io.faultline.linux.Address;
import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.abi.AddressFamily;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.ptrace.GuestText;

import java.nio.ByteOrder;
import java.util.Arrays;

/// Decodes and encodes `struct sockaddr` (IPv4, IPv6, Unix domain and netlink) for the socket calls
/// of native guests.
final class SocketAddresses {
    static final short AF_UNSPEC = 0;
    private static final short AF_UNIX = (short) AddressFamily.AF_UNIX.number();
    private static final short AF_INET = (short) AddressFamily.AF_INET.number();
    private static final short AF_INET6 = (short) AddressFamily.AF_INET6.number();
    private static final short AF_NETLINK = (short) AddressFamily.AF_NETLINK.number();

    private static final int SOCKADDR_IN_SIZE = 16;
    private static final int SOCKADDR_IN6_SIZE = 28;
    private static final int SOCKADDR_UN_SIZE = 110;
    private static final int SOCKADDR_NL_SIZE = 12;

    /// The 32 bits before an IPv4 address in its IPv6 form.
    private static final int IPV4_MAPPED_PREFIX = 0xFFFF;

    private SocketAddresses() {}

    static short readFamily(InterceptedCall call, long address) {
        return call.memory.readStruct(address, Short.BYTES).getShort();
    }

    /// The network has no IPv6, so an IPv6 socket has only the wildcard and the IPv4-mapped
    /// addresses, as in a container by default.
    ///
    /// @param errno for any other IPv6 address
    static Address readInetAddress(
            InterceptedCall call, InetSocket socket, long address, int errno) {
        short family = readFamily(call, address);
        ErrnoException.failIf(
                family != AF_INET && (family != AF_INET6 || !socket.isIpv6()), Errno.EAFNOSUPPORT);
        var struct =
                call.memory
                        .readStruct(
                                address,
                                family == AF_INET
                                        ? SOCKADDR_IN_SIZE / 2
                                        : SOCKADDR_IN6_SIZE - Integer.BYTES)
                        .order(ByteOrder.BIG_ENDIAN);
        int port = struct.getChar(2);
        if (family == AF_INET) {
            return new Address(struct.getInt(4), port);
        }
        boolean isMapped = struct.getInt(16) == IPV4_MAPPED_PREFIX;
        ErrnoException.failIf(
                struct.getLong(8) != 0 || !isMapped && struct.getLong(16) != 0, errno);
        return new Address(struct.getInt(20), port);
    }

    /// An address in the form of a socket's family.
    static byte[] encodeInet(InetSocket socket, Address address) {
        var struct =
                Abi.structBuffer(socket.isIpv6() ? SOCKADDR_IN6_SIZE : SOCKADDR_IN_SIZE)
                        .putShort(socket.isIpv6() ? AF_INET6 : AF_INET)
                        .order(ByteOrder.BIG_ENDIAN)
                        .putShort((short) address.port());
        if (socket.isIpv6()) {
            struct.position(16).putInt(address.host() == Address.ANY ? 0 : IPV4_MAPPED_PREFIX);
        }
        return struct.putInt(address.host()).array();
    }

    /// A path, or an abstract name with its leading zero byte.
    static String readUnixName(InterceptedCall call, long address, int length) {
        ErrnoException.failIf(
                length < Short.BYTES
                        || length > SOCKADDR_UN_SIZE
                        || readFamily(call, address) != AF_UNIX,
                Errno.EINVAL);
        var name = GuestText.decode(call.memory.read(address + Short.BYTES, length - Short.BYTES));
        return name.indexOf(0) > 0 ? name.substring(0, name.indexOf(0)) : name;
    }

    static byte[] encodeNetlink(int port) {
        return Abi.structBuffer(SOCKADDR_NL_SIZE).putInt(AF_NETLINK).putInt(port).array();
    }

    static byte[] encodeUnix(String name) {
        var bytes = GuestText.encode(name.isEmpty() || name.charAt(0) == 0 ? name : name + '\0');
        return Abi.structBuffer(Short.BYTES + bytes.length).putShort(AF_UNIX).put(bytes).array();
    }

    /// Stores a value that is cut to the guest's buffer, and its whole length.
    static void writeTruncated(InterceptedCall call, long buffer, long length, byte[] value) {
        if (buffer != 0) {
            call.memory.write(
                    buffer,
                    Arrays.copyOf(value, Math.clamp(call.memory.readInt(length), 0, value.length)));
            call.memory.writeInt(length, value.length);
        }
    }
}
