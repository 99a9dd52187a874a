package io.faultline.kernel.process;

import io.faultline.kernel.SimTime;

/// The reason carried by an [io.faultline.kernel.Interruption] when a request with a higher
/// priority has preempted the event's units of a [Resource].
///
/// @param resource the preempted resource
/// @param places the number of lost units: all that were acquired together
/// @param since when the units were acquired
public record Preemption(Resource resource, int places, SimTime since) {}
