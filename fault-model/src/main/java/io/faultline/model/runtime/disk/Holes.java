package io.faultline.model.runtime.disk;

import static io.faultline.model.runtime.disk.MappedRegion.PAGE;

import java.util.NavigableMap;
import java.util.TreeMap;

/// Tracks the holes of a sparse file on the simulated disk: the blocks that have no space allocated
/// yet. The real file system cannot be asked, because its answer differs between machines.
final class Holes {

    /// From the first block of each hole to the block after it.
    private final NavigableMap<Long, Long> blocks = new TreeMap<>();

    /// The file's length has changed without any data being written.
    void onResize(long before, long after) {
        long oldEnd = Math.ceilDiv(before, PAGE);
        long newEnd = Math.ceilDiv(after, PAGE);
        if (newEnd > oldEnd) {
            blocks.put(oldEnd, newEnd);
        } else {
            remove(newEnd, Long.MAX_VALUE);
        }
    }

    void onWrite(long from, long to) {
        remove(from / PAGE, Math.ceilDiv(to, PAGE));
    }

    private void remove(long first, long end) {
        for (var hole = blocks.lowerEntry(end);
                hole != null && hole.getValue() > first;
                hole = blocks.lowerEntry(hole.getKey())) {
            blocks.remove(hole.getKey());
            if (hole.getValue() > end) {
                blocks.put(end, hole.getValue());
            }
            if (hole.getKey() < first) {
                blocks.put(hole.getKey(), first);
            }
        }
    }

    void add(long block) {
        remove(block, block + 1);
        blocks.put(block, block + 1);
    }

    /// A copy of the holes that overlap a range of bytes.
    Holes within(long from, long to) {
        var copy = new Holes();
        var first = blocks.floorKey(from / PAGE);
        copy.blocks.putAll(blocks.subMap(first == null ? 0 : first, Math.ceilDiv(to, PAGE)));
        return copy;
    }

    /// The first position at or after `from` that is in a hole; [Long#MAX_VALUE] if there is none.
    long nextHoleOffset(long from) {
        if (overlap(from, from + 1)) {
            return from;
        }
        var first = blocks.higherKey(from / PAGE);
        return first == null ? Long.MAX_VALUE : first * PAGE;
    }

    boolean overlap(long from, long to) {
        var hole = blocks.lowerEntry(Math.ceilDiv(to, PAGE));
        return hole != null && hole.getValue() > from / PAGE;
    }
}
