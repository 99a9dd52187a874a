package io.faultline.model.quorum;

import io.faultline.model.Definition;

/// Half of all partitions or more. When an even number splits into equal halves, both are quorums.
@Definition("⌈n / 2⌉ of n shards, so two halves can both have a quorum")
public record HalfOrMore() implements Quorum {
    @Override
    public int needed(int total) {
        return Math.ceilDiv(total, 2);
    }
}
