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

    private final int majoritySize;
    private final Map<Long, Entry> entries = new HashMap<>(); // never iterated
    private long lastNumber;

    /// @param storedBy the members that have stored the entry
    private record Entry(long appendedAt, BitSet storedBy) {}

    UncommittedEntries(int majoritySize) {
        this.majoritySize = majoritySize;
    }

    /// Resets the entries for a new term.
    void clear() {
        entries.clear();
        lastNumber = 0;
    }

    /// Adds an entry.
    ///
    /// @return its number
    long add() {
        entries.put(++lastNumber, new Entry(Kronos.currentTime(), new BitSet()));
        return lastNumber;
    }

    /// Records that a member has stored an entry.
    ///
    /// @return the commit latency, if this acknowledgement completes a majority
    Optional<Duration> recordAck(long number, int member) {
        var entry = entries.get(number);
        if (entry == null) {
            return Optional.empty();
        }
        entry.storedBy().set(member);
        if (entry.storedBy().cardinality() < majoritySize) {
            return Optional.empty();
        }
        entries.remove(number);
        return Optional.of(Duration.ofNanos(Kronos.currentTime() - entry.appendedAt()));
    }
}
