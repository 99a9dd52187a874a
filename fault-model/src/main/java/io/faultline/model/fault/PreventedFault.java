package io.faultline.model.fault;

import io.faultline.model.observation.Observed.OwnObservation;

/// A fault has tested the programs, and changed nothing because they behaved so as to prevent it.
///
/// @param fault its position in the scenario
/// @param reason what the programs did, without a full stop
public record PreventedFault(int fault, String reason) implements OwnObservation {
    @Override
    public String toString() {
        return "fault " + fault + " is prevented: " + reason;
    }
}
