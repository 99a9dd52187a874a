package io.faultline.model.detector.swim;

/// A SWIM membership update: the gossiped claim that a member is alive, suspected or dead.
///
/// @param member the index of the member that the update is about
/// @param incarnation that member's incarnation number, which it raises to refute a suspicion
/// @param by the index of the member that originated the update
public record MembershipUpdate(int member, SwimStatus standing, int incarnation, int by) {}
