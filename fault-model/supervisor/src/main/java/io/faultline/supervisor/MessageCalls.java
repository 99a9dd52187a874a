package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.jdk.UdpCalls;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.file.NetlinkSocket;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.UnixSocket;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The simulated kernel's handlers for the socket calls that carry an address or pass descriptors
/// (`SCM_RIGHTS`): `sendto`, `recvfrom`, `sendmsg`, `recvmsg` and their batch forms.
record MessageCalls(Kernel kernel, TransferCalls transfers) {

    /// The offsets in `struct msghdr`, and its size.
    private static final int NAME_LENGTH = 8;

    private static final int VECTOR = 16;
    private static final int VECTOR_LENGTH = 24;
    private static final int CONTROL = 32;
    private static final int CONTROL_LENGTH = 40;
    private static final int FLAGS = 48;
    private static final int HEADER_SIZE = 56;

    /// The size of `struct cmsghdr`.
    private static final int CONTROL_HEADER = 16;

    private static final int SOL_SOCKET = 1;
    private static final int SCM_RIGHTS = 1;
    private static final int MSG_CTRUNC = 0x8;
    private static final int MSG_CMSG_CLOEXEC = 0x4000_0000;

    long recvfrom(InterceptedCall call) {
        long result = transfers.read(call, GuestBuffers.single(call), call.intArg(3));
        storeSender(call, result, call.arg(4), call.arg(5));
        return result;
    }

    long recvmsg(InterceptedCall call) {
        return receiveMessage(call, call.intArg(2));
    }

    /// Receives only the first message, as with `MSG_WAITFORONE`.
    long recvmmsg(InterceptedCall call) {
        return single(call, receiveMessage(call, call.intArg(3)));
    }

    private long receiveMessage(InterceptedCall call, int flags) {
        long address = call.arg(1);
        var header = call.memory.struct(address, HEADER_SIZE);
        var socket = NetworkCalls.anySocket(call);
        long result = transfers.receive(call, buffers(call, header), flags);
        if (result >= 0) {
            call.memory.write(address + CONTROL_LENGTH, new byte[Long.BYTES + Integer.BYTES]);
            if (socket instanceof UnixSocket unix) {
                storeRights(call, header, unix.takeRights(), (flags & MSG_CMSG_CLOEXEC) != 0);
            }
        }
        storeSender(call, result, header.getLong(0), address + NAME_LENGTH);
        return result;
    }

    private static void storeRights(
            InterceptedCall call,
            ByteBuffer header,
            List<OpenFileDescription> rights,
            boolean closesOnExec) {
        int count =
                Math.clamp(
                        (header.getLong(CONTROL_LENGTH) - CONTROL_HEADER) / Integer.BYTES,
                        0,
                        rights.size());
        if (count > 0) {
            int length = CONTROL_HEADER + Integer.BYTES * count;
            var control = Abi.struct(length).putLong(length).putInt(SOL_SOCKET).putInt(SCM_RIGHTS);
            rights.subList(0, count)
                    .forEach(it ->
                            control.putInt(call.process.descriptors.add(it, 0, closesOnExec)));
            call.memory.write(header.getLong(CONTROL), control);
            call.memory.writeLongs(
                    call.arg(1) + CONTROL_LENGTH,
                    Math.min(aligned(length), header.getLong(CONTROL_LENGTH)));
        }
        if (count < rights.size()) {
            call.memory.writeInt(call.arg(1) + FLAGS, MSG_CTRUNC);
        }
        rights.forEach(OpenFileDescription::release);
    }

    private static int aligned(int length) {
        return Math.ceilDiv(length, Long.BYTES) * Long.BYTES;
    }

    private static void storeSender(InterceptedCall call, long result, long name, long nameLength) {
        var sender = NetworkCalls.anySocket(call);
        if (result >= 0) {
            SocketAddresses.store(
                    call,
                    name,
                    nameLength,
                    switch (sender) {
                        case InetSocket inet when inet.calls() instanceof UdpCalls udp ->
                                SocketAddresses.inet(inet, udp.sender());
                        case UnixSocket unix when !unix.sender().isEmpty() ->
                                SocketAddresses.unix(unix.sender());
                        case NetlinkSocket _ -> SocketAddresses.netlink(0);
                        default -> new byte[0];
                    });
        }
    }

    long sendto(InterceptedCall call) {
        return send(call, GuestBuffers.single(call), call.intArg(3), call.arg(4), call.intArg(5));
    }

    long sendmsg(InterceptedCall call) {
        return sendMessage(call, call.intArg(2));
    }

    /// Sends only the first message, as Linux may.
    long sendmmsg(InterceptedCall call) {
        return single(call, sendMessage(call, call.intArg(3)));
    }

    /// The result of a call for several messages that has transferred one.
    private static long single(InterceptedCall call, long length) {
        if (length < 0) {
            return length;
        }
        call.memory.writeInt(call.arg(1) + HEADER_SIZE, (int) length);
        return 1;
    }

    private long sendMessage(InterceptedCall call, int flags) {
        var header = call.memory.struct(call.arg(1), HEADER_SIZE);
        var rights = call.progress == 0 ? rights(call, header) : List.<OpenFileDescription>of();
        var unix =
                Optional.of(NetworkCalls.anySocket(call))
                        .filter(UnixSocket.class::isInstance)
                        .map(UnixSocket.class::cast);
        ErrnoException.failIf(unix.isEmpty() && !rights.isEmpty(), Errno.EINVAL);
        unix.ifPresent(it -> it.attach(rights));
        try {
            return send(
                    call,
                    buffers(call, header),
                    flags,
                    header.getLong(0),
                    header.getInt(NAME_LENGTH));
        } finally {
            unix.ifPresent(it -> it.attach(List.of()));
        }
    }

    private List<OpenFileDescription> rights(InterceptedCall call, ByteBuffer header) {
        var rights = new ArrayList<OpenFileDescription>();
        for (long at = 0; at + CONTROL_HEADER <= header.getLong(CONTROL_LENGTH); ) {
            var control = call.memory.struct(header.getLong(CONTROL) + at, CONTROL_HEADER);
            long length = control.getLong();
            ErrnoException.failIf(
                    length < CONTROL_HEADER || at + length > header.getLong(CONTROL_LENGTH),
                    Errno.EINVAL);
            if (control.getInt() != SOL_SOCKET || control.getInt() != SCM_RIGHTS) {
                throw kernel.unsupported(
                        "sendmsg with control data other than descriptors", Errno.EINVAL);
            }
            for (long number = CONTROL_HEADER;
                    number + Integer.BYTES <= length;
                    number += Integer.BYTES) {
                rights.add(
                        call.process.descriptors.get(
                                call.memory.readInt(header.getLong(CONTROL) + at + number)));
            }
            at += aligned((int) length);
        }
        return rights;
    }

    private long send(
            InterceptedCall call, GuestBuffers buffers, int flags, long name, int nameLength) {
        return switch (NetworkCalls.anySocket(call)) {
            case InetSocket socket when name != 0 && socket.calls() instanceof UdpCalls udp ->
                    udp.send(
                            buffers.gather(0, buffers.length()),
                            0,
                            buffers.length(),
                            SocketAddresses.load(call, socket, name, Errno.ENETUNREACH));
            case UnixSocket socket
                    when name != 0 && socket.socketType() == UnixSocket.Type.DATAGRAM ->
                    socket.send(
                            buffers.gather(0, buffers.length()),
                            kernel.unixNames()
                                    .find(
                                            call.process,
                                            SocketAddresses.unixName(call, name, nameLength)));
            default -> transfers.write(call, buffers, flags);
        };
    }

    private static GuestBuffers buffers(InterceptedCall call, ByteBuffer header) {
        return GuestBuffers.vector(
                call.memory, header.getLong(VECTOR), header.getLong(VECTOR_LENGTH));
    }
}
