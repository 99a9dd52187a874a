package io.faultline.model.runtime.net;

/// The congestion control of a simulated TCP sender: slow start, congestion avoidance and loss
/// recovery (RFC 5681), with an initial window of ten segments (RFC 6928).
final class CongestionWindow {

    private static final int INITIAL = 10;

    private final int segment;
    private long bytes;
    private long threshold = Long.MAX_VALUE;
    private long recovered;

    /// @param segment the maximum number of bytes in a segment
    CongestionWindow(int segment) {
        this.segment = segment;
        this.bytes = (long) INITIAL * segment;
    }

    long bytes() {
        return bytes;
    }

    /// Grows the window for newly acknowledged data.
    ///
    /// @param until the acknowledged sequence number
    /// @param count the number of newly acknowledged bytes
    void arrived(long until, long count) {
        if (bytes < threshold) {
            bytes += Math.min(count, segment);
        } else if (until > recovered) {
            bytes += Math.max(1, (long) segment * segment / bytes);
        }
    }

    /// Shrinks the window after a loss, at most once for the data that is in flight.
    ///
    /// @param place the sequence number of the lost segment
    /// @param inFlight the number of bytes in flight
    /// @param sent the next sequence number to send
    void lost(long place, long inFlight, long sent) {
        if (place >= recovered) {
            halve(inFlight);
            bytes = threshold;
            recovered = sent;
        }
    }

    /// Returns to slow start after a retransmission timeout.
    void timedOut(long inFlight, long sent) {
        halve(inFlight);
        bytes = segment;
        recovered = sent;
    }

    private void halve(long inFlight) {
        threshold = Math.max(inFlight / 2, 2L * segment);
    }
}
