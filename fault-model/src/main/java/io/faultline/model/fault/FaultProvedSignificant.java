package io.faultline.model.fault;

import io.faultline.model.observation.Observed.OwnObservation;

/// An injection that seemed negligible has turned out not to be.
public record FaultProvedSignificant(int fault, int occurrence) implements OwnObservation {
    @Override
    public String toString() {
        return "fault " + fault + " is no longer negligible";
    }
}
