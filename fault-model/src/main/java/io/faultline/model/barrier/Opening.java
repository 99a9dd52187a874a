package io.faultline.model.barrier;

import io.faultline.model.Definition;

/// What opens a round, and so has its time-out begin to run.
public enum Opening {
    @Definition("a round starts when the first shard arrives")
    FIRST_ARRIVAL,
    @Definition(
            "a round starts when the previous round is released, or when the run starts; it ends by"
                    + " its timeout even if no shard arrives")
    RELEASE
}
