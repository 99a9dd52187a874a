package io.faultline.model.runtime.net;

import io.faultline.linux.Invariants;
import io.faultline.linux.abi.SocketOption;
import io.faultline.model.network.SocketMessage.Flag;
import io.faultline.model.network.SocketMessage.Segment;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// The receiving half of a simulated TCP connection. It reassembles segments in order, buffers data
/// for the program, and computes the advertised window and the SACK blocks.
///
/// As with Linux's auto-tuning, the window grows as the program reads, from half the default of
/// `tcp_rmem` to half its maximum.
final class TcpReceiver {

    static final int INITIAL = 65_536;
    private static final int MOST = 3_145_728;
    private static final long NOWHERE = -1;
    private static final long[] NOTHING = {};

    private final ByteQueue arrived = new ByteQueue();
    private final NavigableMap<Long, Segment> early = new TreeMap<>();
    private final SocketOptionValues options;
    private final boolean grows;
    private int size;
    private int readSinceGrowth;
    private long next = NOWHERE;
    private long offered;
    private long end = NOWHERE;

    /// The number of unread bytes before the latest urgent byte; negative if none is unread.
    private int urgentMark = -1;

    TcpReceiver(SocketOptionValues options) {
        this.options = options;
        this.grows = !options.has(SocketOption.SO_RCVBUF);
        this.size = grows ? INITIAL : options.get(SocketOption.SO_RCVBUF);
    }

    /// Sets the first sequence number of the peer's data.
    void begin(long first) {
        next = first;
        offered = first;
    }

    /// The next expected sequence number.
    long next() {
        return next;
    }

    /// How many bytes the program can read.
    int available() {
        return urgentMark > 0 && !options.has(SocketOption.SO_OOBINLINE)
                ? urgentMark
                : arrived.size();
    }

    /// Whether the peer's FIN has been received in order.
    boolean hasEnded() {
        return end != NOWHERE && next > end;
    }

    /// Whether any segments have arrived out of order.
    boolean hasGap() {
        return !early.isEmpty();
    }

    /// The SACK blocks, as pairs of start and end.
    long[] beyond() {
        return early.isEmpty()
                ? NOTHING
                : early.values().stream()
                        .flatMapToLong(part -> LongStream.of(part.sequence(), part.end()))
                        .toArray();
    }

    /// Accepts a segment, and returns whether it advanced the expected sequence number.
    boolean take(Segment segment) {
        if (segment.end() <= next) {
            return false;
        }
        if (segment.sequence() > next) {
            early.putIfAbsent(segment.sequence(), segment);
            return false;
        }
        append(segment);
        while (!early.isEmpty() && early.firstKey() <= next) {
            var waited = early.pollFirstEntry().getValue();
            if (waited.end() > next) {
                append(waited);
            }
        }
        return true;
    }

    private void append(Segment segment) {
        Invariants.check(
                segment.sequence() <= next && next < segment.end(),
                "TCP delivers bytes in order, once and without gaps");
        int known = (int) (next - segment.sequence());
        var bytes = segment.bytes();
        arrived.add(known == 0 ? bytes : java.util.Arrays.copyOfRange(bytes, known, bytes.length));
        if (segment.flag() == Flag.FIN) {
            end = segment.end() - 1;
        }
        if (segment.flag() == Flag.URG) {
            urgentMark = arrived.size() - 1; // As on Linux, an earlier one becomes ordinary data.
            passUrgentMark();
        }
        next = segment.end();
    }

    /// Discards the urgent byte when it is next, unless the program wants it inline.
    private void passUrgentMark() {
        if (urgentMark == 0) {
            urgentMark = -1;
            if (!options.has(SocketOption.SO_OOBINLINE)) {
                arrived.take(1);
            }
        }
    }

    int read(byte[] to, int offset, int length) {
        int read = arrived.read(to, offset, urgentMark > 0 ? Math.min(length, urgentMark) : length);
        if (urgentMark > 0) {
            urgentMark -= read;
            passUrgentMark();
        }
        readSinceGrowth += read;
        if (grows && readSinceGrowth >= size && size < MOST) {
            size = Math.min(2 * size, MOST);
            readSinceGrowth = 0;
        }
        return read;
    }

    /// Returns the window to advertise now. Its right edge never moves back.
    long offer() {
        offered = Math.max(offered, next + Math.max(0, size - arrived.size()));
        return offered - next;
    }

    /// Whether a window update is due, because the free space is twice the advertised window.
    boolean hasNews() {
        long known = offered - next;
        long free = size - arrived.size();
        return free > 0 && 2 * known <= size && free >= 2 * known;
    }
}
