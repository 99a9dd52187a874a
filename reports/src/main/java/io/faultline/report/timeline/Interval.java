package io.faultline.report.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// An interval of virtual time in nanoseconds, with the set operations that liveness checks need.
public record Interval(long from, long to) {

    public long length() {
        return to - from;
    }

    /// Whether a time lies in it, before its end.
    public boolean contains(long time) {
        return from <= time && time < to;
    }

    /// The length of the part that both intervals cover.
    public long overlapLength(Interval other) {
        return Math.max(0, Math.min(to, other.to) - Math.max(from, other.from));
    }

    /// The union of some intervals, as disjoint intervals in order of time.
    public static List<Interval> union(List<Interval> intervals) {
        var union = new ArrayList<Interval>();
        var sorted = new ArrayList<>(intervals);
        sorted.sort((one, other) -> Long.compare(one.from, other.from));
        for (var next : sorted) {
            if (union.isEmpty() || union.getLast().to < next.from) {
                union.add(next);
            } else {
                var last = union.removeLast();
                union.add(new Interval(last.from, Math.max(last.to, next.to)));
            }
        }
        return union;
    }

    /// The non-empty parts of this interval that none of the others covers.
    public List<Interval> without(List<Interval> others) {
        var parts = new ArrayList<Interval>();
        long start = from;
        for (var other : union(others)) {
            parts.add(new Interval(start, Math.min(other.from, to)));
            start = Math.max(start, other.to);
        }
        parts.add(new Interval(start, to));
        parts.removeIf(it -> it.length() <= 0);
        return Collections.unmodifiableList(parts);
    }
}
