package io.faultline.supervisor;

import io.faultline.linux.Address;
import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.UdpCalls;
import io.faultline.linux.abi.Facility;
import io.faultline.linux.abi.Flag;
import io.faultline.linux.abi.SocketOption;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.file.GuestSocket;
import io.faultline.supervisor.file.InetSocket;
import io.faultline.supervisor.file.NetlinkSocket;
import io.faultline.supervisor.file.NetworkInterface;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.SocketType;
import io.faultline.supervisor.file.UnixSocket;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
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

    private static final int SCM_RIGHTS = 1;
    private static final int IPV6_PKTINFO = 50;
    private static final int LONGEST_CONTROL = 4096;
    private static final int MSG_CTRUNC = 0x8;

    long recvfrom(InterceptedCall call) {
        long result =
                transfers.read(
                        call, GuestBuffers.single(call), receivingFlags(call, call.intArg(3)));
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
        var buffers = buffers(call, header);
        long result = transfers.receive(call, buffers, receivingFlags(call, flags));
        if (result >= 0) {
            var control =
                    Abi.struct(Math.clamp(header.getLong(CONTROL_LENGTH), 0, LONGEST_CONTROL));
            boolean isWhole =
                    switch (socket) {
                        case UnixSocket unix ->
                                putRights(
                                        call,
                                        control,
                                        unix.takeRights(),
                                        Flag.MSG_CMSG_CLOEXEC.isIn(flags));
                        case InetSocket inet -> putPacketInfo(control, inet);
                        case NetlinkSocket _ -> true;
                    };
            call.memory.write(header.getLong(CONTROL), control.array(), 0, control.position());
            call.memory.writeLongs(address + CONTROL_LENGTH, control.position());
            call.memory.writeInt(
                    address + FLAGS,
                    (isWhole ? 0 : MSG_CTRUNC)
                            | (socket.messageLength() > buffers.length() ? Flag.MSG_TRUNC.bit() : 0)
                            | flags & Flag.MSG_CMSG_CLOEXEC.bit());
        }
        storeSender(call, result, header.getLong(0), address + NAME_LENGTH);
        return result;
    }

    private int receivingFlags(InterceptedCall call, int flags) {
        NetworkCalls.anySocket(call);
        if (Flag.MSG_OOB.isIn(flags)) {
            throw kernel.refuse(Facility.URGENT_DATA);
        }
        ErrnoException.failIf(Flag.MSG_ERRQUEUE.isIn(flags), Errno.EAGAIN);
        return kernel.require(Flag.Group.MESSAGE, flags);
    }

    /// Appends a control message.
    ///
    /// @return whether it fits
    private static boolean put(
            ByteBuffer control, SocketOption.Level level, int type, ByteBuffer data) {
        int length = CONTROL_HEADER + data.capacity();
        if (length > control.remaining()) {
            return false;
        }
        int end = Math.min(control.position() + aligned(length), control.limit());
        control.putLong(length).putInt(level.number).putInt(type).put(data.array()).position(end);
        return true;
    }

    private static boolean putRights(
            InterceptedCall call,
            ByteBuffer control,
            List<OpenFileDescription> rights,
            boolean closesOnExec) {
        int count =
                Math.clamp(
                        (control.remaining() - CONTROL_HEADER) / Integer.BYTES, 0, rights.size());
        try {
            if (count > 0) {
                call.process.descriptors.requireFree(count);
                var numbers = Abi.struct(Integer.BYTES * count);
                rights.subList(0, count)
                        .forEach(it ->
                                numbers.putInt(call.process.descriptors.add(it, 0, closesOnExec)));
                put(control, SocketOption.Level.SOCKET, SCM_RIGHTS, numbers);
            }
            return count == rights.size();
        } catch (ErrnoException _) {
            return false;
        } finally {
            rights.forEach(OpenFileDescription::release);
        }
    }

    private boolean putPacketInfo(ByteBuffer control, InetSocket socket) {
        if (!(socket.calls() instanceof UdpCalls udp)) {
            return true;
        }
        var receiver =
                NetworkInterface.towards(udp.sender().host(), kernel.host().sockets().address());
        int address =
                Integer.reverseBytes(
                        socket.local().host() == Address.ANY
                                ? receiver.address()
                                : socket.local().host());
        return (socket.option(SocketOption.IPV6_RECVPKTINFO) == 0
                        || put(
                                control,
                                SocketOption.Level.IPV6,
                                IPV6_PKTINFO,
                                Abi.struct(20)
                                        .putLong(0)
                                        .putInt(0xFFFF_0000)
                                        .putInt(address)
                                        .putInt(receiver.index())))
                && (socket.option(SocketOption.IP_PKTINFO) == 0
                        || put(
                                control,
                                SocketOption.Level.IP,
                                SocketOption.IP_PKTINFO.option,
                                Abi.struct(12)
                                        .putInt(receiver.index())
                                        .putInt(address)
                                        .putInt(address)));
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
            int kind = SocketOption.key(control.getInt(), control.getInt());
            boolean isRights =
                    kind == SocketOption.key(SocketOption.Level.SOCKET.number, SCM_RIGHTS);
            // Packet information chooses the source address, of which each interface has only one.
            if (!isRights
                    && kind != SocketOption.IP_PKTINFO.number()
                    && kind != SocketOption.key(SocketOption.Level.IPV6.number, IPV6_PKTINFO)) {
                throw kernel.refuse(Facility.CONTROL_MESSAGES);
            }
            for (long number = CONTROL_HEADER;
                    isRights && number + Integer.BYTES <= length;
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
        kernel.require(Flag.Group.MESSAGE, flags);
        return switch (NetworkCalls.anySocket(call)) {
            case GuestSocket socket when Flag.MSG_OOB.isIn(flags) ->
                    sendUrgent(call, socket, buffers, flags);
            case InetSocket socket when name != 0 && socket.calls() instanceof UdpCalls udp ->
                    udp.send(
                            buffers.gather(0, buffers.length()),
                            0,
                            buffers.length(),
                            SocketAddresses.load(call, socket, name, Errno.ENETUNREACH));
            case UnixSocket socket when name != 0 && socket.socketType() == SocketType.DATAGRAM -> {
                var receiver =
                        kernel.unixNames()
                                .find(
                                        call.process,
                                        SocketAddresses.unixName(call, name, nameLength));
                boolean waits =
                        socket.isBlocking()
                                && !Flag.MSG_DONTWAIT.isIn(flags)
                                && receiver.available() > 0
                                && !socket.fits(buffers.length(), receiver);
                yield waits
                        ? TransferCalls.await(
                                call,
                                socket,
                                OpenFileDescription.OUT,
                                () -> socket.fits(buffers.length(), receiver),
                                -Errno.EAGAIN)
                        : socket.send(buffers.gather(0, buffers.length()), receiver);
            }
            default -> transfers.write(call, buffers, flags);
        };
    }

    /// Only the last byte is urgent.
    private long sendUrgent(
            InterceptedCall call, GuestSocket socket, GuestBuffers buffers, int flags) {
        if (!(socket instanceof InetSocket inet)) {
            throw kernel.refuse(Facility.URGENT_DATA);
        }
        var data = buffers.gather(0, buffers.length());
        try {
            while (call.progress < data.length) {
                call.progress +=
                        call.progress < data.length - 1
                                ? inet.write(
                                        Arrays.copyOfRange(data, call.progress, data.length - 1))
                                : (int)
                                        ErrnoException.check(
                                                inet.tcp().writeUrgent(data[call.progress]));
            }
            return call.progress;
        } catch (ErrnoException e) {
            return transfers.failOrBlock(call, socket, OpenFileDescription.OUT, flags, e.errno());
        }
    }

    private static GuestBuffers buffers(InterceptedCall call, ByteBuffer header) {
        return GuestBuffers.vector(
                call.memory, header.getLong(VECTOR), header.getLong(VECTOR_LENGTH));
    }
}
