package io.faultline.report.invariant.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds short cycles in a directed graph, without recursion.
///
/// @param <L> the labels of the arcs
final class Digraph<L> {

    /// The number of cycles among which the shortest is chosen.
    private static final int CANDIDATES = 50;

    private static final int UNASSIGNED = -1;

    record Arc<L>(int from, int to, L label) {}

    private final List<Arc<L>> arcs;
    private final List<List<Arc<L>>> outgoing;
    private final List<List<Arc<L>>> incoming;

    Digraph(int nodes, List<Arc<L>> arcs) {
        this.arcs = arcs;
        outgoing = Stream.<List<Arc<L>>>generate(ArrayList::new).limit(nodes).toList();
        incoming = Stream.<List<Arc<L>>>generate(ArrayList::new).limit(nodes).toList();
        for (var arc : arcs) {
            outgoing.get(arc.from).add(arc);
            incoming.get(arc.to).add(arc);
        }
    }

    /// The labels along a cycle, if there is one.
    Optional<List<L>> cycle() {
        return cycleThrough(arcsOnCycles());
    }

    /// A cycle that consists of one of the given arcs and a path in this graph.
    Optional<List<L>> cycleThrough(List<Arc<L>> closing) {
        return closing.stream()
                .flatMap(arc -> close(arc).stream())
                .limit(CANDIDATES)
                .min(Comparator.comparingInt(List::size));
    }

    /// The arcs within strongly connected components, by Kosaraju's algorithm.
    List<Arc<L>> arcsOnCycles() {
        var component = new int[outgoing.size()];
        Arrays.fill(component, UNASSIGNED);
        var pending = new ArrayDeque<Integer>();
        for (int root : postorder().reversed()) {
            pending.push(root);
            while (!pending.isEmpty()) {
                int node = pending.pop();
                if (component[node] == UNASSIGNED) {
                    component[node] = root;
                    incoming.get(node).forEach(arc -> pending.push(arc.from));
                }
            }
        }
        return arcs.stream().filter(arc -> component[arc.from] == component[arc.to]).toList();
    }

    private record Visit<L>(int node, Iterator<Arc<L>> left) {}

    private List<Integer> postorder() {
        var order = new ArrayList<Integer>();
        var isVisited = new boolean[outgoing.size()];
        var path = new ArrayDeque<Visit<L>>();
        for (int root = 0; root < isVisited.length; root++) {
            visit(root, isVisited, path);
            while (!path.isEmpty()) {
                if (path.peek().left.hasNext()) {
                    visit(path.peek().left.next().to, isVisited, path);
                } else {
                    order.add(path.pop().node);
                }
            }
        }
        return order;
    }

    private void visit(int node, boolean[] isVisited, ArrayDeque<Visit<L>> path) {
        if (!isVisited[node]) {
            isVisited[node] = true;
            path.push(new Visit<>(node, outgoing.get(node).iterator()));
        }
    }

    /// An arc, followed by the shortest path back to its start.
    private Optional<List<L>> close(Arc<L> first) {
        var reachedBy = new HashMap<Integer, Arc<L>>(); // looked up, never iterated
        reachedBy.put(first.to, first);
        var queue = new ArrayDeque<>(List.of(first.to));
        while (!queue.isEmpty() && !reachedBy.containsKey(first.from)) {
            for (var arc : outgoing.get(queue.remove())) {
                if (reachedBy.putIfAbsent(arc.to, arc) == null) {
                    queue.add(arc.to);
                }
            }
        }
        if (!reachedBy.containsKey(first.from)) {
            return Optional.empty();
        }
        var labels = new ArrayList<L>();
        int node = first.from;
        do {
            var arc = reachedBy.get(node);
            labels.add(arc.label);
            node = arc.from;
        } while (node != first.from);
        return Optional.of(labels.reversed());
    }
}
