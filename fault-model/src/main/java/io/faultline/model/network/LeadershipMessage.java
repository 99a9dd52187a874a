package io.faultline.model.network;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;

import java.util.List;
import java.util.SortedMap;

/// The messages of the leader election protocols, between members and with the lease store. Most
/// are unreliable: the protocol retries, and the network does not retransmit.
public sealed interface LeadershipMessage extends Message {

    /// The sender, or the member that the message is about.
    NodeId member();

    /// Orders messages that arrive at the same instant by member index, since members have no rank.
    @Override
    default PartitionId partition() {
        var name = member().name();
        boolean isNumbered = name.startsWith("n");
        return new PartitionId(isNumbered ? Integer.parseInt(name.substring(1)) : 0);
    }

    /// A candidate's request for a vote.
    ///
    /// @param trial whether this is a pre-vote
    record VoteRequest(NodeId member, long term, boolean trial) implements LeadershipMessage {}

    /// The response to a vote request.
    ///
    /// @param term the voter's latest term
    /// @param asked the term of the request
    /// @param trial whether this is a pre-vote
    record Vote(NodeId member, long term, long asked, boolean trial, boolean granted)
            implements LeadershipMessage {}

    /// A leader's heartbeat.
    record LeaderHeartbeat(NodeId member, long term) implements LeadershipMessage {}

    /// Acknowledges a leader's heartbeat.
    ///
    /// @param term the sender's latest term
    record LeaderAck(NodeId member, long term) implements LeadershipMessage {}

    /// Replicates a log entry, and also counts as a heartbeat.
    ///
    /// @param number the sequence number among the leader's entries
    record LogEntry(NodeId member, long term, long number) implements LeadershipMessage {

        /// The protocol does not resend this message.
        @Override
        public boolean isReliable() {
            return true;
        }
    }

    /// Acknowledges that a log entry is stored.
    record LogAck(NodeId member, long term, long number) implements LeadershipMessage {

        /// The protocol does not resend this message.
        @Override
        public boolean isReliable() {
            return true;
        }
    }

    /// A heartbeat from one member to the others.
    ///
    /// @param term the sender's latest term
    /// @param leads whether the sender leads in that term
    record MemberHeartbeat(NodeId member, long term, boolean leads) implements LeadershipMessage {}

    /// Announces that a leader has taken office, so that its followers can obey its coordinator.
    record LeaderAnnounced(NodeId member, long term) implements LeadershipMessage {

        /// The protocol does not resend this message.
        @Override
        public boolean isReliable() {
            return true;
        }
    }

    /// A candidate's id on its way around the ring, in the [algorithm of Chang and
    /// Roberts](https://en.wikipedia.org/wiki/Chang_and_Roberts_algorithm).
    ///
    /// @param view the number of the view that the election is for
    record Candidacy(NodeId member, long view) implements LeadershipMessage {}

    /// Lists the units that run on a member's node.
    record Registration(NodeId member, List<String> units) implements LeadershipMessage {}

    /// The leader's broadcast of what runs on each node.
    ///
    /// @param number the sequence number of the broadcast
    /// @param sent the send time, in nanoseconds on the leader's clock
    record TopologyUpdate(
            NodeId member, long number, long sent, SortedMap<NodeId, List<String>> entries)
            implements LeadershipMessage {}

    /// Asks a committee member to vote on a proposal.
    ///
    /// @param number the sequence number among the proposer's proposals
    /// @param view the number of the view in which the committee decides
    /// @param isSound whether honest members vote for it
    record Proposal(NodeId member, long number, long view, boolean isSound)
            implements LeadershipMessage {}

    /// A committee member's vote.
    ///
    /// @param number the number of the proposal
    /// @param view as in [Proposal]
    record Ballot(NodeId member, long number, long view, boolean isYes)
            implements LeadershipMessage {}

    /// Requests or renews the lease.
    ///
    /// @param number the sequence number of the request, which identifies stale responses
    record LeaseRequest(NodeId member, long number) implements LeadershipMessage {}

    /// The lease store's response.
    ///
    /// @param member the current holder
    /// @param term the fencing token, which increases with each new grant
    /// @param number the number of the request
    record LeaseAnswer(NodeId member, long term, long number) implements LeadershipMessage {}

    /// A new leader's request for a member's state.
    record StateRequest(NodeId member, long term) implements LeadershipMessage {}

    /// Stands for a member's report to a new leader of what its shards own and replicate.
    ///
    /// @param term the term of the request
    record StateReply(NodeId member, long term) implements LeadershipMessage {}
}
