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

    private final long view;
    private final List<Integer> committee;
    private final int votesNeeded;
    private final Set<Integer> voters = new HashSet<>(); // counted, never iterated
    private int yesVotes;

    /// @param view the number of the view in which the proposal was made
    /// @param committee the members that may vote
    /// @param votesNeeded how many equal votes decide
    public VoteTally(long view, List<Integer> committee, int votesNeeded) {
        this.view = view;
        this.committee = committee;
        this.votesNeeded = votesNeeded;
    }

    /// Counts a vote.
    ///
    /// @return the decision, if one has been reached
    public Optional<Boolean> vote(int member, long view, boolean isYes) {
        if (view == this.view && committee.contains(member) && voters.add(member)) {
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
    public int votes() {
        return voters.size();
    }

    /// The number of the view in which the proposal was made.
    public long view() {
        return view;
    }
}
