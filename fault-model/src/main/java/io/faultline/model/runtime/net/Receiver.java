package io.faultline.model.runtime.net;

import io.faultline.model.network.SocketMessage.Flag;
import io.faultline.model.network.SocketMessage.Segment;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// What one end of a connection has received, in order, and how much more it takes.
///
/// The window grows with what the program reads, from half of the middle number of `tcp_rmem` to
/// half of the last, as the buffers of Linux do.
final class Receiver {

    static final int INITIAL = 65_536;
    private static final int MOST = 3_145_728;
    private static final long NOWHERE = -1;
    private static final long[] NOTHING = {};

    private final ByteQueue arrived = new ByteQueue();
    private final NavigableMap<Long, Segment> early = new TreeMap<>();
    private final boolean grows;
    private int size;
    private int readSinceGrowth;
    private long next = NOWHERE;
    private long offered;
    private long end = NOWHERE;

    /// @param size how many bytes it keeps for the program at most; 0 if it may grow
    Receiver(int size) {
        this.grows = size == 0;
        this.size = grows ? INITIAL : size;
    }

    /// The other end begins there.
    void begin(long first) {
        next = first;
        offered = first;
    }

    /// The byte that it waits for.
    long next() {
        return next;
    }

    /// How many bytes the program can read.
    int available() {
        return arrived.size();
    }

    /// Whether nothing more comes after what can be read.
    boolean hasEnded() {
        return end != NOWHERE && next > end;
    }

    /// Whether it waits for something before what it has.
    boolean hasGap() {
        return !early.isEmpty();
    }

    /// What it has beyond that: the beginning and the end of each part.
    long[] beyond() {
        return early.isEmpty()
                ? NOTHING
                : early.values().stream()
                        .flatMapToLong(part -> LongStream.of(part.sequence(), part.end()))
                        .toArray();
    }

    /// @return whether that was what it waited for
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
        int known = (int) (next - segment.sequence());
        var bytes = segment.bytes();
        arrived.add(known == 0 ? bytes : java.util.Arrays.copyOfRange(bytes, known, bytes.length));
        if (segment.flag() == Flag.FIN) {
            end = segment.end() - 1;
        }
        next = segment.end();
    }

    int read(byte[] to, int offset, int length) {
        int read = arrived.read(to, offset, length);
        readSinceGrowth += read;
        if (grows && readSinceGrowth >= size && size < MOST) {
            size = Math.min(2 * size, MOST);
            readSinceGrowth = 0;
        }
        return read;
    }

    /// How many more bytes it takes, which is said to the other end now.
    long offer() {
        offered = Math.max(offered, next + Math.max(0, size - arrived.size()));
        return offered - next;
    }

    /// Whether the program has read so much that the other end should hear of it: the window is
    /// twice as wide as the other end knows.
    boolean hasNews() {
        long known = offered - next;
        long free = size - arrived.size();
        return free > 0 && 2 * known <= size && free >= 2 * known;
    }
}
