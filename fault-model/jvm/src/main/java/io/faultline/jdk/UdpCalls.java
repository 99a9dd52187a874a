package io.faultline.jdk;

/// The system calls on a socket of UDP, which reads and writes whole datagrams: what there is no
/// room for is cut off.
public interface UdpCalls extends SocketCalls {

    /// Sends a datagram somewhere.
    ///
    /// @return how many bytes that is
    int send(byte[] from, int offset, int length, Address to);

    /// Where the datagram came from that was read last.
    Address sender();

    /// Has it receive what is sent to a group of machines, or no longer.
    ///
    /// @return 0, or a number of [Errno] with a minus before it
    int join(int group, boolean joins);

    /// Has it send anywhere and receive from everywhere again.
    void disconnect();
}
