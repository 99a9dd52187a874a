package io.faultline.linux;

/// The state of a simulated TCP socket, as `TCP_INFO` and `/proc/net/tcp` report it (`tcp(7)`).
///
/// @param retransmissions the timeouts since the peer last acknowledged something
/// @param retransmissionTimeoutNanos the retransmission timeout in nanoseconds
/// @param roundTripNanos the smoothed round-trip time in nanoseconds; 0 if it is not known
/// @param unacknowledgedBytes the bytes that are written but not acknowledged, including
///   `unsentBytes`
/// @param segmentsInFlight the segments that are sent but not acknowledged; for a listener, the
///   connections that wait for `accept`
public record TcpInfo(
        State state,
        int retransmissions,
        long retransmissionTimeoutNanos,
        long roundTripNanos,
        int segmentSize,
        long congestionWindow,
        long unacknowledgedBytes,
        long unsentBytes,
        int segmentsInFlight) {
    /// The states of RFC 9293, in the order of Linux's numbers.
    public enum State {
        ESTABLISHED,
        SYN_SENT,
        SYN_RECV,
        FIN_WAIT1,
        FIN_WAIT2,
        TIME_WAIT,
        CLOSE,
        CLOSE_WAIT,
        LAST_ACK,
        LISTEN,
        CLOSING;

        public int number() {
            return ordinal() + 1;
        }
    }

    /// The default maximum segment size of RFC 9293.
    private static final int DEFAULT_MSS = 536;

    /// The state of a socket without a connection.
    public static TcpInfo unconnected(State state, int waiting) {
        return new TcpInfo(state, 0, 0, 0, DEFAULT_MSS, 0, 0, 0, waiting);
    }

    /// Whether `getpeername` succeeds.
    public boolean hasPeer() {
        return state != State.CLOSE && state != State.SYN_SENT && state != State.LISTEN;
    }
}
