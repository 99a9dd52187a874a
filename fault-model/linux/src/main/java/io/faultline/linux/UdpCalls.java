package io.faultline.linux;

/// The non-blocking system calls specific to a simulated UDP socket. Reads and writes transfer
/// whole datagrams, and a read truncates one that does not fit into the buffer.
public interface UdpCalls extends SocketCalls {

    /// Sends a datagram to an address.
    ///
    /// @return the number of bytes
    int send(byte[] from, int offset, int length, Address to);

    /// The source address of the last datagram read.
    Address lastSender();

    /// Joins or leaves a multicast group.
    ///
    /// @return 0, or a negated [Errno]
    int setMulticastMembership(int group, boolean joins);

    /// Removes the association with a peer.
    void disconnect();
}
