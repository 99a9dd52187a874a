package io.faultline.model.leadership;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ViewObserved.Flaw;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// One member's copy of the cluster-wide [Registry] of what runs on each node. On the leader, it
/// also decides when the next broadcast is due.
///
/// Times are in nanoseconds on the member's clock.
final class ProcessRegistry {

    private final long tickNanos;
    private final long cooldownNanos;
    private final long maxAgeNanos;
    private final Map<NodeId, Long> lastNumberBySender =
            new HashMap<>(); // looked up, never iterated

    private SortedMap<NodeId, List<String>> unitsByNode = new TreeMap<>();
    private SortedSet<String> lastBroadcastUnits = new TreeSet<>();
    private Optional<Long> lastBroadcastAt;
    private long broadcastNumber;

    ProcessRegistry(Registry settings) {
        this.tickNanos = settings.tick().toNanos();
        this.cooldownNanos = settings.cooldown().toNanos();
        this.maxAgeNanos = settings.late().toNanos();
        this.lastBroadcastAt =
                settings.first() == Registry.First.AT_ONCE ? Optional.empty() : Optional.of(0L);
    }

    /// Replaces the entry of a node.
    void put(NodeId node, Collection<String> units) {
        unitsByNode.put(node, units.stream().sorted().distinct().toList());
    }

    /// Returns the entry of a node, if it has one.
    Optional<List<String>> unitsOf(NodeId node) {
        return Optional.ofNullable(unitsByNode.get(node));
    }

    /// Removes the entries of departed nodes.
    ///
    /// @return the removed nodes
    List<NodeId> remove(Predicate<NodeId> isGone) {
        var gone = unitsByNode.keySet().stream().filter(isGone).toList();
        gone.forEach(unitsByNode::remove);
        return gone;
    }

    private SortedSet<String> registeredUnits() {
        var units = new TreeSet<String>();
        unitsByNode.values().forEach(units::addAll);
        return units;
    }

    /// The number of distinct registered units.
    int unitCount() {
        return registeredUnits().size();
    }

    /// Whether the registered units have changed since the last broadcast.
    boolean hasChanged() {
        return !registeredUnits().equals(lastBroadcastUnits);
    }

    /// Returns the next tick at which a broadcast may be sent.
    ///
    /// @param isForced whether to ignore the cooldown
    long nextBroadcastTime(long now, boolean isForced) {
        long from =
                isForced
                        ? now
                        : Math.max(now, lastBroadcastAt.map(at -> at + cooldownNanos).orElse(now));
        return Math.ceilDiv(from, tickNanos) * tickNanos;
    }

    /// Records that a broadcast is sent now.
    ///
    /// @return its sequence number, from 1
    long recordBroadcast(long now) {
        lastBroadcastAt = Optional.of(now);
        lastBroadcastUnits = registeredUnits();
        return ++broadcastNumber;
    }

    /// Returns a snapshot of all entries.
    SortedMap<NodeId, List<String>> snapshot() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(unitsByNode));
    }

    /// Replaces all entries with those of a broadcast, unless it is stale or a duplicate.
    ///
    /// @param sent the send time
    /// @return the anomaly of the broadcast, if any
    Optional<Flaw> applyBroadcast(
            NodeId from, long number, long sent, SortedMap<NodeId, List<String>> all, long now) {
        long last = lastNumberBySender.getOrDefault(from, 0L);
        if (number <= last) {
            return Optional.of(Flaw.REPEATED);
        }
        lastNumberBySender.put(from, number);
        unitsByNode = new TreeMap<>(all);
        this.lastBroadcastUnits = registeredUnits();
        if (last > 0 && number > last + 1) {
            return Optional.of(Flaw.GAP);
        }
        return now - sent > maxAgeNanos ? Optional.of(Flaw.LATE) : Optional.empty();
    }

    /// Clears the registry after a crash. The broadcast counter is kept.
    void clear() {
        unitsByNode.clear();
        lastNumberBySender.clear();
        lastBroadcastUnits.clear();
    }
}
