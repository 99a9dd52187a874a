package io.faultline.model.network;

import io.faultline.model.Definition;

import java.util.BitSet;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// A peer's view of which peers belong to the network, as a state-based CRDT: merging is
/// commutative, associative and idempotent (Shapiro, Preguiça, Baquero and Zawirski, *Conflict-free
/// replicated data types*, SSS 2011).
///
/// @param entries the state of each peer, by its index in the cluster
public record NetworkView(SortedMap<Integer, Entry> entries) {

    /// The membership state of one peer.
    ///
    /// @param version how many times the peer has joined
    /// @param isGone whether it has left since it last joined
    public record Entry(long version, boolean isGone) {

        private Entry mergePreferringPresent(Entry other) {
            return new Entry(Math.max(version, other.version), isGone && other.isGone);
        }

        private Entry mergeByVersion(Entry other) {
            return version == other.version
                    ? new Entry(version, isGone || other.isGone)
                    : version > other.version ? this : other;
        }
    }

    /// How two views are merged.
    public enum Merge {
        @Definition("a peer that has been seen is never removed")
        GROW_ONLY,
        @Definition("the newer entry wins, so a peer can leave")
        VERSIONED
    }

    public NetworkView {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
    }

    /// Creates a view in which each of the given peers has joined once.
    public static NetworkView of(BitSet peers) {
        var entries = new TreeMap<Integer, Entry>();
        peers.stream().forEach(peer -> entries.put(peer, new Entry(1, false)));
        return new NetworkView(entries);
    }

    /// Returns a copy with one peer's entry replaced.
    public NetworkView with(int peer, Entry entry) {
        var changed = new TreeMap<>(entries);
        changed.put(peer, entry);
        return new NetworkView(changed);
    }

    /// Returns the merge of both views.
    public NetworkView merge(NetworkView other, Merge how) {
        var all = new TreeMap<>(entries);
        other.entries.forEach((peer, entry) ->
                all.merge(
                        peer,
                        entry,
                        (one, two) ->
                                how == Merge.GROW_ONLY
                                        ? one.mergePreferringPresent(two)
                                        : one.mergeByVersion(two)));
        return new NetworkView(all);
    }

    /// The peers that have joined and not left.
    public BitSet members() {
        var members = new BitSet();
        entries.forEach((peer, entry) -> members.set(peer, !entry.isGone));
        return members;
    }
}
