package io.faultline.linux;

/// The network stack of a simulated host, as programs see it: it creates TCP and UDP sockets and
/// resolves host names.
public interface Sockets {

    /// The result of [#lookup] for an unknown name.
    int UNKNOWN_HOST = 0;

    /// The TCP port that `InetAddress.isReachable` probes when it has no privilege to use ICMP.
    int ECHO_PORT = 7;

    /// Creates a TCP socket.
    TcpCalls tcp();

    /// Creates a UDP socket.
    UdpCalls udp();

    /// The host's IPv4 address.
    int address();

    /// The address of a host's own name, or [#UNKNOWN_HOST].
    int lookup(String name);

    /// The addresses of an alias, in the order of one answer; empty if the name is no alias.
    int[] lookupAlias(String name);

    /// Reports that a program has asked for the address of a name that no host has.
    void unresolved(String name);

    /// The name of an address; null if it has none.
    String name(int address);

    /// Starts a DNS query, and returns how long the caller must wait for it, in nanoseconds.
    long beginQuery();

    /// Ends a DNS query, and returns whether the server has answered. If so, a lookup or [#name]
    /// gives the answer.
    boolean endQuery();
}
