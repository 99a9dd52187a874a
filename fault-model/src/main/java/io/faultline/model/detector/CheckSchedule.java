package io.faultline.model.detector;

/// The periodic schedule on which a failure monitor checks for silent shards. With a period of 0 it
/// checks continuously.
///
/// @param periodNanos in nanoseconds
/// @param phaseNanos the offset of the checks from the start of the run
record CheckSchedule(long periodNanos, long phaseNanos) {

    CheckSchedule(long periodNanos) {
        this(periodNanos, 0);
    }

    /// Returns the time of the first check at or after an instant.
    long firstCheckAtOrAfter(long instant) {
        return periodNanos == 0
                ? instant
                : Math.ceilDiv(instant - phaseNanos, periodNanos) * periodNanos + phaseNanos;
    }
}
