package io.faultline.model.barrier;

import io.faultline.model.Definition;

/// What becomes of a round when the time for it is over and a partition is missing.
public enum OnDeadline {
    @Definition(
            "the round is broken; missing shards are reported, and join the next round when they"
                    + " arrive")
    BREAK,
    @Definition(
            "the round proceeds with the shards that have arrived; none is reported, and a late"
                    + " shard skips waiting until it has caught up")
    PROCEED
}
