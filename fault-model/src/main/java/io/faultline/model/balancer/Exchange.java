package io.faultline.model.balancer;

import io.faultline.model.Definition;

/// Who gives entities to whom in a round of balancing.
public enum Exchange {
    @Definition(
            "the most loaded shard sends to the least loaded, the second most loaded to the second"
                    + " least loaded, and so on")
    HEAVIEST_TO_LIGHTEST,
    @Definition(
            "in round k (counted from 0), each shard balances its load with the shard whose rank"
                    + " differs in bit k. After ⌈log₂ P⌉ rounds, it has exchanged with every shard,"
                    + " directly or indirectly")
    BUTTERFLY
}
