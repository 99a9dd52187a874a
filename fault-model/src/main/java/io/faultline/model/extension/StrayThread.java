package io.faultline.model.extension;

import io.faultline.model.observation.Observed.OwnObservation;

/// The trace event for a thread started by a custom actor that is not a `Program`. Such a thread
/// runs outside the simulation, so its behaviour is neither controlled nor recorded.
///
/// @param place the source line that started the thread
public record StrayThread(String place) implements OwnObservation {}
