package io.faultline.model.leadership;

import io.faultline.model.Definition;

/// The rule by which [ViewOrder] leadership picks the leader from a membership view.
public enum Precedence {
    @Definition(
            "the member with the smallest hash of its identity and the view number. Leadership is"
                + " spread evenly over the members, so the leader changes with almost every view")
    RING_HASH,
    @Definition("the member with the lowest id")
    SORTED_ID,
    @Definition(
            "the member with the lowest id, elected when the leader is lost. If the leader is lost"
                    + " within `pause` of the previous election, there is no leader until the view"
                    + " changes or something is registered")
    ELECTION,
    @Definition("the member with the lowest id, determined by passing messages around a ring")
    RING_ELECTION
}
