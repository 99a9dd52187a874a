package io.faultline.model.recovery;

import io.faultline.model.Definition;

/// A recovery scope that restores all of a failed shard's entities at once.
@Definition("all of a shard's entities are recovered at once")
public record Whole() implements Scope {

    @Override
    public int batchSize(int owned, int missing) {
        return missing;
    }

    @Override
    public boolean continuesAutomatically() {
        return false;
    }
}
