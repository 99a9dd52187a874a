package io.faultline.kernel.process;

import io.faultline.kernel.RunningEvent;

/// A simulation event's request for a number of units (`units`) of a [Resource].
///
/// @param priority a lower value is served first, and may preempt holders with a higher value
/// @param requester the requesting event; null if the resource is not preemptive, or outside an
///   event
record ResourceRequest(int units, int priority, RunningEvent requester) {}
