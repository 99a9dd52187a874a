package io.faultline.model.detector;

/// Estimates when a shard's next heartbeat will arrive, from the arrival times and sequence numbers
/// of a sliding window of recent ones. [NfdE] and [Bertier] use it.
///
/// A heartbeat that a newer one has overtaken does not affect the estimate.
final class HeartbeatArrivals {

    private final long period;
    private final RecentValues offsets;
    private long newest;
    private long heard;
    private long expected;

    /// @param window the number of heartbeats in the estimate
    HeartbeatArrivals(long period, int window) {
        this.period = period;
        this.offsets = new RecentValues(window);
    }

    void begin(long now) {
        offsets.clear();
        newest = -1;
        heard = now;
        expected = now + period;
    }

    /// Records a sign of life other than a heartbeat. The next heartbeat is expected no earlier
    /// than one period later.
    void heard(long now) {
        heard = now;
        expected = Math.max(expected, now + period);
    }

    /// Records a heartbeat, and returns whether it is the newest so far.
    boolean heard(long now, long number) {
        heard = now;
        if (number <= newest) {
            return false;
        }
        newest = number;
        offsets.add(now - number * period);
        expected = Math.round(offsets.mean()) + (number + 1) * period;
        return true;
    }

    /// The time from the last sign of life to the expected next heartbeat.
    long untilNext() {
        return expected - heard;
    }

    /// The expected arrival time of the next heartbeat.
    long next() {
        return expected;
    }
}
