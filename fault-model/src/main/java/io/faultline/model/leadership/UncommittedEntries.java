package io.faultline.model.leadership;

import io.faultline.kernel.entity.Kronos;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The log entries that a leader has appended but a majority has not yet stored. Counts
/// acknowledgements, and reports each entry's commit latency.
final class UncommittedEntries {

    private final int majority;
    private final Map<Long, Entry> entries = new HashMap<>(); // never iterated
    private long last;

    /// @param stored the members that have stored the entry
    private record Entry(long since, BitSet stored) {}

    UncommittedEntries(int majority) {
        this.majority = majority;
    }

    /// Resets the entries for a new term.
    void clear() {
        entries.clear();
        last = 0;
    }

    /// Adds an entry.
    ///
    /// @return its number
    long add() {
        entries.put(++last, new Entry(Kronos.currentTime(), new BitSet()));
        return last;
    }

    /// Records that a member has stored an entry.
    ///
    /// @return the commit latency, if this acknowledgement completes a majority
    Optional<Duration> stored(long number, int member) {
        var entry = entries.get(number);
        if (entry == null) {
            return Optional.empty();
        }
        entry.stored().set(member);
        if (entry.stored().cardinality() < majority) {
            return Optional.empty();
        }
        entries.remove(number);
        return Optional.of(Duration.ofNanos(Kronos.currentTime() - entry.since()));
    }
}
