package io.faultline.model;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// An immutable vector clock: the number of known events of each actor. One clock precedes another
/// exactly if its event happened before the other's (Fidge, *Timestamps in message-passing systems
/// that preserve the partial ordering*, ACSC 1988; Mattern, *Virtual time and global states of
/// distributed systems*, 1989).
///
/// An actor takes the [next][#increment] clock for each of its events, sends it with its messages,
/// and [joins][#join] the clocks that it receives.
///
/// @param counts the event count of each actor with at least one known event
public record VectorClock(SortedMap<String, Long> counts) {

    /// The clock before any event.
    public static final VectorClock ZERO = new VectorClock(new TreeMap<>());

    public VectorClock {
        if (counts.values().stream().anyMatch(count -> count < 1)) {
            throw new IllegalArgumentException("event counts must be at least 1; got " + counts);
        }
        counts = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    }

    /// The clock of the next event of an actor.
    public VectorClock increment(String actor) {
        var next = new TreeMap<>(counts);
        next.merge(actor, 1L, Long::sum);
        return new VectorClock(next);
    }

    /// Returns the element-wise maximum of two clocks.
    public VectorClock join(VectorClock other) {
        var all = new TreeMap<>(counts);
        other.counts.forEach((actor, count) -> all.merge(actor, count, Math::max));
        return new VectorClock(all);
    }

    /// Whether this clock's event happened before the other's.
    public boolean isBefore(VectorClock other) {
        return !equals(other) && other.includes(this);
    }

    /// Whether neither event happened before the other.
    public boolean isConcurrentWith(VectorClock other) {
        return !includes(other) && !other.includes(this);
    }

    private boolean includes(VectorClock other) {
        return other.counts.entrySet().stream().allMatch(this::includes);
    }

    private boolean includes(Map.Entry<String, Long> event) {
        return counts.getOrDefault(event.getKey(), 0L) >= event.getValue();
    }
}
