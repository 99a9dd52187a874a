package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/// Collects duration samples for a latency metric by tracking, per key, the intervals in which a
/// condition holds (for example, a circuit breaker is open). An interval that is still open counts
/// up to the run's last observation, so that a permanent outage is not missed.
///
/// @param <K> identifies the subject of the condition
final class IntervalTracker<K> implements Supplier<Samples> {

    private final TagFilter tagFilter;
    private final BiPredicate<K, Trace.Entry> filter;
    private final Samples closedIntervals = new Samples();
    private final Map<K, Trace.Entry> openSince = new LinkedHashMap<>();
    private boolean includesZeroLength = true;

    /// @param filter selects intervals by their key and the trace entry that opened them
    IntervalTracker(TagFilter tagFilter, BiPredicate<K, Trace.Entry> filter) {
        this.tagFilter = tagFilter;
        this.filter = filter;
    }

    /// Omits zero-length intervals.
    IntervalTracker<K> omitZeroLength() {
        includesZeroLength = false;
        return this;
    }

    /// Records whether the condition holds for a key from this entry on.
    void update(K of, boolean so, Trace.Entry entry) {
        if (so) {
            openSince.putIfAbsent(of, entry);
        } else {
            var since = openSince.remove(of);
            if (since != null) {
                addIntervalSample(closedIntervals, of, since, entry.time());
            }
        }
    }

    /// Returns the durations so far, including those of open intervals.
    @Override
    public Samples get() {
        var all = Samples.merge(List.of(closedIntervals));
        openSince.forEach((of, since) -> addIntervalSample(all, of, since, tagFilter.now()));
        return all;
    }

    private void addIntervalSample(Samples to, K of, Trace.Entry since, SimTime until) {
        if (tagFilter.takes(until)
                && filter.test(of, since)
                && (includesZeroLength || until.isAfter(since.time()))) {
            to.add(until.since(since.time()).toNanos());
        }
    }
}
