package io.faultline.model.membership;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The tally of a committee's votes on one proposal, kept by the proposer.
///
/// Only the first vote of each committee member counts. Votes from other members or from another
/// view are ignored.
public final class VoteTally {

    private final long viewNumber;
    private final List<Integer> committee;
    private final int votesNeeded;
    private final Set<Integer> voters = new HashSet<>(); // counted, never iterated
    private int yesVotes;

    /// @param viewNumber the number of the view in which the proposal was made
    /// @param committee the members that may vote
    /// @param votesNeeded how many equal votes decide
    public VoteTally(long viewNumber, List<Integer> committee, int votesNeeded) {
        this.viewNumber = viewNumber;
        this.committee = committee;
        this.votesNeeded = votesNeeded;
    }

    /// Counts a vote.
    ///
    /// @return the decision, if one has been reached
    public Optional<Boolean> recordVote(int member, long view, boolean isYes) {
        if (view == this.viewNumber && committee.contains(member) && voters.add(member)) {
            yesVotes += isYes ? 1 : 0;
        }
        return decision();
    }

    /// The decision, if one has been reached.
    public Optional<Boolean> decision() {
        if (yesVotes >= votesNeeded) {
            return Optional.of(true);
        }
        return voters.size() - yesVotes >= votesNeeded ? Optional.of(false) : Optional.empty();
    }

    /// The number of valid votes.
    public int voteCount() {
        return voters.size();
    }

    /// The number of the view in which the proposal was made.
    public long viewNumber() {
        return viewNumber;
    }
}
