package java.net;

import io.faultline.jdk.InPlaceOf;
import io.faultline.linux.Address;

import java.util.List;
import java.util.function.Predicate;

/// Replaces the native methods of `NetworkInterface`, so that a simulated host has two interfaces:
/// `lo`, and `eth0` with the host's simulated address.
public final class InterfaceCalls {

    private static final int LOOPBACK_INDEX = 1;
    private static final int ETHERNET_INDEX = 2;
    private static final int LOOPBACK_MTU = 65_536;
    private static final int ETHERNET_MTU = 1500;

    private InterfaceCalls() {}

    private static boolean isOutsideSimulation() {
        return ProgramThreads.jvm() == null;
    }

    private static List<NetworkInterface> simulatedInterfaces() {
        int address = ProgramThreads.jvm().platform().sockets().address();
        return List.of(
                createInterface("lo", LOOPBACK_INDEX, Address.LOOPBACK, null),
                createInterface(
                        "eth0",
                        ETHERNET_INDEX,
                        address,
                        new Inet4Address(null, address | 0xFFFFFF)));
    }

    /// Creates an interface. All hosts are in one /8 network.
    private static NetworkInterface createInterface(
            String name, int index, int host, Inet4Address everybody) {
        var address = new Inet4Address(null, host);
        var found = new NetworkInterface(name, index, new InetAddress[] {address});
        var binding = new InterfaceAddress();
        binding.address = address;
        binding.broadcast = everybody;
        binding.maskLength = Byte.SIZE;
        found.displayName = name;
        found.bindings = new InterfaceAddress[] {binding};
        found.childs = new NetworkInterface[0];
        return found;
    }

    private static NetworkInterface find(Predicate<NetworkInterface> which) {
        return simulatedInterfaces().stream().filter(which).findFirst().orElse(null);
    }

    @InPlaceOf(NetworkInterface.class)
    public static NetworkInterface[] getAll() throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.getAll()
                : simulatedInterfaces().toArray(NetworkInterface[]::new);
    }

    @InPlaceOf(NetworkInterface.class)
    public static NetworkInterface getByName0(String name) throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.getByName0(name)
                : find(it -> it.getName().equals(name));
    }

    @InPlaceOf(NetworkInterface.class)
    public static NetworkInterface getByIndex0(int index) throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.getByIndex0(index)
                : find(it -> it.getIndex() == index);
    }

    @InPlaceOf(NetworkInterface.class)
    public static NetworkInterface getByInetAddress0(InetAddress address) throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.getByInetAddress0(address)
                : find(it -> it.addrs[0].equals(address));
    }

    @InPlaceOf(NetworkInterface.class)
    public static boolean boundInetAddress0(InetAddress address) throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.boundInetAddress0(address)
                : getByInetAddress0(address) != null;
    }

    @InPlaceOf(NetworkInterface.class)
    public static boolean isUp0(String name, int index) throws SocketException {
        return !isOutsideSimulation() || NetworkInterface.isUp0(name, index);
    }

    @InPlaceOf(NetworkInterface.class)
    public static boolean isLoopback0(String name, int index) throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.isLoopback0(name, index)
                : index == LOOPBACK_INDEX;
    }

    @InPlaceOf(NetworkInterface.class)
    public static boolean supportsMulticast0(String name, int index) throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.supportsMulticast0(name, index)
                : index == ETHERNET_INDEX;
    }

    @InPlaceOf(NetworkInterface.class)
    public static boolean isP2P0(String name, int index) throws SocketException {
        return isOutsideSimulation() && NetworkInterface.isP2P0(name, index);
    }

    /// Returns a locally administered MAC address that embeds the IP address; `lo` has none.
    @InPlaceOf(NetworkInterface.class)
    @SuppressWarnings("PMD.ReturnEmptyCollectionRatherThanNull") // as the JDK does
    public static byte[] getMacAddr0(byte[] address, String name, int index)
            throws SocketException {
        if (isOutsideSimulation()) {
            return NetworkInterface.getMacAddr0(address, name, index);
        }
        int host = ProgramThreads.jvm().platform().sockets().address();
        return index == LOOPBACK_INDEX
                ? null
                : new byte[] {
                    2, 0, (byte) (host >> 24), (byte) (host >> 16), (byte) (host >> 8), (byte) host
                };
    }

    @InPlaceOf(NetworkInterface.class)
    public static int getMTU0(String name, int index) throws SocketException {
        return isOutsideSimulation()
                ? NetworkInterface.getMTU0(name, index)
                : index == LOOPBACK_INDEX ? LOOPBACK_MTU : ETHERNET_MTU;
    }
}
