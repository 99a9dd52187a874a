package io.faultline.model.network;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.PartitionId;

import java.util.Optional;
import java.util.SortedMap;

/// The messages of the leaderless, quorum-replicated key-value store: reads and writes between
/// clients and replicas, and anti-entropy between replicas.
public sealed interface ReplicaMessage extends Message {

    /// A version of a key.
    ///
    /// @param number the sequence number of the write; a higher one is newer
    /// @param since the time of the write, in nanoseconds of virtual time
    record Version(long number, long since) {

        /// The version of a replica that has no value.
        public static final Version NOTHING = new Version(-1, 0);

        /// Whether it is newer than another.
        public boolean isNewerThan(Version other) {
            return number > other.number;
        }
    }

    /// A client's read or write of a key at one replica.
    ///
    /// @param client the address for the response
    /// @param number the sequence number of the request; 0 if no response is wanted
    /// @param written the version to write; empty for a read
    /// @param deadline when the client gives up, in nanoseconds of virtual time
    record Request(
            PartitionId partition,
            Endpoint client,
            long number,
            int key,
            Optional<Version> written,
            long deadline)
            implements ReplicaMessage {
        @Override
        public MessageKind kind() {
            return written.isPresent() ? MessageKind.KEY_WRITE : MessageKind.KEY_READ;
        }

        @Override
        public boolean isReliable() {
            return Kronos.currentTime() < deadline;
        }
    }

    /// A replica's response.
    ///
    /// @param version the replica's newest version
    record Answer(Request request, Version version) implements ReplicaMessage {
        @Override
        public PartitionId partition() {
            return request.partition();
        }

        @Override
        public boolean isReliable() {
            return request.isReliable();
        }
    }

    /// An anti-entropy message with the sender's versions of the keys that both shards replicate.
    ///
    /// @param isQuestion whether the receiver should reply with its newer versions
    record Comparison(
            PartitionId partition,
            PartitionId from,
            SortedMap<Integer, Version> versions,
            boolean isQuestion)
            implements ReplicaMessage {}
}
