package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.jdk.UdpCalls;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.file.NetlinkSocket;

import java.nio.ByteBuffer;

/// Sending and receiving with addresses.
record MessageCalls(Kernel kernel, TransferCalls transfers) {
    /// The offsets in `struct msghdr`, and its size.
    private static final int NAME_LENGTH = 8;

    private static final int VECTOR = 16;
    private static final int VECTOR_LENGTH = 24;
    private static final int CONTROL_LENGTH = 40;
    private static final int HEADER_SIZE = 56;

    long recvfrom(Call call) {
        return receive(call, GuestBuffers.single(call), call.intArg(3), call.arg(4), call.arg(5));
    }

    long recvmsg(Call call) {
        long address = call.arg(1);
        var header = call.memory.struct(address, HEADER_SIZE);
        call.memory.write(address + CONTROL_LENGTH, new byte[Long.BYTES + Integer.BYTES]);
        return receive(
                call,
                buffers(call, header),
                call.intArg(2),
                header.getLong(0),
                address + NAME_LENGTH);
    }

    private long receive(Call call, GuestBuffers buffers, int flags, long name, long nameLength) {
        var socket = NetworkCalls.anySocket(call);
        long result = transfers.read(call, buffers, flags);
        if (result >= 0) {
            var sender =
                    switch (socket) {
                        case InetSocket inet when inet.calls() instanceof UdpCalls udp ->
                                SocketAddresses.inet(udp.sender());
                        case NetlinkSocket _ -> SocketAddresses.netlink(0);
                        default -> new byte[0];
                    };
            SocketAddresses.store(call, name, nameLength, sender);
        }
        return result;
    }

    long sendto(Call call) {
        return send(call, GuestBuffers.single(call), call.intArg(3), call.arg(4));
    }

    long sendmsg(Call call) {
        return sendMessage(call, call.intArg(2));
    }

    /// Sends only the first message, as Linux may.
    long sendmmsg(Call call) {
        long sent = sendMessage(call, call.intArg(3));
        if (sent < 0) {
            return sent;
        }
        call.memory.writeInt(call.arg(1) + HEADER_SIZE, (int) sent);
        return 1;
    }

    private long sendMessage(Call call, int flags) {
        var header = call.memory.struct(call.arg(1), HEADER_SIZE);
        if (header.getLong(CONTROL_LENGTH) != 0) {
            throw kernel.unsupported(
                    "sendmsg with control data, such as descriptors", Errno.EINVAL);
        }
        return send(call, buffers(call, header), flags, header.getLong(0));
    }

    private long send(Call call, GuestBuffers buffers, int flags, long name) {
        if (NetworkCalls.anySocket(call) instanceof InetSocket socket
                && socket.calls() instanceof UdpCalls udp
                && name != 0) {
            var data = buffers.gather(0, buffers.length());
            return udp.send(data, 0, data.length, SocketAddresses.load(call, name));
        }
        return transfers.write(call, buffers, flags);
    }

    private static GuestBuffers buffers(Call call, ByteBuffer header) {
        return GuestBuffers.vector(
                call.memory, header.getLong(VECTOR), header.getLong(VECTOR_LENGTH));
    }
}
