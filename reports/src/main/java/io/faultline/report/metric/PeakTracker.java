package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;

/// How high a number gets that goes up and down; what began before the part of the run that counts
/// counts in it.
final class PeakTracker {

    private final TagFilter filter;
    private long now;
    private long most;
    private SimTime since = SimTime.ZERO;

    /// @param filter which time counts
    PeakTracker(TagFilter filter) {
        this.filter = filter;
    }

    /// From this entry on the number is another.
    void reach(Trace.Entry entry, long number) {
        most = mostUntil(entry.time());
        if (number > now && filter.takes(entry)) {
            most = Math.max(most, number);
        }
        now = number;
        since = entry.time();
    }

    private long mostUntil(SimTime time) {
        return filter.overlap(since.nanos(), time.nanos()) > 0 ? Math.max(most, now) : most;
    }

    Most most() {
        return new Most(mostUntil(filter.now()));
    }
}
