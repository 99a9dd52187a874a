package io.faultline.model.detector.swim;

import io.faultline.kernel.random.RandomStream;

/// Decides how many times a SWIM member gossips a membership update before dropping it.
@FunctionalInterface
public interface RetransmitLimit {

    /// Returns whether the update should be sent again.
    ///
    /// @param told how many times the update has been sent
    /// @param members the size of the group
    boolean shouldRetransmit(int told, int members, RandomStream random);
}
