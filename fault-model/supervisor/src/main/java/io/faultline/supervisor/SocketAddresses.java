package io.faultline.supervisor;

import io.faultline.jdk.Address;
import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.nio.ByteOrder;
import java.util.Arrays;

/// The forms of `struct sockaddr`.
final class SocketAddresses {
    static final short AF_UNSPEC = 0;
    static final short AF_UNIX = 1;
    static final short AF_INET = 2;
    static final short AF_INET6 = 10;
    static final short AF_NETLINK = 16;

    private static final int INET_SIZE = 16;
    private static final int NETLINK_SIZE = 12;

    private SocketAddresses() {}

    static short family(Call call, long address) {
        return call.memory.struct(address, Short.BYTES).getShort();
    }

    static Address load(Call call, long address) {
        var struct = call.memory.struct(address, INET_SIZE / 2);
        ErrnoException.failIf(struct.getShort() != AF_INET, Errno.EAFNOSUPPORT);
        int port = struct.order(ByteOrder.BIG_ENDIAN).getChar();
        return new Address(struct.getInt(), port);
    }

    static byte[] inet(Address address) {
        return Abi.struct(INET_SIZE)
                .putShort(AF_INET)
                .order(ByteOrder.BIG_ENDIAN)
                .putShort((short) address.port())
                .putInt(address.host())
                .array();
    }

    static byte[] netlink(int port) {
        return Abi.struct(NETLINK_SIZE).putInt(AF_NETLINK).putInt(port).array();
    }

    static byte[] unnamed() {
        return Abi.struct(Short.BYTES).putShort(AF_UNIX).array();
    }

    /// Stores a value that is cut to the guest's buffer, and its whole length.
    static void store(Call call, long buffer, long length, byte[] value) {
        if (buffer != 0) {
            call.memory.write(
                    buffer,
                    Arrays.copyOf(value, Math.clamp(call.memory.readInt(length), 0, value.length)));
            call.memory.writeInt(length, value.length);
        }
    }
}
