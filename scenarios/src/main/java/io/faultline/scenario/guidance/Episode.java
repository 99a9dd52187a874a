package io.faultline.scenario.guidance;

import java.util.Optional;

/// An episode that a search has generated.
///
/// @param number as in the `episode` of its faults
/// @param prelude provokes the recovery in which the call of the trial occurs
/// @param trial empty for the fault that is injected even if no call occurs
public record Episode(int number, Optional<Trial> prelude, Optional<Trial> trial) {}
