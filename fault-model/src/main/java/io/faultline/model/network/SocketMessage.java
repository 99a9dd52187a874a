package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;

/// What the machines of programs send each other for their sockets.
public sealed interface SocketMessage extends Message {

    /// They are about no partition, and come first among the messages of one instant.
    PartitionId NONE = new PartitionId(0);

    /// No segment has been acknowledged yet.
    long NOTHING = -1;

    @Override
    default PartitionId partition() {
        return NONE;
    }

    /// The IPv4 address of the destination.
    int to();

    /// What a segment says beside its data.
    enum Flag {
        NONE,
        /// The beginning of one direction of a connection.
        SYN,
        /// Its end.
        FIN,
        /// There is no such connection, or no longer.
        RST,
        /// The last byte of the segment is urgent data (RFC 6093).
        URG
    }

    /// A piece of a TCP connection (RFC 9293).
    ///
    /// @param from an IPv4 address and `fromPort`: where it comes from; `to` and `toPort` likewise
    /// @param sequence the place of its first byte in what its sender sends
    /// @param acknowledged the place of the byte that its sender waits for; [#NOTHING] if none
    /// @param beyond what its sender has got after that, since something between is missing: the
    ///   beginning and the end of each part (RFC 2018)
    /// @param window how many bytes the sender takes from `acknowledged` on
    /// @param course keeps what one end sends in order
    record Segment(
            int from,
            int fromPort,
            int to,
            int toPort,
            long sequence,
            long acknowledged,
            long[] beyond,
            long window,
            Flag flag,
            byte[] bytes,
            Course course)
            implements SocketMessage {

        /// Its connection sends it again, not the network.
        @Override
        public boolean isReliable() {
            return false;
        }

        /// How far it goes: SYN and FIN take the place of one byte each.
        public long end() {
            return sequence + bytes.length + (flag == Flag.SYN || flag == Flag.FIN ? 1 : 0);
        }

        public boolean acknowledges() {
            return acknowledged != NOTHING;
        }

        /// When it arrives if it cannot before a time, both in nanoseconds: later if it has to stay
        /// behind others.
        long arrival(long earliest) {
            return course.arrival(earliest);
        }

        @Override
        public String toString() {
            return "TCP " + fromPort + "->" + toPort + " " + flag + " " + sequence + ".." + end();
        }
    }

    /// A UDP datagram (RFC 768). It may be overtaken by later ones.
    record Datagram(int from, int fromPort, int to, int toPort, byte[] bytes)
            implements SocketMessage {

        @Override
        public String toString() {
            return "UDP " + fromPort + "->" + toPort + " " + bytes.length;
        }
    }

    /// No program listens on the port that a datagram was sent to (ICMP, RFC 792).
    ///
    /// @param to where the datagram came from, and `toPort`
    record PortUnreachable(int from, int fromPort, int to, int toPort) implements SocketMessage {}

    /// The way of the segments that one end of a connection sends. However long each takes, none
    /// overtakes another, as routers keep what belongs together in order.
    final class Course {
        private long last;

        private long arrival(long earliest) {
            last = Math.max(last, earliest);
            return last;
        }
    }
}
