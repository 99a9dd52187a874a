package io.faultline.supervisor.file;

import io.faultline.linux.Address;

import java.nio.ByteBuffer;
import java.util.List;

/// One of the two network interfaces of a simulated host.
///
/// @param flags as `SIOCGIFFLAGS` reports them
/// @param hardwareType an `ARPHRD_` constant
public record NetworkInterface(
        int index, String name, int flags, int address, int mtu, int hardwareType) {
    /// The length of the network prefix, which is that of 127.0.0.0/8 and 10.0.0.0/8.
    public static final int PREFIX_LENGTH = 8;

    public static final int NETMASK = -1 << Integer.SIZE - PREFIX_LENGTH;

    /// `IFF_UP` and `IFF_RUNNING`, with `IFF_LOOPBACK`, or `IFF_BROADCAST` and `IFF_MULTICAST`.
    private static final int LOOPBACK_FLAGS = 0x49;

    private static final int ETHERNET_FLAGS = 0x1043;
    private static final int ARPHRD_ETHER = 1;
    private static final int ARPHRD_LOOPBACK = 772;

    /// `lo` and `eth0`.
    public static List<NetworkInterface> loopbackAndEthernet(int address) {
        return List.of(
                new NetworkInterface(
                        1, "lo", LOOPBACK_FLAGS, Address.LOOPBACK, 65_536, ARPHRD_LOOPBACK),
                new NetworkInterface(2, "eth0", ETHERNET_FLAGS, address, 1500, ARPHRD_ETHER));
    }

    /// The interface through which a host reaches a peer.
    public static NetworkInterface forPeer(int peer, int ownAddress) {
        return loopbackAndEthernet(ownAddress).get(Address.isLoopback(peer) ? 0 : 1);
    }

    /// Zeros for `lo`; else derived from the IP address, as Docker does.
    public byte[] hardwareAddress() {
        var bytes = ByteBuffer.allocate(6);
        return (hardwareType == ARPHRD_LOOPBACK
                        ? bytes
                        : bytes.putShort((short) 0x0242).putInt(address))
                .array();
    }
}
