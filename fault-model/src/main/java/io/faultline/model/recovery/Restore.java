package io.faultline.model.recovery;

import io.faultline.model.Definition;
import io.faultline.model.Part;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.checkpoint.CheckpointSettings;

import java.time.Duration;
import java.util.List;

/// A recovery strategy in which the failed shard rolls back to a checkpoint on its node's disk and
/// loses all later work. No entities move to other shards.
@Definition("the shard rolls back to a checkpoint and loses all later work; no entities move")
public record Restore(
        @Setting(value = "how checkpoints are written and read", byDefault = "{}")
                CheckpointSettings checkpoints,
        @Setting(
                        value = "the timeout for an attempt; overrides the recovery's `timeout`",
                        byDefault = "5m")
                Duration timeout)
        implements Strategy {

    public Restore {
        Require.positive("timeout", timeout);
    }

    @Override
    public List<Level> levels(RecoverySettings settings) {
        return List.of(Level.restoring(timeout));
    }

    @Override
    public List<Part> parts() {
        return List.of(checkpoints);
    }
}
