package io.faultline.model.runtime.net;

/// The retransmission timeout (RTO) of a simulated TCP sender, computed as in RFC 6298 with Linux's
/// bounds: at least 200 ms more than a round trip, and at most two minutes.
final class RetransmissionTimeout {

    static final long INITIAL = 1_000_000_000;
    static final long LEAST = 200_000_000;
    static final long MOST = 120_000_000_000L;

    private static final long UNKNOWN = -1;

    private long smoothed = UNKNOWN;
    private long variation;
    private int losses;

    /// Adds a round-trip sample from a segment that was not retransmitted.
    void measured(long roundTrip) {
        if (smoothed == UNKNOWN) {
            smoothed = roundTrip;
            variation = roundTrip / 2;
        } else {
            variation += (Math.abs(smoothed - roundTrip) - variation) / 4;
            smoothed += (roundTrip - smoothed) / 8;
        }
    }

    /// Doubles the timeout after it has expired.
    void expired() {
        losses++;
    }

    /// Resets the backoff.
    void answered() {
        losses = 0;
    }

    int backoffs() {
        return losses;
    }

    /// The smoothed round-trip time; 0 before the first sample.
    long roundTrip() {
        return Math.max(0, smoothed);
    }

    long nanos() {
        long base = smoothed == UNKNOWN ? INITIAL : smoothed + Math.max(LEAST, 4 * variation);
        return base >= MOST >> Math.min(losses, 40) ? MOST : base << losses;
    }
}
