package io.faultline.model.runtime.net;

import io.faultline.kernel.entity.Kronos;
import io.faultline.linux.Invariants;
import io.faultline.linux.TcpInfo;
import io.faultline.model.network.SocketMessage.Flag;

import java.util.ArrayDeque;

/// The sending half of a simulated TCP connection. It buffers and segments data within the peer's
/// window and the [CongestionWindow], and retransmits segments that selective acknowledgements or a
/// timeout show to be lost.
final class TcpSender {

    /// How long a segment is retransmitted: Linux's `tcp_retries2`, 924.6 s.
    static final long PATIENCE = 924_600_000_000L;

    /// The same limit after the program has closed the socket: `tcp_orphan_retries`.
    static final long PATIENCE_OF_ORPHANS = 102_200_000_000L;

    private static final long NEVER = Long.MAX_VALUE;

    private final TcpConnection connection;
    private final int largest;
    private final ByteQueue unsent = new ByteQueue();
    private final ArrayDeque<Flight> flights = new ArrayDeque<>();
    private final RetransmissionTimeout timeout = new RetransmissionTimeout();
    private final CongestionWindow congestion;

    private long acknowledged;
    private long next;
    private long windowEnd;
    private long smallEnd;
    private long urgentEnd = NEVER;
    private long inFlight;
    private long sent;
    private long lastArrived;
    private long shortest = NEVER;
    private int lost;
    private long silentSince = NEVER;

    /// When the peer last acknowledged something new, or the wait for that began.
    private long stalledSince = NEVER;

    private long due = NEVER;
    private boolean ends;
    private boolean ended;

    /// A segment that is not yet cumulatively acknowledged. Its number is its position among all
    /// transmissions, including retransmissions.
    private static final class Flight {
        private final long from;
        private final long to;
        private final Flag flag;
        private final byte[] bytes;
        private long sentAt;
        private long number;
        private boolean isRepeated;
        private boolean isLost;
        private boolean hasArrived;

        Flight(long from, long to, Flag flag, byte[] bytes) {
            this.from = from;
            this.to = to;
            this.flag = flag;
            this.bytes = bytes;
        }

        long size() {
            return to - from;
        }
    }

    /// @param first the initial sequence number
    /// @param largest the maximum number of bytes in a segment
    TcpSender(TcpConnection connection, long first, int largest) {
        this.connection = connection;
        this.acknowledged = first;
        this.next = first;
        this.windowEnd = first + 1;
        this.smallEnd = first;
        this.largest = largest;
        this.congestion = new CongestionWindow(largest);
    }

    /// The next sequence number to send.
    long next() {
        return next;
    }

    /// The first byte that has not been acknowledged.
    long acknowledged() {
        return acknowledged;
    }

    /// The number of bytes that are unsent or unacknowledged.
    long held() {
        return unsent.size() + next - acknowledged;
    }

    /// The auto-tuned size of the send buffer.
    long room() {
        return 2 * congestion.bytes();
    }

    TcpInfo info(TcpInfo.State state) {
        return new TcpInfo(
                state,
                timeout.backoffs(),
                timeout.nanos(),
                timeout.roundTrip(),
                largest,
                congestion.bytes(),
                held(),
                unsent.size(),
                flights.size());
    }

    boolean hasEnded() {
        return ends;
    }

    /// Whether the peer has acknowledged everything, including the FIN.
    boolean isDone() {
        return ended && acknowledged == next;
    }

    void open() {
        depart(Flag.SYN, new byte[0]);
    }

    void add(byte[] bytes) {
        unsent.add(bytes);
        transmit();
    }

    /// Adds an urgent byte. There is one urgent pointer, so an earlier urgent byte that has not
    /// been sent becomes ordinary data.
    void addUrgent(byte value) {
        urgentEnd = next + unsent.size() + 1;
        add(new byte[] {value});
    }

    /// Sends a FIN after the remaining data.
    void end() {
        ends = true;
        transmit();
    }

    /// Sends as much as the windows allow.
    void transmit() {
        if (lost > 0 && !repeatLost()) {
            return;
        }
        while (unsent.size() > 0) {
            int size = (int) Math.min(Math.min(unsent.size(), largest), urgentEnd - next);
            long free = Math.min(windowEnd - next, congestion.bytes() - inFlight);
            if (free < size) {
                if (free <= 0 || !flights.isEmpty()) {
                    break;
                }
                size = (int) free;
            }
            boolean mayWait = urgentEnd == NEVER && !connection.sendsAtOnce();
            if (size < largest && smallEnd > acknowledged && mayWait) {
                break; // Nagle's algorithm (RFC 896): one small segment at a time.
            }
            departData(size);
            if (size < largest) {
                smallEnd = next;
            }
        }
        if (ends && !ended && unsent.size() == 0) {
            ended = true;
            depart(Flag.FIN, new byte[0]);
        }
        if (unsent.size() > 0 && flights.isEmpty() && due == NEVER) {
            expectAnswer(); // The window is closed.
        }
    }

    /// Retransmits lost segments, and returns whether all of them fitted into the window.
    private boolean repeatLost() {
        for (var flight : flights) {
            if (flight.isLost) {
                if (inFlight > 0 && inFlight + flight.size() > congestion.bytes()) {
                    return false;
                }
                repeat(flight);
            }
        }
        return true;
    }

    private void departData(int size) {
        boolean isUrgent = next + size == urgentEnd;
        if (isUrgent) {
            urgentEnd = NEVER;
        }
        depart(isUrgent ? Flag.URG : Flag.NONE, unsent.take(size));
    }

    private void depart(Flag flag, byte[] bytes) {
        int control = flag == Flag.SYN || flag == Flag.FIN ? 1 : 0;
        var flight = new Flight(next, next + bytes.length + control, flag, bytes);
        next = flight.to;
        inFlight += flight.size();
        flight.sentAt = Kronos.currentTime();
        flight.number = ++sent;
        flights.add(flight);
        connection.send(flight.from, flag, bytes);
        if (due == NEVER) {
            expectAnswer();
        }
    }

    private void repeat(Flight flight) {
        if (flight.isLost) {
            flight.isLost = false;
            lost--;
            inFlight += flight.size();
        }
        flight.isRepeated = true;
        flight.sentAt = Kronos.currentTime();
        flight.number = ++sent;
        connection.send(flight.from, flight.flag, flight.bytes);
    }

    /// Starts the retransmission timer.
    private void expectAnswer() {
        long now = Kronos.currentTime();
        stalledSince = Math.min(stalledSince, now);
        due =
                now
                        + Math.min(
                                timeout.nanos(),
                                Math.max(1, connection.userTimeout() - (now - stalledSince)));
        connection.wakeAt(due);
    }

    /// Processes an acknowledgement: its cumulative sequence number, SACK blocks and window.
    ///
    /// @param beyond the SACK blocks, as pairs of start and end
    void hear(long until, long[] beyond, long window) {
        if (until > acknowledged || until + window > windowEnd) {
            timeout.answered();
        }
        windowEnd = Math.max(windowEnd, until + window);
        silentSince = NEVER;
        if (until > acknowledged) {
            long count = until - acknowledged;
            acknowledged = until;
            while (!flights.isEmpty() && flights.getFirst().to <= until) {
                arrive(flights.removeFirst());
            }
            congestion.arrived(until, count);
            stalledSince = NEVER;
            expectAnswer();
        }
        if (beyond.length > 0) {
            arrive(beyond);
        }
        if (flights.isEmpty()) {
            due = NEVER;
            stalledSince = unsent.size() == 0 ? NEVER : stalledSince;
        }
        Invariants.check(acknowledged <= next, "TCP never has more acknowledged than sent");
        Invariants.check(
                inFlight >= 0
                        && inFlight <= next - (flights.isEmpty() ? next : flights.getFirst().from)
                        && lost >= 0
                        && lost <= flights.size(),
                "the bytes in flight and the lost segments are among the unacknowledged ones");
        transmit();
    }

    private void arrive(long[] beyond) {
        int part = 0;
        for (var flight : flights) {
            while (part < beyond.length && beyond[part + 1] < flight.to) {
                part += 2;
            }
            if (part == beyond.length) {
                break;
            }
            if (beyond[part] <= flight.from) {
                arrive(flight);
            }
        }
        for (var flight : flights) {
            if (flight.number < lastArrived && !flight.hasArrived && !flight.isLost) {
                congestion.lost(flight.from, inFlight, next);
                lose(flight);
            }
        }
    }

    /// Marks a segment as delivered. The network keeps segments in order, so any that was sent
    /// earlier and has not arrived is lost (RACK, RFC 8985).
    private void arrive(Flight flight) {
        if (flight.hasArrived) {
            return;
        }
        flight.hasArrived = true;
        if (flight.isLost) {
            flight.isLost = false;
            lost--;
        } else {
            inFlight -= flight.size();
        }
        long roundTrip = Kronos.currentTime() - flight.sentAt;
        if (!flight.isRepeated) {
            timeout.measured(roundTrip);
            shortest = Math.min(shortest, roundTrip);
        }
        if (roundTrip >= shortest) {
            lastArrived = Math.max(lastArrived, flight.number);
        }
    }

    private void lose(Flight flight) {
        flight.isLost = true;
        lost++;
        inFlight -= flight.size();
    }

    /// When the retransmission timer expires.
    long due() {
        return due;
    }

    /// Handles a retransmission timeout.
    ///
    /// @param patience how long to keep trying without a response
    /// @return false if the connection has timed out
    boolean expire(long patience) {
        long now = Kronos.currentTime();
        if (silentSince == NEVER) {
            silentSince = flights.isEmpty() ? now : flights.getFirst().sentAt;
        }
        if (now - silentSince >= patience || now - stalledSince >= connection.userTimeout()) {
            due = NEVER;
            return false;
        }
        timeout.expired();
        if (flights.isEmpty()) {
            connection.probe();
        } else {
            congestion.timedOut(inFlight, next);
            for (var flight : flights) {
                if (!flight.isLost && !flight.hasArrived) {
                    lose(flight);
                }
            }
            repeat(flights.getFirst());
        }
        expectAnswer();
        return true;
    }
}
