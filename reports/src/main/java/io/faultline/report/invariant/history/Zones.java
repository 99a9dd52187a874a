package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A fast linearizability check for the values of a register that were written only once, in O(n
/// log n) time (Gibbons and Korach, *Testing Shared Memories*, 1997).
///
/// A write and the reads of its value form a cluster, which no other write may interrupt. Two
/// clusters conflict if each has a call that returned before a call of the other began.
final class Zones {

    private static final class Cluster {
        private Call firstToReturn;
        private Call lastToBegin;
        private int rank;
    }

    private final List<Call> calls;
    private final Call initial;
    private final Map<String, List<Call>> writers = new HashMap<>(); // order does not matter
    private final Map<Call, Cluster> clusters = new HashMap<>(); // looked up, never iterated
    private final int[] firstReturns;
    // A segment tree over the clusters in order of first return: the one that began last.
    private final Cluster[] tree;
    private int count;

    Zones(ObjectHistory history) {
        calls = history.calls();
        initial = new Call("", "", Operation.WRITE, history.object(), List.of(""), -2, -1, "");
        Stream.concat(Stream.of(initial), calls.stream())
                .filter(Call::mutates)
                .forEach(call ->
                        writers.computeIfAbsent(call.values().getLast(), _ -> new ArrayList<>())
                                .add(call));
        firstReturns = new int[calls.size() + 1];
        tree = new Cluster[2 * firstReturns.length];
    }

    /// Whether the absence of conflicts proves that the history is linearizable.
    boolean isComplete() {
        return calls.stream()
                .noneMatch(call ->
                        call.is(Operation.SWAP)
                                || call.observes()
                                        && writers.getOrDefault(call.result(), List.of()).size()
                                                > 1);
    }

    /// The first response that causes a conflict.
    Optional<Anomaly> firstConflict() {
        return Stream.concat(Stream.of(initial), calls.stream())
                .filter(call -> !call.isOpen())
                .sorted(Comparator.comparingInt(Call::end))
                .map(this::check)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Anomaly> check(Call call) {
        if (call.is(Operation.READ)) {
            return checkRead(call, call.result());
        }
        if (call.is(Operation.WRITE)) {
            return addToCluster(call, call);
        }
        return call.result().equals(Call.TRUE)
                ? checkRead(call, call.values().getFirst()).or(() -> addToCluster(call, call))
                : Optional.empty();
    }

    private Optional<Anomaly> checkRead(Call call, String value) {
        var candidates = writers.getOrDefault(value, List.of());
        if (candidates.isEmpty() || candidates.getFirst().begin() > call.end()) {
            return Optional.of(Anomaly.unwrittenValue(call));
        }
        return candidates.size() == 1
                ? addToCluster(call, candidates.getFirst())
                : Optional.empty();
    }

    /// Adds a call that has just returned to the cluster of a write.
    private Optional<Anomaly> addToCluster(Call call, Call write) {
        var cluster = clusters.computeIfAbsent(write, _ -> new Cluster());
        if (cluster.firstToReturn == null) {
            cluster.firstToReturn = call;
            cluster.lastToBegin = write;
            cluster.rank = count;
            firstReturns[count++] = call.end();
        }
        if (call.begin() > cluster.lastToBegin.begin()) {
            cluster.lastToBegin = call;
        }
        put(cluster.rank, null);
        var other =
                lastToBegin(
                        -1
                                - Arrays.binarySearch(
                                        firstReturns, 0, count, cluster.lastToBegin.begin()));
        put(cluster.rank, cluster);
        if (other == null || other.lastToBegin.begin() < cluster.firstToReturn.end()) {
            return Optional.empty();
        }
        var involved =
                Stream.of(
                                cluster.firstToReturn,
                                other.firstToReturn,
                                other.lastToBegin,
                                cluster.lastToBegin)
                        .filter(it -> !it.equals(call) && !it.equals(initial))
                        .distinct()
                        .toList();
        return Optional.of(Anomaly.noValidOrder(call, involved));
    }

    private void put(int rank, Cluster cluster) {
        int node = firstReturns.length + rank;
        tree[node] = cluster;
        for (node /= 2; node > 0; node /= 2) {
            tree[node] = later(tree[2 * node], tree[2 * node + 1]);
        }
    }

    /// Of the clusters below a rank, the one with the latest invocation.
    private Cluster lastToBegin(int rank) {
        Cluster latest = null;
        for (int low = firstReturns.length, high = low + rank;
                low < high;
                low = (low + 1) / 2, high /= 2) {
            latest = later(latest, low % 2 == 1 ? tree[low] : null);
            latest = later(latest, high % 2 == 1 ? tree[high - 1] : null);
        }
        return latest;
    }

    private static Cluster later(Cluster one, Cluster other) {
        return one == null || other != null && other.lastToBegin.begin() > one.lastToBegin.begin()
                ? other
                : one;
    }
}
