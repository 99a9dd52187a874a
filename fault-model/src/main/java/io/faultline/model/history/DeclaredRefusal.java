package io.faultline.model.history;

import io.faultline.model.observation.Observed.OwnObservation;

/// A declared client says that the call of its latest line certainly had no effect.
///
/// @param isOutage whether it got no connection or a server error, as opposed to a refusal that may
///   be correct
public record DeclaredRefusal(boolean isOutage) implements OwnObservation {
    @Override
    public String toString() {
        return isOutage ? "found the service unavailable" : "was declined by the service";
    }
}
