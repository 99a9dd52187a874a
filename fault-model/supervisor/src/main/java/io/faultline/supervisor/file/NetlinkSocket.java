package io.faultline.supervisor.file;

import io.faultline.jdk.Address;
import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// A simulated `rtnetlink(7)` socket, through which native guests list the host's two network
/// interfaces (`lo` and `eth0`) and their addresses.
public final class NetlinkSocket extends OpenFileDescription {
    private static final short NLMSG_DONE = 3;
    private static final short NLM_F_MULTI = 2;
    private static final short RTM_NEWLINK = 16;
    private static final short RTM_GETLINK = 18;
    private static final short RTM_NEWADDR = 20;
    private static final short RTM_GETADDR = 22;
    private static final short IFA_ADDRESS = 1;
    private static final short IFA_LOCAL = 2;

    /// Also `IFA_LABEL`.
    private static final short IFLA_IFNAME = 3;

    private static final int HEADER = 16;
    private static final byte AF_INET = 2;

    /// `IFF_UP` and `IFF_RUNNING`, with `IFF_LOOPBACK` or `IFF_BROADCAST`.
    private static final int LOOPBACK_FLAGS = 0x49;

    private static final int ETHERNET_FLAGS = 0x43;

    private final List<Interface> interfaces;
    private final int port;
    private byte[] reply = {};

    /// @param name padded with zeros to a multiple of four bytes
    private record Interface(int index, String name, int flags, int address) {}

    /// @param port the id of its process
    public NetlinkSocket(int address, int port, int flags) {
        super(flags | OpenFlags.READ_WRITE);
        this.port = port;
        interfaces =
                List.of(
                        new Interface(1, "lo\0\0", LOOPBACK_FLAGS, Address.LOOPBACK),
                        new Interface(2, "eth0\0\0\0\0", ETHERNET_FLAGS, address));
    }

    public int port() {
        return port;
    }

    @Override
    public int ready() {
        return reply.length > 0 ? IN | OUT : OUT;
    }

    @Override
    public int write(byte[] data) {
        ErrnoException.failIf(data.length < HEADER, Errno.EINVAL);
        var request = Abi.struct(data);
        short type = request.getShort(4);
        int sequence = request.getInt(8);
        var messages = Abi.struct(Abi.PAGE);
        for (var each : interfaces) {
            if (type == RTM_GETLINK) {
                append(messages, RTM_NEWLINK, sequence, link(each));
            } else if (type == RTM_GETADDR) {
                append(messages, RTM_NEWADDR, sequence, address(each));
            }
        }
        append(messages, NLMSG_DONE, sequence, Abi.struct(Integer.BYTES).putInt(0));
        reply = Arrays.copyOf(messages.array(), messages.position());
        return data.length;
    }

    private static ByteBuffer link(Interface each) {
        return withName(
                Abi.struct(64).putInt(0).putInt(each.index).putInt(each.flags).putInt(0), each);
    }

    private static ByteBuffer address(Interface each) {
        var body =
                Abi.struct(64)
                        .put(AF_INET)
                        .put((byte) Byte.SIZE)
                        .putShort((short) 0)
                        .putInt(each.index);
        for (short attribute : new short[] {IFA_ADDRESS, IFA_LOCAL}) {
            body.putShort((short) 8).putShort(attribute).putInt(Integer.reverseBytes(each.address));
        }
        return withName(body, each);
    }

    private static ByteBuffer withName(ByteBuffer body, Interface each) {
        var name = each.name.getBytes(StandardCharsets.US_ASCII);
        return body.putShort((short) (4 + each.name.indexOf('\0') + 1))
                .putShort(IFLA_IFNAME)
                .put(name);
    }

    private void append(ByteBuffer messages, short type, int sequence, ByteBuffer body) {
        messages.putInt(HEADER + body.position()).putShort(type).putShort(NLM_F_MULTI);
        messages.putInt(sequence).putInt(port).put(body.flip());
    }

    @Override
    public byte[] read(int limit) {
        ErrnoException.failIf(reply.length == 0, Errno.EAGAIN);
        var bytes = Arrays.copyOf(reply, Math.min(limit, reply.length));
        reply = new byte[0];
        return bytes;
    }

    @Override
    protected FileType type() {
        return FileType.SOCKET;
    }
}
