package io.faultline.model.detector;

/// Estimates when a shard's next heartbeat will arrive, from the arrival times and sequence numbers
/// of a sliding window of recent ones. [NfdE] and [Bertier] use it.
///
/// A heartbeat that a newer one has overtaken does not affect the estimate.
final class HeartbeatArrivals {

    private final long periodNanos;
    private final RecentValues arrivalOffsets;
    private long newestSequenceNumber;
    private long heard;
    private long expectedArrival;

    /// @param window the number of heartbeats in the estimate
    HeartbeatArrivals(long periodNanos, int window) {
        this.periodNanos = periodNanos;
        this.arrivalOffsets = new RecentValues(window);
    }

    void restartAt(long now) {
        arrivalOffsets.clear();
        newestSequenceNumber = -1;
        heard = now;
        expectedArrival = now + periodNanos;
    }

    /// Records a sign of life other than a heartbeat. The next heartbeat is expected no earlier
    /// than one period later.
    void heard(long now) {
        heard = now;
        expectedArrival = Math.max(expectedArrival, now + periodNanos);
    }

    /// Records a heartbeat, and returns whether it is the newest so far.
    boolean heard(long now, long number) {
        heard = now;
        if (number <= newestSequenceNumber) {
            return false;
        }
        newestSequenceNumber = number;
        arrivalOffsets.add(now - number * periodNanos);
        expectedArrival = Math.round(arrivalOffsets.mean()) + (number + 1) * periodNanos;
        return true;
    }

    /// The time from the last sign of life to the expected next heartbeat.
    long nanosUntilNext() {
        return expectedArrival - heard;
    }

    /// The expected arrival time of the next heartbeat.
    long nextArrivalTime() {
        return expectedArrival;
    }
}
