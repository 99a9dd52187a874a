package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Dependency.Relation;
import io.faultline.report.invariant.history.Digraph.Arc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the cycles that an isolation level forbids among the dependencies of transactions.
///
/// @param nodeCount the number of transactions and junctions
/// @param unreadAppends by transaction and list, the first committed append that no read shows
record DependencyGraph(
        List<Call> transactions,
        int nodeCount,
        List<Dependency> dependencies,
        SequencedMap<Integer, Map<String, String>> unreadAppends) {

    /// The number of steps after which no further order of unread appends is derived.
    private static final int MAX_STEPS = 2_000_000;

    int dependencyCount() {
        return dependencies.size();
    }

    /// Whether any transaction read what another had written.
    boolean hasReadDependency() {
        return dependencies.stream().anyMatch(it -> it.is(Relation.WR));
    }

    /// A cycle that a level forbids, preferably of a kind that a weaker level forbids.
    Optional<Anomaly> forbiddenCycle(IsolationLevel level) {
        var cyclic = withDependencies(dependenciesOf(toDigraph(_ -> true).arcsOnCycles()));
        var cycle =
                switch (level) {
                    case READ_COMMITTED -> cyclic.informationFlowCycle();
                    case SNAPSHOT_ISOLATION ->
                            cyclic.findSnapshotIsolationCycle().or(cyclic::findInterferenceCycle);
                    case SERIALIZABLE -> cyclic.findAnyCycle();
                    case STRICT_SERIALIZABLE ->
                            cyclic.findAnyCycle()
                                    .or(() -> withRealTimeEdges().toDigraph(_ -> true).findCycle());
                };
        return cycle.map(path -> Cycle.of(path, transactions.size()).toAnomaly(transactions));
    }

    /// Whether an order of the unread appends is known that snapshot isolation allows.
    boolean hasSnapshotSchedule() {
        return unreadAppends.isEmpty()
                || new SnapshotSchedule(this, snapshotAndCommitArcs()).isFound();
    }

    private DependencyGraph withDependencies(List<Dependency> others) {
        return new DependencyGraph(transactions, nodeCount, others, unreadAppends);
    }

    private static List<Dependency> dependenciesOf(List<Arc<Dependency>> arcs) {
        return arcs.stream().map(Arc::label).toList();
    }

    private static List<Arc<Dependency>> toArcs(
            List<Dependency> dependencies, Predicate<Dependency> included) {
        return dependencies.stream()
                .filter(included)
                .map(it -> new Arc<>(it.from(), it.to(), it))
                .toList();
    }

    private Digraph<Dependency> toDigraph(Predicate<Dependency> included) {
        return new Digraph<>(nodeCount, transactions.size(), toArcs(dependencies, included));
    }

    private boolean leavesJunction(Dependency dependency) {
        return dependency.from() >= transactions.size();
    }

    /// G0 or G1c.
    private Optional<List<Dependency>> informationFlowCycle() {
        return toDigraph(it -> it.is(Relation.WW))
                .findCycle()
                .or(() -> toDigraph(it -> !it.is(Relation.RW)).findCycle());
    }

    /// Any cycle without adjacent rw edges, preferably one with at most one rw edge.
    private Optional<List<Dependency>> findSnapshotIsolationCycle() {
        return informationFlowCycle()
                .or(() -> {
                    var forbidden = withoutAdjacentAntiDependencies();
                    var onCycles = forbidden.arcsOnCycles();
                    return toDigraph(it -> !it.is(Relation.RW) || leavesJunction(it))
                            .findCycleThrough(
                                    toArcs(dependenciesOf(onCycles), it -> it.is(Relation.RW)))
                            .or(() -> forbidden.findCycleThrough(onCycles));
                });
    }

    private Optional<List<Dependency>> findAnyCycle() {
        return findSnapshotIsolationCycle().or(() -> toDigraph(_ -> true).findCycle());
    }

    /// Snapshot isolation allows a cycle only if two of its rw edges are adjacent (Cerone and
    /// Gotsman, *Analysing Snapshot Isolation*, 2016). Here transaction n has the node 2n for its
    /// snapshot and 2n + 1 for its commit, which rw edges enter and only other edges leave.
    private Digraph<Dependency> withoutAdjacentAntiDependencies() {
        return new Digraph<>(2 * nodeCount, 2 * transactions.size(), snapshotAndCommitArcs());
    }

    private List<Arc<Dependency>> snapshotAndCommitArcs() {
        var arcs = new ArrayList<Arc<Dependency>>();
        for (var it : dependencies) {
            if (it.is(Relation.RW)) {
                int from = 2 * it.from() + (leavesJunction(it) ? 1 : 0);
                arcs.add(new Arc<>(from, 2 * it.to() + 1, it));
            } else {
                arcs.add(new Arc<>(2 * it.from(), 2 * it.to(), it));
                arcs.add(new Arc<>(2 * it.from() + 1, 2 * it.to(), it));
            }
        }
        return arcs;
    }

    /// Under snapshot isolation, two transactions that append to the same list do not overlap. If
    /// one took its snapshot before the other committed, it therefore appended first, even if no
    /// read shows either append. Adds such edges until they close a cycle or none is left.
    private Optional<List<Dependency>> findInterferenceCycle() {
        var known = new ArrayList<>(dependencies);
        var ordered = new HashSet<List<Integer>>(); // looked up, never iterated
        long steps = 0;
        int size = 0;
        while (known.size() > size && !unreadAppends.isEmpty()) {
            size = known.size();
            var graph = withDependencies(known).withoutAdjacentAntiDependencies();
            var cycle = graph.findCycle();
            if (cycle.isPresent()) {
                return cycle;
            }
            for (int writer : unreadAppends.keySet()) {
                if (steps + graph.arcsFollowed() < MAX_STEPS) {
                    for (int node : graph.reachableFrom(2 * writer)) {
                        impliedOrder(writer, node / 2, ordered).ifPresent(known::add);
                    }
                }
            }
            steps += graph.arcsFollowed() + nodeCount + size;
        }
        return Optional.empty();
    }

    /// @param ordered the pairs that have an implied order, to which this one is added
    private Optional<Dependency> impliedOrder(int first, int second, Set<List<Integer>> ordered) {
        if (first != second) {
            for (var append : unreadAppends.getOrDefault(second, Map.of()).entrySet()) {
                var key = append.getKey();
                if (unreadAppends.get(first).containsKey(key)
                        && ordered.add(List.of(Math.min(first, second), Math.max(first, second)))) {
                    return Optional.of(
                            new Dependency(
                                    Relation.IMPLIED_WW, first, second, key, append.getValue()));
                }
            }
        }
        return Optional.empty();
    }

    /// Adds a chain of junctions, one for each response. A transaction follows the last response
    /// before its invocation, and precedes its own response, if it has one.
    private DependencyGraph withRealTimeEdges() {
        var responses =
                transactions.stream()
                        .filter(call -> !call.hasNoResponse())
                        .mapToInt(Call::responseIndex)
                        .sorted()
                        .toArray();
        var all = new ArrayList<>(dependencies);
        for (int i = 0; i < transactions.size(); i++) {
            var call = transactions.get(i);
            int earlier = -1 - Arrays.binarySearch(responses, call.invocationIndex());
            if (earlier > 0) {
                all.add(realTimeEdge(nodeCount + earlier - 1, i));
            }
            if (!call.hasNoResponse()) {
                all.add(
                        realTimeEdge(
                                i,
                                nodeCount + Arrays.binarySearch(responses, call.responseIndex())));
            }
        }
        for (int i = 1; i < responses.length; i++) {
            all.add(realTimeEdge(nodeCount + i - 1, nodeCount + i));
        }
        return new DependencyGraph(transactions, nodeCount + responses.length, all, unreadAppends);
    }

    private static Dependency realTimeEdge(int from, int to) {
        return new Dependency(Relation.REAL_TIME, from, to, "", "");
    }
}
