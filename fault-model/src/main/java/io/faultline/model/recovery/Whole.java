package io.faultline.model.recovery;

import io.faultline.model.Definition;

/// All of its entities come back together.
@Definition("all of a shard's entities are recovered at once")
public record Whole() implements Scope {

    @Override
    public int next(int owned, int missing) {
        return missing;
    }

    @Override
    public boolean goesOn() {
        return false;
    }
}
