package io.faultline.report.metric;

import io.faultline.kernel.Trace;

/// Adds up for how long how many of how many were in some state.
final class WeightedTime {

    // Microseconds, lest a thousand partitions overflow in a hundred days.
    private static final long NANOS = 1000;

    private final TagFilter filter;
    private long since;
    private long some;
    private long all;
    private long hits;
    private long of;

    /// @param filter which time counts
    WeightedTime(TagFilter filter) {
        this.filter = filter;
    }

    /// From this entry on, `some` of `all` are in the state.
    void be(Trace.Entry entry, int some, int all) {
        if (some != this.some || all != this.all) {
            long passed = passed(entry.time().nanos());
            hits += passed * this.some;
            of += passed * this.all;
            since = entry.time().nanos();
            this.some = some;
            this.all = all;
        }
    }

    private long passed(long now) {
        return filter.overlap(since / NANOS * NANOS, now / NANOS * NANOS) / NANOS;
    }

    Ratio share() {
        long passed = passed(filter.now().nanos());
        return new Ratio(hits + passed * some, of + passed * all);
    }
}
