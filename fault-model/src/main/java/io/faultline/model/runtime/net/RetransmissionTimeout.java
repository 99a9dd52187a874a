package io.faultline.model.runtime.net;

/// How long TCP waits for an acknowledgement before it sends again (RFC 6298), with the bounds of
/// Linux: at least 200 ms more than a round trip takes, at most two minutes.
final class RetransmissionTimeout {

    static final long INITIAL = 1_000_000_000;
    static final long LEAST = 200_000_000;
    static final long MOST = 120_000_000_000L;

    private static final long UNKNOWN = -1;

    private long smoothed = UNKNOWN;
    private long variation;
    private int losses;

    /// A segment that was sent once has been acknowledged after so long.
    void measured(long roundTrip) {
        if (smoothed == UNKNOWN) {
            smoothed = roundTrip;
            variation = roundTrip / 2;
        } else {
            variation += (Math.abs(smoothed - roundTrip) - variation) / 4;
            smoothed += (roundTrip - smoothed) / 8;
        }
    }

    /// Nothing came in time: the next wait is twice as long.
    void expired() {
        losses++;
    }

    /// The other end answers again.
    void answered() {
        losses = 0;
    }

    long nanos() {
        long base = smoothed == UNKNOWN ? INITIAL : smoothed + Math.max(LEAST, 4 * variation);
        return base >= MOST >> Math.min(losses, 40) ? MOST : base << losses;
    }
}
