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

    private final RareEvent peril;
    private final int step;
    private int down;
    private Optional<SimTime> reached = Optional.empty();

    LevelWatcher(RareEvent peril, int step) {
        this.peril = peril;
        this.step = step;
    }

    void see(Trace.Entry entry) {
        switch (entry.what()) {
            case PartitionDown _ -> {
                down++;
                if (step < peril.steps() || !peril.isQuorumLoss()) {
                    reach(down, entry.time());
                }
            }
            case PartitionUp _ -> down--;
            case QuorumGone _ -> {
                if (peril.isQuorumLoss()) {
                    reach(peril.steps(), entry.time());
                }
            }
            default -> {}
        }
    }

    private void reach(int height, SimTime time) {
        if (reached.isEmpty() && height >= step) {
            reached = Optional.of(time);
            Kronos.stop();
        }
    }

    /// When the step was reached, if it was.
    Optional<SimTime> reached() {
        return reached;
    }
}
