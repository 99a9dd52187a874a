package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Model.Pending;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The linearizability checker's set of candidate search states ([Configuration]) at one response.
/// It is kept as an antichain: a configuration is dropped if another can continue in every way that
/// it can.
final class Frontier<S> {

    /// Only configurations that agree on all of this are compared.
    private record Key(Object state, Pending goalCall, boolean owesReturningCall) {}

    private final Map<Key, List<Configuration<S>>> groups = new LinkedHashMap<>();
    private final Pending returningCall;
    private final int groupSize;
    private long comparisonCount;

    /// @param returningCall the call that is returning
    /// @param groupSize the number of configurations per state beyond which they are merged
    Frontier(Pending returningCall, int groupSize) {
        this.returningCall = returningCall;
        this.groupSize = groupSize;
    }

    /// Adds a configuration.
    ///
    /// @return the configuration as stored; null if another one dominates it
    Configuration<S> add(Configuration<S> offered) {
        var key =
                new Key(
                        offered.state(),
                        offered.goalCall(),
                        offered.unlinearizedCalls().has(returningCall.bitIndex()));
        var group = groups.computeIfAbsent(key, _ -> new ArrayList<>());
        comparisonCount += group.size();
        for (var other : group) {
            if (other.dominates(offered)) {
                return null;
            }
        }
        group.removeIf(offered::dominates);
        var stored = group.size() < groupSize ? offered : offered.merge(group.removeLast());
        group.add(stored);
        return stored;
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    long comparisonCount() {
        return comparisonCount;
    }

    List<Configuration<S>> toList() {
        var all = new ArrayList<Configuration<S>>();
        groups.values().forEach(all::addAll);
        return all;
    }
}
