package io.faultline.model.quorum;

import io.faultline.model.Definition;

/// More than half of all partitions: no two quorums can exist side by side.
@Definition("n / 2 + 1 of n shards: more than half")
public record StrictMajority() implements Quorum {
    @Override
    public int needed(int total) {
        return total / 2 + 1;
    }
}
