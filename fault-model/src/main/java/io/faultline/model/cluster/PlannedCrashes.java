package io.faultline.model.cluster;

import io.faultline.kernel.Simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/// An index of the kills and crashes that are scheduled in a run but have not happened yet, for
/// looking up whether a node is about to crash.
public final class PlannedCrashes {

    /// The delay of the kill that a guided search aims just after an acknowledgement.
    public static final long MAX_HALT_NANOS = 1000;

    private final NavigableMap<Long, List<Predicate<Node>>> byTime = new TreeMap<>();

    /// Until its crash. Looked up, never iterated.
    private final Map<Node, Long> haltedUntil = new HashMap<>();

    /// @param hits whether the fault will hit a node; asked only shortly before its time
    public void add(long now, long time, Predicate<Node> hits) {
        byTime.headMap(now).clear();
        byTime.computeIfAbsent(time, _ -> new ArrayList<>(1)).add(hits);
    }

    /// Programs compute in no time, so no crash would fall between two of their actions. If one is
    /// imminent, the node therefore sends and stores nothing more.
    public void haltIfImminent(Node node, long now) {
        nextCrashTime(node, now, MAX_HALT_NANOS).ifPresent(it -> haltedUntil.put(node, it));
    }

    /// A step that began before the crash stays halted, even if its thread's clock passes that.
    public boolean isHalted(Node node) {
        return !haltedUntil.isEmpty()
                && Simulation.current("a crash").now().nanos() < haltedUntil.getOrDefault(node, 0L);
    }

    /// The time of a node's first crash after `now`, if that is at most `horizon` later.
    public OptionalLong nextCrashTime(Node node, long now, long horizon) {
        for (var crashes = byTime.higherEntry(now);
                crashes != null && crashes.getKey() - now <= horizon;
                crashes = byTime.higherEntry(crashes.getKey())) {
            if (crashes.getValue().stream().anyMatch(hits -> hits.test(node))) {
                return OptionalLong.of(crashes.getKey());
            }
        }
        return OptionalLong.empty();
    }
}
