package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;

/// The messages of the peer-to-peer recovery protocol, which has no coordinator. All are
/// unreliable: the protocol retries, and the network does not retransmit.
public sealed interface PeerMessage extends Message {

    /// The sender's index in the cluster.
    int peer();

    /// Orders messages that arrive at the same instant by peer index, since peers have no rank.
    @Override
    default PartitionId partition() {
        return new PartitionId(peer());
    }

    /// A peer's heartbeat.
    record PeerHeartbeat(int peer) implements PeerMessage {}

    /// A probe of whether the receiver is alive.
    record PeerProbe(int peer) implements PeerMessage {}

    /// Gossips the sender's membership view.
    record PeerGossip(int peer, NetworkView view) implements PeerMessage {}

    /// Accuses another peer of cheating.
    ///
    /// @param number the sequence number among the sender's accusations, which identifies
    ///   duplicates
    record PeerStrike(int peer, int accused, long number) implements PeerMessage {}

    /// Replicates a newly appended operation.
    ///
    /// @param log the sender's log, which ends with that operation
    record PeerOperation(int peer, OperationLog log) implements PeerMessage {}

    /// Describes the sender's log, for comparison.
    ///
    /// @param retreats how many times the sender has rolled back to a checkpoint
    /// @param view the sender's membership view
    /// @param asks whether the sender wants the receiver's summary in return
    record PeerSummary(int peer, OperationLog log, int retreats, NetworkView view, boolean asks)
            implements PeerMessage {}

    /// Requests the receiver's log.
    record PeerLogRequest(int peer) implements PeerMessage {}

    /// Transfers the sender's log.
    ///
    /// @param retreats as in [PeerSummary]
    record PeerLog(int peer, OperationLog log, int retreats) implements PeerMessage {}
}
