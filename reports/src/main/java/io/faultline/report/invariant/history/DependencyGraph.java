package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Digraph.Arc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Adya's direct serialization graph, in which an isolation level forbids certain cycles.
record DependencyGraph(List<Call> transactions, List<Dependency> dependencies) {

    /// Why one transaction must precede another.
    enum Relation {
        /// The second appended after the first.
        WW,
        /// The second read an append of the first.
        WR,
        /// The first did not see an append of the second.
        RW
    }

    /// @param from the position of the transaction that must come first
    record Dependency(Relation relation, int from, int to, String key, String item) {

        String describe(String first, String second) {
            return switch (relation) {
                case WW ->
                        "%s appended %s to %s after %s's append (ww)"
                                .formatted(second, item, key, first);
                case WR ->
                        "%s read %s's append of %s to %s (wr)".formatted(second, first, item, key);
                case RW ->
                        "%s did not see %s's append of %s to %s (rw)"
                                .formatted(first, second, item, key);
            };
        }
    }

    int size() {
        return dependencies.size();
    }

    /// Whether any transaction read what another had written.
    boolean hasRead() {
        return dependencies.stream().anyMatch(it -> it.relation == Relation.WR);
    }

    /// A cycle that a level forbids, of the kind that the weakest level forbids.
    Optional<Anomaly> cycle(IsolationLevel level) {
        var all = graph(Set.of(Relation.values()));
        var flow = graph(Set.of(Relation.WW, Relation.WR));
        var cycle =
                named("G0 (dirty write)", graph(Set.of(Relation.WW)).cycle())
                        .or(() -> named("G1c (circular information flow)", flow.cycle()));
        if (level != IsolationLevel.READ_COMMITTED) {
            cycle =
                    cycle.or(() ->
                                    named(
                                            "G-single (read skew)",
                                            flow.cycleThrough(all.arcsOnCycles())))
                            .or(() ->
                                    named(
                                            "G-nonadjacent (long fork)",
                                            withoutAdjacentAntiDependencies().cycle()));
        }
        return level == IsolationLevel.SERIALIZABLE
                ? cycle.or(() -> named("G2-item (write skew)", all.cycle()))
                : cycle;
    }

    private Digraph<Dependency> graph(Set<Relation> relations) {
        return new Digraph<>(
                transactions.size(),
                dependencies.stream()
                        .filter(it -> relations.contains(it.relation))
                        .map(it -> new Arc<>(it.from, it.to, it))
                        .toList());
    }

    /// Snapshot isolation allows a cycle only if two of its rw edges are adjacent (Cerone and
    /// Gotsman, *Analysing Snapshot Isolation*, 2016). Here each transaction has a second node,
    /// which rw edges enter and only other edges leave.
    private Digraph<Dependency> withoutAdjacentAntiDependencies() {
        int second = transactions.size();
        var arcs = new ArrayList<Arc<Dependency>>();
        for (var it : dependencies) {
            if (it.relation == Relation.RW) {
                arcs.add(new Arc<>(it.from, second + it.to, it));
            } else {
                arcs.add(new Arc<>(it.from, it.to, it));
                arcs.add(new Arc<>(second + it.from, it.to, it));
            }
        }
        return new Digraph<>(2 * second, arcs);
    }

    private Optional<Anomaly> named(String kind, Optional<List<Dependency>> cycle) {
        return cycle.map(edges -> anomaly(kind, edges));
    }

    private Anomaly anomaly(String kind, List<Dependency> cycle) {
        var members = cycle.stream().map(Dependency::from).distinct().toList();
        var calls = members.stream().map(transactions::get).toList();
        var edges =
                cycle.stream()
                        .map(it ->
                                it.describe(
                                        "T" + (members.indexOf(it.from) + 1),
                                        "T" + (members.indexOf(it.to) + 1)))
                        .collect(Collectors.joining(", "));
        var names =
                IntStream.range(0, calls.size())
                        .mapToObj(i -> "T" + (i + 1) + " is " + calls.get(i).describe())
                        .collect(Collectors.joining(", "));
        // Only a transaction with a response can have revealed the cycle.
        var last =
                (calls.stream().allMatch(Call::isOpen) ? transactions : calls)
                        .stream()
                                .filter(call -> !call.isOpen())
                                .max(Comparator.comparingInt(Call::end))
                                .orElseThrow();
        return Anomaly.of(last, calls, "%s: %s; %s".formatted(kind, edges, names));
    }
}
