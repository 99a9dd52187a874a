package io.faultline.model.leadership;

import io.faultline.model.cluster.NodeId;

import java.util.Optional;

/// The persistent election state of a member, as Raft's `currentTerm` and `votedFor`. Both survive
/// a crash once they are stored.
final class VoterState {

    private long term;
    private Optional<NodeId> votedFor = Optional.empty();

    VoterState copy() {
        var copy = new VoterState();
        copy.term = term;
        copy.votedFor = votedFor;
        return copy;
    }

    long term() {
        return term;
    }

    /// Advances to a term seen in a message, if it is newer, and clears the vote.
    ///
    /// @return whether the term was newer
    boolean advanceTerm(long heard) {
        if (heard <= term) {
            return false;
        }
        term = heard;
        votedFor = Optional.empty();
        return true;
    }

    /// Starts the next term and votes for this member.
    void startCandidacy(NodeId self) {
        advanceTerm(term + 1);
        votedFor = Optional.of(self);
    }

    /// Votes for a candidate, unless this term's vote has gone to another.
    ///
    /// @return whether the candidate has the vote
    boolean tryVoteFor(NodeId candidate) {
        if (votedFor.isEmpty()) {
            votedFor = Optional.of(candidate);
        }
        return votedFor.get().equals(candidate);
    }
}
