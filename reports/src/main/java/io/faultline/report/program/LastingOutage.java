package io.faultline.report.program;

import io.faultline.report.timeline.Interval;

/// The calls of a client that still fail when its system must have recovered.
///
/// @param span from the last fault to the last call
public record LastingOutage(String client, Interval span) {}
