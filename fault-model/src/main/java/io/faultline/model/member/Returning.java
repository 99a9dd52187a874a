package io.faultline.model.member;

import io.faultline.model.observation.MemberObserved.Comeback;

import java.time.Duration;

/// The policy by which a member that has fenced itself rejoins the cluster once the cause is gone.
public sealed interface Returning permits AtOnce, OnProbation, AsNew, ByMerging {

    /// The policy's name in observations.
    Comeback rejoinKind();

    /// The time that rejoining itself takes.
    ///
    /// @param entities how many entities the member owned
    default Duration rejoinDuration(int entities) {
        return Duration.ZERO;
    }
}
