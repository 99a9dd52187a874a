package io.faultline.model.history;

import io.faultline.model.observation.Observed.OwnObservation;

/// The completion event of a call that definitely failed: it had no effect and never will (Jepsen's
/// `:fail`). An indeterminate call, such as one that timed out, has no completion event.
///
/// @param call the sequence number from [Called]
public record Refused(int call) implements OwnObservation {

    @Override
    public String toString() {
        return "call %s was refused".formatted(call);
    }
}
