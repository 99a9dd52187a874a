package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Dependency.Relation;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Names and describes a cycle of dependencies between transactions, in the terms of Adya and Elle.
record Cycle(List<Dependency> edges) {

    /// The number of edges that a sentence spells out.
    private static final int MAX_DESCRIBED_EDGES = 12;

    /// @param path begins at a transaction, and may lead through junctions
    static Cycle of(List<Dependency> path, int firstJunction) {
        var edges = new ArrayList<Dependency>();
        for (var edge : path) {
            edges.add(edge.from() < firstJunction ? edge : edges.removeLast().followedBy(edge));
        }
        return new Cycle(edges);
    }

    private long countEdges(Relation relation) {
        return edges.stream().filter(it -> it.is(relation)).count();
    }

    private boolean hasAdjacentAntiDependencies() {
        return IntStream.range(0, edges.size())
                .anyMatch(i ->
                        edges.get(i).is(Relation.RW)
                                && edges.get((i + 1) % edges.size()).is(Relation.RW));
    }

    private String anomalyName() {
        if (countEdges(Relation.IMPLIED_WW) > 0) {
            return "G-SIa (interference)";
        }
        boolean isTimed = countEdges(Relation.REAL_TIME) > 0;
        if (countEdges(Relation.RW) == 0 && countEdges(Relation.WR) == 0) {
            return isTimed ? "G0-realtime (reordered writes)" : "G0 (dirty write)";
        } else if (countEdges(Relation.RW) == 0) {
            return isTimed ? "G1c-realtime (future read)" : "G1c (circular information flow)";
        } else if (countEdges(Relation.RW) == 1) {
            return isTimed ? "G-single-realtime (stale read)" : "G-single (read skew)";
        } else if (hasAdjacentAntiDependencies()) {
            return isTimed ? "G2-item-realtime (stale read)" : "G2-item (write skew)";
        }
        return isTimed ? "G-nonadjacent-realtime (stale read)" : "G-nonadjacent (long fork)";
    }

    /// @param transactions all of the database, by position
    Anomaly toAnomaly(List<Call> transactions) {
        var members = edges.stream().map(Dependency::from).distinct().toList();
        var calls = members.stream().map(transactions::get).toList();
        var described =
                edges.stream()
                        .limit(MAX_DESCRIBED_EDGES)
                        .map(it ->
                                it.describe(
                                        "T" + (members.indexOf(it.from()) + 1),
                                        "T" + (members.indexOf(it.to()) + 1)))
                        .collect(Collectors.joining(", "));
        var rest =
                edges.size() > MAX_DESCRIBED_EDGES
                        ? ", and so on in a cycle of " + Quantity.count(calls.size(), "transaction")
                        : "";
        var names =
                IntStream.range(0, Math.min(calls.size(), MAX_DESCRIBED_EDGES + 1))
                        .mapToObj(i -> "T" + (i + 1) + " is " + calls.get(i).describe())
                        .collect(Collectors.joining(", "));
        // Only a transaction with a response can have revealed the cycle.
        var last =
                (calls.stream().allMatch(Call::hasNoResponse) ? transactions : calls)
                        .stream()
                                .filter(call -> !call.hasNoResponse())
                                .max(Comparator.comparingInt(Call::responseIndex))
                                .orElseThrow();
        return Anomaly.of(
                        last,
                        calls,
                        "%s: %s%s; %s".formatted(anomalyName(), described, rest, names))
                .withSummary(
                        anomalyName() + " among " + Quantity.count(calls.size(), "transaction"));
    }
}
