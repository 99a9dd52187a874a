package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.QUORUM;
import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;

import java.util.List;

/// Trace events about view-based group membership: installed views, accusations, the process
/// registry and committee proposals.
public sealed interface ViewObserved extends OfPart {

    /// @param view the number of the view, from 1
    /// @param members the size of the view
    /// @param left the members that were removed
    /// @param joined the members that are new or have restarted
    @Definition("a member installs a new view; lists the members that left and joined")
    record ViewInstalled(
            NodeId node, long view, int members, List<NodeId> left, List<NodeId> joined)
            implements ViewObserved {}

    @Definition("a member's view has stayed unchanged long enough to count as stable")
    record ViewStable(NodeId node, long view) implements ViewObserved {}

    @Definition("a member gets no response from a member that it monitors")
    @Sentence(about = STATUS, value = "{node} gets no response from {member} and accuses it")
    record MemberAccused(NodeId node, NodeId member) implements ViewObserved {}

    @Definition("a member rebuts an accusation by another member")
    @Sentence(about = STATUS, value = "{node} rebuts the accusation by {by}")
    record AccusationRebutted(NodeId node, NodeId by) implements ViewObserved {}

    /// @param units the number of units that run on the node
    @Definition(
            "a member learns what runs on another member's node, or announces what runs on its own")
    record ProcessRegistered(NodeId node, NodeId process, int units) implements ViewObserved {}

    @Definition("a member removes its record of what ran on a node that has left the view")
    record ProcessUnregistered(NodeId node, NodeId process) implements ViewObserved {}

    /// @param number the sequence number of the broadcast
    /// @param units the number of units in the whole cluster
    @Definition("a leader broadcasts the topology (what runs on which node) to all members")
    @Sentence(about = QUORUM, value = "{node} sends topology broadcast {number} with {units entry}")
    record TopologyBroadcast(NodeId node, long number, int units) implements ViewObserved {}

    @Definition("a topology broadcast arrives after a gap, as a duplicate, or late")
    @Sentence(about = QUORUM, value = "broadcast {number} from {from} reaches {node} {how}")
    record TopologyFlawed(NodeId node, NodeId from, long number, Flaw flaw)
            implements ViewObserved {

        /// The phrase that describes the flaw.
        String how() {
            return switch (flaw) {
                case GAP -> "after a gap";
                case REPEATED -> "as a duplicate or after a newer one";
                case LATE -> "late";
            };
        }
    }

    /// What is wrong with a broadcast.
    enum Flaw {
        /// At least one earlier broadcast was lost.
        GAP,
        /// The broadcast is a duplicate or is stale, and is ignored.
        REPEATED,
        /// The broadcast was in transit for too long.
        LATE
    }

    /// The outcome of a proposal to a committee.
    ///
    /// @param node the proposer's node
    /// @param number the sequence number among the proposer's proposals
    /// @param view the number of the view in which it was proposed
    /// @param votes the number of valid votes
    @Definition(
            "a proposal is approved, rejected, aborted or timed out; an approved proposal is later"
                    + " done or outdated")
    @Sentence(about = QUORUM, value = "proposal {number} of {node} in view {view} is {outcome}")
    record ProposalDecided(NodeId node, long number, long view, Outcome outcome, int votes)
            implements ViewObserved {}

    /// The outcome of a proposal.
    enum Outcome {
        /// A quorum voted yes.
        APPROVED,
        /// A quorum voted no.
        REJECTED,
        /// The view changed before a quorum was reached.
        ABORTED,
        /// No quorum was reached in time.
        TIMED_OUT,
        /// The approved proposal was executed.
        DONE,
        /// The approved proposal was not executed, because the view had changed.
        OUTDATED
    }
}
