package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.abi.AddressFamily;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.ptrace.GuestText;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;

/// A simulated `rtnetlink(7)` socket, through which native guests list the host's network
/// interfaces and their addresses.
public final class NetlinkSocket extends GuestSocket {
    private static final short NLMSG_ERROR = 2;
    private static final short NLMSG_DONE = 3;
    private static final short NLM_F_MULTI = 2;
    private static final short RTM_NEWLINK = 16;
    private static final short RTM_GETLINK = 18;
    private static final short RTM_NEWADDR = 20;
    private static final short RTM_GETADDR = 22;

    /// Also `IFLA_ADDRESS`.
    private static final int IFA_ADDRESS = 1;

    private static final int IFA_LOCAL = 2;

    /// Also `IFA_LABEL`.
    private static final int IFLA_IFNAME = 3;

    private static final int IFLA_MTU = 4;
    private static final int HEADER_SIZE = 16;
    private static final int MAX_BODY_BYTES = 64;

    private final List<NetworkInterface> interfaces;
    private final int portId;
    private final IntSupplier unsupportedRequestHandler;
    private byte[] pendingReply = {};
    private int lastMessageLength;

    /// @param portId the id of its process
    /// @param unsupportedRequestHandler reports any other request, and returns its error number
    public NetlinkSocket(
            int address,
            int portId,
            int flags,
            IntSupplier unsupportedRequestHandler,
            Runnable listener) {
        super(flags, listener);
        this.portId = portId;
        this.unsupportedRequestHandler = unsupportedRequestHandler;
        interfaces = NetworkInterface.loopbackAndEthernet(address);
    }

    public int portId() {
        return portId;
    }

    @Override
    public AddressFamily family() {
        return AddressFamily.AF_NETLINK;
    }

    @Override
    public SocketType socketType() {
        return SocketType.RAW;
    }

    @Override
    public int lastMessageLength() {
        return lastMessageLength;
    }

    @Override
    public int readyEvents() {
        return pendingReply.length > 0 ? POLLIN | POLLOUT : POLLOUT;
    }

    @Override
    public int write(byte[] data) {
        ErrnoException.failIf(data.length < HEADER_SIZE, Errno.EINVAL);
        var request = Abi.structBuffer(data);
        short type = request.getShort(4);
        int sequence = request.getInt(8);
        var messages = Abi.structBuffer(Abi.PAGE_SIZE);
        if (type == RTM_GETLINK || type == RTM_GETADDR) {
            boolean wantsIpv6 =
                    data.length > HEADER_SIZE
                            && data[HEADER_SIZE] == AddressFamily.AF_INET6.number();
            for (var each : interfaces) {
                if (type == RTM_GETLINK) {
                    appendMessage(messages, RTM_NEWLINK, sequence, linkMessage(each));
                } else if (!wantsIpv6) {
                    appendMessage(messages, RTM_NEWADDR, sequence, addressMessage(each));
                }
            }
            appendMessage(
                    messages, NLMSG_DONE, sequence, Abi.structBuffer(Integer.BYTES).putInt(0));
        } else {
            appendMessage(
                    messages,
                    NLMSG_ERROR,
                    sequence,
                    Abi.structBuffer(MAX_BODY_BYTES)
                            .putInt(-unsupportedRequestHandler.getAsInt())
                            .put(data, 0, HEADER_SIZE));
        }
        pendingReply = Arrays.copyOf(messages.array(), messages.position());
        signalReadiness(POLLIN);
        return data.length;
    }

    private static ByteBuffer linkMessage(NetworkInterface each) {
        var body =
                Abi.structBuffer(MAX_BODY_BYTES)
                        .putShort((short) 0)
                        .putShort((short) each.hardwareType())
                        .putInt(each.index())
                        .putInt(each.flags())
                        .putInt(0);
        addAttribute(body, IFLA_IFNAME, GuestText.encode(each.name() + '\0'));
        addAttribute(body, IFLA_MTU, Abi.structBuffer(Integer.BYTES).putInt(each.mtu()).array());
        addAttribute(body, IFA_ADDRESS, each.hardwareAddress());
        return body;
    }

    private static ByteBuffer addressMessage(NetworkInterface each) {
        var body =
                Abi.structBuffer(MAX_BODY_BYTES)
                        .put((byte) AddressFamily.AF_INET.number())
                        .put((byte) NetworkInterface.PREFIX_LENGTH)
                        .putShort((short) 0)
                        .putInt(each.index());
        var address = ByteBuffer.allocate(Integer.BYTES).putInt(each.address()).array();
        addAttribute(body, IFA_ADDRESS, address);
        addAttribute(body, IFA_LOCAL, address);
        addAttribute(body, IFLA_IFNAME, GuestText.encode(each.name() + '\0'));
        return body;
    }

    private static void addAttribute(ByteBuffer body, int type, byte[] value) {
        body.putShort((short) (Integer.BYTES + value.length))
                .putShort((short) type)
                .put(value)
                .put(new byte[-value.length & Integer.BYTES - 1]);
    }

    private void appendMessage(ByteBuffer messages, short type, int sequence, ByteBuffer body) {
        messages.putInt(HEADER_SIZE + body.position()).putShort(type).putShort(NLM_F_MULTI);
        messages.putInt(sequence).putInt(portId).put(body.flip());
    }

    @Override
    public byte[] peek(int limit) {
        ErrnoException.failIf(pendingReply.length == 0, Errno.EAGAIN);
        lastMessageLength = pendingReply.length;
        return Arrays.copyOf(pendingReply, Math.min(limit, pendingReply.length));
    }

    @Override
    public byte[] read(int limit) {
        var bytes = peek(limit);
        pendingReply = new byte[0];
        return bytes;
    }
}
