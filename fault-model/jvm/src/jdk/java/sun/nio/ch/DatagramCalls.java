package sun.nio.ch;

import static sun.nio.ch.LinuxExceptions.translateDatagramResult;
import static sun.nio.ch.SocketDescriptor.call;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Address;
import io.faultline.linux.UdpCalls;

import jdk.internal.misc.Unsafe;

import java.io.FileDescriptor;
import java.io.IOException;

/// Replaces the native methods behind `DatagramChannel` with calls to the simulated UDP sockets.
public final class DatagramCalls {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    // Linux's `struct sockaddr_in`: the port and the address are in network byte order.
    private static final short AF_INET = 2;
    private static final int PORT_OFFSET = 2;
    private static final int ADDRESS_OFFSET = 4;

    private DatagramCalls() {}

    private static UdpCalls udpSocketOf(FileDescriptor file) throws IOException {
        return (UdpCalls) Descriptors.get(SocketDescriptor.class, file).simulatedSocket();
    }

    @InPlaceOf(DatagramChannelImpl.class)
    public static int receive0(
            FileDescriptor file, long address, int length, long from, boolean isConnected)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return DatagramChannelImpl.receive0(file, address, length, from, isConnected);
        }
        var socket = udpSocketOf(file);
        int read = receive(socket, address, length);
        if (read >= 0) {
            UNSAFE.putShort(from, AF_INET);
            UNSAFE.putShortUnaligned(
                    null, from + PORT_OFFSET, (short) socket.lastSender().port(), true);
            UNSAFE.putIntUnaligned(null, from + ADDRESS_OFFSET, socket.lastSender().host(), true);
        }
        return read;
    }

    private static int receive(UdpCalls socket, long address, int length) throws IOException {
        return Transfers.read(
                address,
                Math.min(length, socket.available()),
                (bytes, count) ->
                        translateDatagramResult(call(() -> socket.read(bytes, 0, count))));
    }

    @InPlaceOf(DatagramChannelImpl.class)
    public static int send0(FileDescriptor file, long address, int length, long to, int toLength)
            throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return DatagramChannelImpl.send0(file, address, length, to, toLength);
        }
        var socket = udpSocketOf(file);
        int port = Short.toUnsignedInt(UNSAFE.getShortUnaligned(null, to + PORT_OFFSET, true));
        var receiver = new Address(UNSAFE.getIntUnaligned(null, to + ADDRESS_OFFSET, true), port);
        return Transfers.write(
                address,
                length,
                (bytes, count) ->
                        translateDatagramResult(
                                call(() -> socket.send(bytes, 0, count, receiver))));
    }

    @InPlaceOf(DatagramChannelImpl.class)
    public static void disconnect0(FileDescriptor file, boolean ipv6) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            DatagramChannelImpl.disconnect0(file, ipv6);
        } else {
            udpSocketOf(file).disconnect();
        }
    }

    @InPlaceOf(DatagramDispatcher.class)
    public static int read0(FileDescriptor file, long address, int length) throws IOException {
        return Descriptors.isRealDescriptor(file)
                ? DatagramDispatcher.read0(file, address, length)
                : receive(udpSocketOf(file), address, length);
    }

    @InPlaceOf(DatagramDispatcher.class)
    public static int write0(FileDescriptor file, long address, int length) throws IOException {
        if (Descriptors.isRealDescriptor(file)) {
            return DatagramDispatcher.write0(file, address, length);
        }
        var socket = udpSocketOf(file);
        return Transfers.write(
                address,
                length,
                (bytes, count) ->
                        translateDatagramResult(call(() -> socket.write(bytes, 0, count))));
    }
}
