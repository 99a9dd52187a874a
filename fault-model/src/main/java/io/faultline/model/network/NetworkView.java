package io.faultline.model.network;

import io.faultline.model.Definition;

import java.util.BitSet;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Who takes part, as far as a peer knows. Views can be merged in any order, and as often as one
/// likes: the result is the same (Shapiro, Preguiça, Baquero and Zawirski, *Conflict-free
/// replicated data types*, SSS 2011).
///
/// @param entries what is known of each peer, by its position in the cluster
public record NetworkView(SortedMap<Integer, Entry> entries) {

    /// What is known of a peer.
    ///
    /// @param version counts how often it has joined
    /// @param isGone whether it has left since
    public record Entry(long version, boolean isGone) {

        private Entry grow(Entry other) {
            return new Entry(Math.max(version, other.version), isGone && other.isGone);
        }

        private Entry renew(Entry other) {
            return version == other.version
                    ? new Entry(version, isGone || other.isGone)
                    : version > other.version ? this : other;
        }
    }

    /// What becomes of two views.
    public enum Merge {
        @Definition("a peer that has been seen is never removed")
        GROW_ONLY,
        @Definition("the newer entry wins, so a peer can leave")
        VERSIONED
    }

    public NetworkView {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
    }

    /// A view in which these have joined once.
    public static NetworkView of(BitSet peers) {
        var entries = new TreeMap<Integer, Entry>();
        peers.stream().forEach(peer -> entries.put(peer, new Entry(1, false)));
        return new NetworkView(entries);
    }

    /// The same with another entry for a peer.
    public NetworkView with(int peer, Entry entry) {
        var changed = new TreeMap<>(entries);
        changed.put(peer, entry);
        return new NetworkView(changed);
    }

    /// What either knows.
    public NetworkView merge(NetworkView other, Merge how) {
        var all = new TreeMap<>(entries);
        other.entries.forEach((peer, entry) ->
                all.merge(
                        peer,
                        entry,
                        (one, two) -> how == Merge.GROW_ONLY ? one.grow(two) : one.renew(two)));
        return new NetworkView(all);
    }

    /// Those who take part.
    public BitSet members() {
        var members = new BitSet();
        entries.forEach((peer, entry) -> members.set(peer, !entry.isGone));
        return members;
    }
}
