package io.faultline.model.detector;

/// The periodic schedule on which a failure monitor checks for silent shards. With a period of 0 it
/// checks continuously.
///
/// @param period in nanoseconds
/// @param phase the offset of the checks from the start of the run
record CheckSchedule(long period, long phase) {

    CheckSchedule(long period) {
        this(period, 0);
    }

    /// Returns the time of the first check at or after an instant.
    long firstCheckAtOrAfter(long instant) {
        return period == 0 ? instant : Math.ceilDiv(instant - phase, period) * period + phase;
    }
}
