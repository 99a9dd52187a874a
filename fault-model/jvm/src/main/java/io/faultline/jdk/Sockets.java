package io.faultline.jdk;

/// The network of a machine, as its operating system offers it to programs.
public interface Sockets {

    /// No machine has the name.
    int UNKNOWN = 0;

    /// The TCP port that `InetAddress.isReachable` probes when it has no privilege to use ICMP.
    int ECHO_PORT = 7;

    /// A new socket of TCP.
    TcpCalls tcp();

    /// A new socket of UDP.
    UdpCalls udp();

    /// The address by which others reach the machine.
    int address();

    /// The address of a name, or [#UNKNOWN].
    int lookup(String name);

    /// The name of an address; null if it has none.
    String name(int address);

    /// Starts a DNS query, and returns how long the caller must wait for it, in nanoseconds.
    long beginQuery();

    /// Ends a DNS query, and returns whether the server has answered. If so, [#lookup] or [#name]
    /// gives the answer.
    boolean endQuery();
}
