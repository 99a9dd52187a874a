package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;

import java.util.List;

/// The messages of the gossip failure detector, with which members exchange heartbeat counters.
///
/// Members are identified by index. `partition` is the shard of the receiving member.
public sealed interface GossipMessage extends Message {

    @Override
    default MessageKind kind() {
        return MessageKind.HEARTBEAT;
    }

    /// A heartbeat counter.
    ///
    /// @param member the member that it belongs to
    /// @param incarnation the incarnation of the member's node
    /// @param number the heartbeats since the node started; 0 if there was none
    record Beat(int member, int incarnation, long number) {

        public boolean isNewerThan(Beat other) {
            return incarnation > other.incarnation
                    || incarnation == other.incarnation && number > other.number;
        }
    }

    /// Starts an exchange by listing the sender's counters.
    ///
    /// @param newest the latest heartbeat that the sender knows of each member
    record Digest(PartitionId partition, int from, List<Beat> newest) implements GossipMessage {}

    /// Responds to a digest with newer counters, and requests those on which the sender is behind.
    record Reply(PartitionId partition, int from, List<Beat> newer, List<Integer> wanted)
            implements GossipMessage {}

    /// Pushes heartbeat counters to the receiver.
    record News(PartitionId partition, List<Beat> beats) implements GossipMessage {}
}
