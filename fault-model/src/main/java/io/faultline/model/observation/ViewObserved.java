package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.QUORUM;
import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;

import java.util.List;

/// What is observed of members that agree on views: who belongs to the group.
public sealed interface ViewObserved extends OfPart {

    /// @param view its number; views count from 1
    /// @param members how many it has
    /// @param left who is in it no longer
    /// @param joined who is new in it, or has started anew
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

    /// @param units how many things
    @Definition(
            "a member learns what runs on another member's node, or announces what runs on its own")
    record ProcessRegistered(NodeId node, NodeId process, int units) implements ViewObserved {}

    @Definition("a member removes its record of what ran on a node that has left the view")
    record ProcessUnregistered(NodeId node, NodeId process) implements ViewObserved {}

    /// @param number counts its broadcasts
    /// @param units how many things run anywhere
    @Definition("a leader broadcasts the topology (what runs on which node) to all members")
    @Sentence(about = QUORUM, value = "{node} sends topology broadcast {number} with {units entry}")
    record TopologyBroadcast(NodeId node, long number, int units) implements ViewObserved {}

    @Definition("a topology broadcast arrives after a gap, as a duplicate, or late")
    @Sentence(about = QUORUM, value = "broadcast {number} from {from} reaches {node} {how}")
    record TopologyFlawed(NodeId node, NodeId from, long number, Flaw flaw)
            implements ViewObserved {

        /// How it arrives, in words.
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
        /// One or more before it did not arrive.
        GAP,
        /// It came before, or a later one did; it is ignored.
        REPEATED,
        /// It was on its way for too long.
        LATE
    }

    /// What became of a question to those who decide for all.
    ///
    /// @param node of the member that asked
    /// @param number counts what it has asked
    /// @param view the number of the view in which it asked
    /// @param votes how many votes counted
    @Definition(
            "a proposal is approved, rejected, aborted or timed out; an approved proposal is later"
                    + " done or outdated")
    @Sentence(about = QUORUM, value = "proposal {number} of {node} in view {view} is {outcome}")
    record ProposalDecided(NodeId node, long number, long view, Outcome outcome, int votes)
            implements ViewObserved {}

    /// What can become of it.
    enum Outcome {
        /// Enough have said yes.
        APPROVED,
        /// Enough have said no.
        REJECTED,
        /// There was another view before enough had voted alike.
        ABORTED,
        /// Too few have voted alike in time.
        TIMED_OUT,
        /// What was approved is done.
        DONE,
        /// What was approved is not done, since there has been another view in between.
        OUTDATED
    }
}
