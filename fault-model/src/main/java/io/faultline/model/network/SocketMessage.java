package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;

/// The TCP segments, UDP datagrams and ICMP errors that the hosts of simulated programs exchange.
public sealed interface SocketMessage extends Message {

    /// Packets belong to no shard, and come first among the messages of one instant.
    PartitionId NO_SHARD = new PartitionId(0);

    /// No segment has been acknowledged yet.
    long NO_ACK = -1;

    @Override
    default PartitionId partition() {
        return NO_SHARD;
    }

    /// The IPv4 address of the destination.
    int to();

    /// The control flag of a segment.
    enum Flag {
        NONE,
        /// Opens one direction of a connection.
        SYN,
        /// Closes one direction of a connection.
        FIN,
        /// Rejects or aborts a connection.
        RST,
        /// The last byte of the segment is urgent data (RFC 6093).
        URG
    }

    /// A TCP segment (RFC 9293).
    ///
    /// @param from the source IPv4 address; `to` is the destination
    /// @param sequence the sequence number of the first byte
    /// @param acknowledged the next sequence number that the sender expects; [#NO_ACK] if none
    /// @param beyond the SACK blocks, as pairs of start and end (RFC 2018)
    /// @param window how many bytes the sender accepts from `acknowledged` on
    /// @param course keeps the segments of one direction in order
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

        /// TCP retransmits a lost segment, so the simulated network does not.
        @Override
        public boolean isReliable() {
            return false;
        }

        /// The sequence number after this segment. SYN and FIN each count as one byte.
        public long endSequence() {
            return sequence + bytes.length + (flag == Flag.SYN || flag == Flag.FIN ? 1 : 0);
        }

        public boolean acknowledges() {
            return acknowledged != NO_ACK;
        }

        /// Returns the arrival time in nanoseconds: `earliest`, or later to stay behind earlier
        /// segments.
        long arrivalTime(long earliest) {
            return course.arrivalTime(earliest);
        }

        @Override
        public String toString() {
            return "TCP "
                    + fromPort
                    + "->"
                    + toPort
                    + " "
                    + flag
                    + " "
                    + sequence
                    + ".."
                    + endSequence();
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

    /// An ICMP port unreachable error: no program listens on a datagram's port (RFC 792).
    ///
    /// @param to the address from which the datagram came
    record PortUnreachable(int from, int fromPort, int to, int toPort) implements SocketMessage {}

    /// The network path of one direction of a connection. It keeps segments in FIFO order whatever
    /// their latencies, as routers do for one flow.
    final class Course {
        private long lastArrivalTime;

        private long arrivalTime(long earliest) {
            lastArrivalTime = Math.max(lastArrivalTime, earliest);
            return lastArrivalTime;
        }
    }
}
