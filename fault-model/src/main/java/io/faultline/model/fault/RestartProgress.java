package io.faultline.model.fault;

import io.faultline.model.observation.Observed.OwnObservation;

/// A step of a rolling [Restart].
///
/// @param awaited the node that must come back before it goes on; empty once it has finished
/// @param remaining how many nodes it has not stopped yet
public record RestartProgress(int fault, int occurrence, String awaited, int remaining)
        implements OwnObservation {
    @Override
    public String toString() {
        return "fault "
                + fault
                + (awaited.isEmpty() ? " has restarted all nodes" : " waits for " + awaited);
    }
}
