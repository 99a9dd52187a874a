package io.faultline.model.quorum;

import io.faultline.model.Definition;

/// One more than may fail when a minority may: `t + 1` of `n = 2t + 1`, as committees count their
/// votes. Of two members, one is enough.
@Definition("(n − 1) / 2 + 1 of n shards")
public record TolerancePlusOne() implements Quorum {
    @Override
    public int needed(int total) {
        return (total - 1) / 2 + 1;
    }
}
