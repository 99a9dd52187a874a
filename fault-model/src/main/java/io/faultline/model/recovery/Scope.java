package io.faultline.model.recovery;

import java.time.Duration;

/// The setting for how many of a failed shard's entities a recovery restores: all at once, only a
/// fraction, or in batches.
public sealed interface Scope permits Whole, Partial, Rolling {

    /// The number of entities in the next batch.
    ///
    /// @param owned how many entities the shard owns
    /// @param missing how many of them are unavailable
    int batchSize(int owned, int missing);

    /// Whether further batches follow automatically.
    boolean continuesAutomatically();

    /// How long operations resume between batches.
    default Duration gap() {
        return Duration.ZERO;
    }
}
