package io.faultline.model.effect;

import io.faultline.model.observation.Observed.OwnObservation;

/// The system has settled after a step, and its effects are not those of the baseline. The
/// [EffectReport] says whether a fault is the cause.

public record EffectsDiffer(String test, String step) implements OwnObservation {
    @Override
    public String toString() {
        return "sees other effects of " + step + " from " + test + " than before the faults";
    }
}
