package io.faultline.model.recovery;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// A recovery scope that restores a failed shard's entities in successive batches of a fixed size.
@Definition("the shard's entities are recovered `batch` at a time")
public record Rolling(
        @Setting("the number of entities recovered at a time") int batch,
        @Setting(
                        value =
                                "how long operations resume between batches; with 0, they stay"
                                        + " paused until the last batch is recovered",
                        byDefault = "0ms")
                Duration gap)
        implements Scope {

    public Rolling {
        Require.atLeast(1, "batch", batch);
        Require.notNegative("gap", gap);
    }

    @Override
    public int batchSize(int owned, int missing) {
        return Math.min(missing, batch);
    }

    @Override
    public boolean continuesAutomatically() {
        return true;
    }
}
