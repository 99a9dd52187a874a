package io.faultline.model.quorum;

import io.faultline.model.Definition;

/// All but those that may be Byzantine: `n - f` of `n = 3f + 1` (Lamport, Shostak and Pease, "The
/// Byzantine generals problem", ACM TOPLAS 4(3), 1982).
@Definition("n − (n − 1) / 3 of n shards")
public record Bft2f1() implements Quorum {
    @Override
    public int needed(int total) {
        return total - (total - 1) / 3;
    }
}
