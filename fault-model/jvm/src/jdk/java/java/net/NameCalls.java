package java.net;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Platform;
import io.faultline.linux.Address;
import io.faultline.linux.Sockets;

import sun.net.PortConfig;
import sun.nio.ch.BlockingCall;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Replaces the C library's name resolver for simulated programs: a lookup tries the host's
/// `/etc/hosts`, then the simulated DNS. The JDK's address cache and resolver providers run
/// unchanged above it.
public final class NameCalls {

    private static final String RESOLVER_CLASS = "java.net.Inet4AddressImpl";
    private static final String JNDI_DNS_PACKAGE = "com.sun.jndi.dns.";

    private NameCalls() {}

    private static Platform platform() {
        return ProgramThreads.jvm().platform();
    }

    private static List<HostsEntry> hostsFileEntries() {
        return HostsEntry.parse(ProgramThreads.outside(platform()::hostsFileText));
    }

    @InPlaceOf(type = "java.net.InetAddressImpl", forPrograms = true)
    public static String getLocalHostName(Object resolver) {
        return platform().hostName();
    }

    /// `getaddrinfo`.
    @InPlaceOf(type = RESOLVER_CLASS, forPrograms = true)
    public static InetAddress[] lookupAllHostAddr(Object resolver, String name)
            throws UnknownHostException {
        var found = new ArrayList<InetAddress>();
        for (var entry : hostsFileEntries()) {
            var address = new Inet4Address(name, entry.address);
            if (entry.name.equalsIgnoreCase(name) && !found.contains(address)) {
                found.add(address);
            }
        }
        if (found.isEmpty()) {
            for (int address : queryDns(name)) {
                found.add(new Inet4Address(name, address));
            }
        }
        return found.toArray(new InetAddress[0]);
    }

    private static int[] queryDns(String name) throws UnknownHostException {
        boolean isLocal =
                name.equalsIgnoreCase("localhost") || name.equalsIgnoreCase(platform().hostName());
        if (!isLocal && !awaitDnsResponse()) {
            throw new UnknownHostException(name + ": Temporary failure in name resolution");
        }
        var sockets = platform().sockets();
        int[] aliased = ProgramThreads.outside(() -> sockets.lookupAlias(name));
        if (aliased.length > 0) {
            return aliased;
        }
        int host = sockets.lookup(name);
        if (host == Sockets.UNKNOWN_HOST) {
            ProgramThreads.outside(() -> {
                sockets.unresolved(name);
                return null;
            });
            throw new UnknownHostException(name + ": Name or service not known");
        }
        return new int[] {host};
    }

    /// Waits for a DNS query, and returns whether it has succeeded.
    private static boolean awaitDnsResponse() {
        var sockets = platform().sockets();
        BlockingCall.blockFor(ProgramThreads.outside(sockets::beginQuery));
        return ProgramThreads.outside(sockets::endQuery);
    }

    /// `getnameinfo`.
    @InPlaceOf(type = "java.net.InetAddressImpl", forPrograms = true)
    public static String getHostByAddr(Object resolver, byte[] address)
            throws UnknownHostException {
        if (address.length != Integer.BYTES) {
            throw new UnknownHostException();
        }
        int host = ByteBuffer.wrap(address).getInt();
        for (var entry : hostsFileEntries()) {
            if (entry.address == host) {
                return entry.name;
            }
        }
        var sockets = platform().sockets();
        boolean isLocal = Address.isLoopback(host) || host == sockets.address();
        var name =
                isLocal || awaitDnsResponse()
                        ? ProgramThreads.outside(() -> sockets.name(host))
                        : null;
        if (name == null) {
            throw new UnknownHostException();
        }
        return name;
    }

    /// JNDI's DNS provider picks source ports from this range, which must not be the real host's.
    @InPlaceOf(value = PortConfig.class, in = JNDI_DNS_PACKAGE)
    public static int getLower() {
        return 32_768;
    }

    @InPlaceOf(value = PortConfig.class, in = JNDI_DNS_PACKAGE)
    public static int getUpper() {
        return 60_999;
    }

    /// Names belong to no domain.
    @InPlaceOf(type = "sun.net.dns.ResolverConfigurationImpl", forPrograms = true)
    public static String fallbackDomain0() {
        return "";
    }
}
