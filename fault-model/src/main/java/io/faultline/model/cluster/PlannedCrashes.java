package io.faultline.model.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/// An index of the kills and crashes that are scheduled in a run but have not happened yet, for
/// looking up whether a node is about to crash.
public final class PlannedCrashes {

    private final NavigableMap<Long, List<Predicate<Node>>> byTime = new TreeMap<>();

    /// @param hits whether the fault will hit a node; asked only shortly before its time
    public void add(long now, long time, Predicate<Node> hits) {
        byTime.headMap(now).clear();
        byTime.computeIfAbsent(time, _ -> new ArrayList<>(1)).add(hits);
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
