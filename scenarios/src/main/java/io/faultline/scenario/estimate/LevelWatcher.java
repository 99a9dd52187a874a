package io.faultline.scenario.estimate;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.QuorumGone;

import java.util.Optional;

/// Stops a simulation when it reaches a given splitting level of a rare event ([RareEvent]). The
/// level is the number of shards that are down at once, which this listener counts from the trace.
final class LevelWatcher {

    private final RareEvent event;
    private final int targetLevel;
    private int shardsDown;
    private Optional<SimTime> reachedAt = Optional.empty();

    LevelWatcher(RareEvent event, int targetLevel) {
        this.event = event;
        this.targetLevel = targetLevel;
    }

    void onEntry(Trace.Entry entry) {
        switch (entry.what()) {
            case PartitionDown _ -> {
                shardsDown++;
                if (targetLevel < event.levels() || !event.isQuorumLoss()) {
                    onLevelReached(shardsDown, entry.time());
                }
            }
            case PartitionUp _ -> shardsDown--;
            case QuorumGone _ -> {
                if (event.isQuorumLoss()) {
                    onLevelReached(event.levels(), entry.time());
                }
            }
            default -> {}
        }
    }

    private void onLevelReached(int height, SimTime time) {
        if (reachedAt.isEmpty() && height >= targetLevel) {
            reachedAt = Optional.of(time);
            Kronos.stop();
        }
    }

    /// When the step was reached, if it was.
    Optional<SimTime> reachedAt() {
        return reachedAt;
    }
}
