package io.faultline.report.invariant.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// Finds short cycles in a directed graph, in linear time and without recursion.
///
/// The last nodes may be *junctions*. A junction connects m nodes to n others with m + n arcs, and
/// adds nothing to the length of a path. No cycle may consist of junctions alone.
///
/// @param <L> the labels of the arcs
final class Digraph<L> {

    /// The number of cycles among which the shortest is chosen.
    private static final int MAX_CANDIDATE_CYCLES = 50;

    /// No search for a further candidate begins after this many steps.
    private static final int MAX_STEPS = 2_000_000;

    private static final int NONE = -1;

    record Arc<L>(int from, int to, L label) {}

    /// The arcs at each node, as linked lists of their positions.
    private record Adjacency(int[] first, int[] next) {}

    private final int nodeCount;
    private final int firstJunction;
    private final List<Arc<L>> arcs;
    private final Adjacency outgoing;

    /// For each node, the arc by which the current search has reached it, or null.
    private final List<Arc<L>> reachedBy;

    private long arcsFollowed;

    Digraph(int nodeCount, int firstJunction, List<Arc<L>> arcs) {
        this.nodeCount = nodeCount;
        this.firstJunction = firstJunction;
        this.arcs = arcs;
        outgoing = buildAdjacency(Arc::from);
        reachedBy = new ArrayList<>(Collections.nCopies(nodeCount, null));
    }

    private Adjacency buildAdjacency(ToIntFunction<Arc<L>> end) {
        var first = new int[nodeCount];
        var next = new int[arcs.size()];
        Arrays.fill(first, NONE);
        for (int i = arcs.size() - 1; i >= 0; i--) {
            int node = end.applyAsInt(arcs.get(i));
            next[i] = first[node];
            first[node] = i;
        }
        return new Adjacency(first, next);
    }

    /// The labels along a cycle, if there is one. The first arc does not leave a junction.
    Optional<List<L>> findCycle() {
        return findCycleThrough(arcsOnCycles());
    }

    /// A cycle that consists of one of the given arcs and a path in this graph. The first arc that
    /// does not leave a junction is always tried, and the others as long as steps remain.
    Optional<List<L>> findCycleThrough(List<Arc<L>> closing) {
        var cycles = new ArrayList<List<Arc<L>>>();
        long limit = arcsFollowed + MAX_STEPS;
        for (int i = 0;
                i < closing.size() && cycles.size() < MAX_CANDIDATE_CYCLES && arcsFollowed < limit;
                i++) {
            if (closing.get(i).from < firstJunction) {
                closeCycle(closing.get(i)).ifPresent(cycles::add);
            }
        }
        return cycles.stream()
                .min(Comparator.comparingLong(this::pathLength))
                .map(cycle -> cycle.stream().map(Arc::label).toList());
    }

    private long pathLength(List<Arc<L>> path) {
        return path.stream().filter(arc -> arc.from < firstJunction).count();
    }

    /// The arcs within strongly connected components, by Kosaraju's algorithm.
    List<Arc<L>> arcsOnCycles() {
        var incoming = buildAdjacency(Arc::to);
        var component = new int[nodeCount];
        Arrays.fill(component, NONE);
        var pending = new int[nodeCount];
        for (int root : reversePostorder()) {
            int size = 0;
            if (component[root] == NONE) {
                component[root] = root;
                pending[size++] = root;
            }
            while (size > 0) {
                for (int i = incoming.first[pending[--size]]; i != NONE; i = incoming.next[i]) {
                    int from = arcs.get(i).from;
                    if (component[from] == NONE) {
                        component[from] = root;
                        pending[size++] = from;
                    }
                }
            }
        }
        return arcs.stream().filter(arc -> component[arc.from] == component[arc.to]).toList();
    }

    private int[] reversePostorder() {
        var order = new int[nodeCount];
        int unfinished = nodeCount;
        var isVisited = new boolean[nodeCount];
        var nextArc = outgoing.first.clone();
        var path = new int[nodeCount];
        for (int root = 0; root < nodeCount; root++) {
            int depth = 0;
            if (!isVisited[root]) {
                isVisited[root] = true;
                path[depth++] = root;
            }
            while (depth > 0) {
                int node = path[depth - 1];
                int arc = nextArc[node];
                if (arc == NONE) {
                    order[--unfinished] = node;
                    depth--;
                    continue;
                }
                nextArc[node] = outgoing.next[arc];
                int to = arcs.get(arc).to;
                if (!isVisited[to]) {
                    isVisited[to] = true;
                    path[depth++] = to;
                }
            }
        }
        return order;
    }

    /// A node and all nodes to which a path leads from it, the nearest first.
    List<Integer> reachableFrom(int node) {
        var reached = breadthFirstSearch(new Arc<>(NONE, node, null));
        clearReached(reached);
        return reached;
    }

    /// The number of arcs that all searches have followed so far.
    long arcsFollowed() {
        return arcsFollowed;
    }

    /// An arc, followed by the shortest path back to its start.
    private Optional<List<Arc<L>>> closeCycle(Arc<L> first) {
        var reached = breadthFirstSearch(first);
        var cycle = new ArrayList<Arc<L>>();
        if (reachedBy.get(first.from) != null) {
            int node = first.from;
            do {
                cycle.add(reachedBy.get(node));
                node = cycle.getLast().from;
            } while (node != first.from);
        }
        clearReached(reached);
        return cycle.isEmpty() ? Optional.empty() : Optional.of(cycle.reversed());
    }

    /// Searches breadth first from the end of an arc, until it reaches the arc's start.
    private List<Integer> breadthFirstSearch(Arc<L> first) {
        var reached = new ArrayList<>(List.of(first.to));
        var queue = new ArrayDeque<>(reached);
        reachedBy.set(first.to, first);
        while (!queue.isEmpty()) {
            for (int i = outgoing.first[queue.remove()]; i != NONE; i = outgoing.next[i]) {
                arcsFollowed++;
                var arc = arcs.get(i);
                if (reachedBy.get(arc.to) != null) {
                    continue;
                }
                reachedBy.set(arc.to, arc);
                reached.add(arc.to);
                if (arc.to == first.from) {
                    return reached;
                } else if (arc.to < firstJunction) {
                    queue.addLast(arc.to);
                } else {
                    queue.addFirst(arc.to);
                }
            }
        }
        return reached;
    }

    private void clearReached(List<Integer> reached) {
        reached.forEach(node -> reachedBy.set(node, null));
    }
}
