package io.faultline.model.runtime.net;

/// How much one end of a connection may have on its way before it hears that something has arrived:
/// slow start, congestion avoidance and recovery (RFC 5681), with ten segments at the start (RFC
/// 6928).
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

    /// More has arrived.
    ///
    /// @param until up to where
    /// @param count how many bytes that is
    void arrived(long until, long count) {
        if (bytes < threshold) {
            bytes += Math.min(count, segment);
        } else if (until > recovered) {
            bytes += Math.max(1, (long) segment * segment / bytes);
        }
    }

    /// Something is lost. What else is lost of what was on its way by then, does not count.
    ///
    /// @param place where that was
    /// @param inFlight how many bytes were on their way
    /// @param sent the end of what was sent
    void lost(long place, long inFlight, long sent) {
        if (place >= recovered) {
            halve(inFlight);
            bytes = threshold;
            recovered = sent;
        }
    }

    /// Nothing has arrived for a long time.
    void timedOut(long inFlight, long sent) {
        halve(inFlight);
        bytes = segment;
        recovered = sent;
    }

    private void halve(long inFlight) {
        threshold = Math.max(inFlight / 2, 2L * segment);
    }
}
