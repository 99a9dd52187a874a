package io.faultline.model.recovery;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Setting;

/// How long the phases of an attempt take.
public record PhaseDurations(
        @Setting(value = "the time to confirm that the shard has failed", byDefault = "50ms")
                Distribution detecting,
        @Setting(
                        value = "the time to move the shard's entities to the surviving shards",
                        byDefault = "100ms")
                Distribution redistributing,
        @Setting(value = "the time to balance the load", byDefault = "75ms")
                Distribution rebalancing,
        @Setting(value = "the time to check that nothing was lost or duplicated", byDefault = "0ms")
                Distribution validating) {

    Distribution of(RecoveryPhase phase) {
        return switch (phase) {
            case DETECTING -> detecting;
            case REDISTRIBUTING -> redistributing;
            case REBALANCING -> rebalancing;
            case VALIDATING -> validating;
            case COMPLETE, FAILED -> throw new IllegalArgumentException(phase + " takes no time");
        };
    }
}
