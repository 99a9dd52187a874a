package io.faultline.model.membership;

/// An event that members gossip in the Fireflies-style membership protocol: an accusation, a
/// rebuttal, a join request or a vote. Events are modelled as signed, so they cannot be forged.
public sealed interface MembershipGossip {

    /// The member that the event is about.
    int member();

    /// Reports that a member does not respond to its monitor on a ring.
    ///
    /// @param note the number of the accused member's latest known note
    /// @param round the round of the accusation
    record Accusation(int member, int by, int ring, long note, long round)
            implements MembershipGossip {}

    /// A member's rebuttal of the accusations against it.
    ///
    /// @param number the sequence number of the member's notes
    /// @param disabled a bit mask of the rings on which it cannot be accused until the next view
    record Note(int member, long number, long disabled) implements MembershipGossip {}

    /// A request to join the next view.
    ///
    /// @param note a sequence number, shared with [Note]
    record Join(int member, long note) implements MembershipGossip {}

    /// A committee member's vote for the next view change.
    ///
    /// @param view the number of the current view
    /// @param round the round of the vote; only votes of the same round count together
    record Vote(int member, long view, long round, ViewChange change) implements MembershipGossip {}
}
