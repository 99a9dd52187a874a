package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.membership.MembershipGossip;
import io.faultline.model.membership.MembershipView;

import java.util.List;

/// The probes and responses of the view-based membership protocol, which carry the sender's view
/// and gossip. Faults treat them as heartbeats.
public sealed interface ViewMessage extends Message {

    /// The sender's index.
    int from();

    /// Orders messages that arrive at the same instant by sender index.
    @Override
    default PartitionId partition() {
        return new PartitionId(from());
    }

    @Override
    default MessageKind kind() {
        return MessageKind.HEARTBEAT;
    }

    /// A probe.
    ///
    /// @param round the round in which it is sent
    record Question(int from, long round, MembershipView view, List<MembershipGossip> news)
            implements ViewMessage {}

    /// The response to a probe.
    ///
    /// @param round the round of the probe
    record Answer(int from, long round, MembershipView view, List<MembershipGossip> news)
            implements ViewMessage {}
}
