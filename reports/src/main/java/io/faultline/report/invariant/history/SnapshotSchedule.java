package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Digraph.Arc;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Looks for an order of all snapshots and commits in which no two transactions that append to the
/// same list overlap. Such an order proves snapshot isolation although some appends are unread.
///
/// The problem is NP-complete (Biswas and Enea, *On the Complexity of Checking Transactional
/// Consistency*, 2019), so the search is greedy, and its failure proves nothing.
final class SnapshotSchedule {
    /// More than the sessions of a workload. It keeps the search linear in a long history.
    private static final int MAX_CANDIDATES = 100;

    private static final int NONE = -1;

    private final DependencyGraph graph;
    private final List<List<Integer>> successors = new ArrayList<>();
    private final int[] predecessorCount;

    /// Events that lock no list. Taking them at once never prevents another event.
    private final ArrayDeque<Integer> ready = new ArrayDeque<>();

    /// Transactions with unread appends that could take their snapshot, in the order of their
    /// responses, which is nearly that of their commits.
    private final TreeSet<Integer> writers;

    private final Set<String> lockedLists = new HashSet<>(); // looked up, never iterated

    /// @param arcs between the snapshot 2n and the commit 2n + 1 of each transaction or junction n
    SnapshotSchedule(DependencyGraph graph, List<Arc<Dependency>> arcs) {
        this.graph = graph;
        predecessorCount = new int[2 * graph.nodeCount()];
        writers =
                new TreeSet<>(
                        Comparator.<Integer>comparingInt(
                                        it -> graph.transactions().get(it).responseIndex())
                                .thenComparingInt(it -> it));
        for (int event = 0; event < predecessorCount.length; event++) {
            successors.add(new ArrayList<>());
        }
        arcs.forEach(arc -> order(arc.from(), arc.to()));
        for (int transaction = 0; transaction < graph.transactions().size(); transaction++) {
            order(2 * transaction, 2 * transaction + 1);
        }
    }

    private void order(int first, int second) {
        successors.get(first).add(second);
        predecessorCount[second]++;
    }

    boolean isFound() {
        for (int event = 0; event < predecessorCount.length; event++) {
            if (predecessorCount[event] == 0) {
                offer(event);
            }
        }
        int taken = 0;
        while (!ready.isEmpty() || startWriter()) {
            int event = ready.remove();
            taken++;
            if (event % 2 == 1) {
                unreadLists(event / 2).forEach(lockedLists::remove);
            }
            for (int next : successors.get(event)) {
                if (--predecessorCount[next] == 0) {
                    offer(next);
                }
            }
        }
        return taken == predecessorCount.length;
    }

    private void offer(int event) {
        if (event % 2 == 0 && !unreadLists(event / 2).isEmpty()) {
            writers.add(event / 2);
        } else {
            ready.add(event);
        }
    }

    /// Prefers a writer that can commit at once, because it blocks no other.
    private boolean startWriter() {
        var unblocked =
                writers.stream()
                        .limit(MAX_CANDIDATES)
                        .filter(it -> Collections.disjoint(lockedLists, unreadLists(it)));
        int chosen = NONE;
        for (var candidates = unblocked.iterator(); candidates.hasNext(); ) {
            int writer = candidates.next();
            boolean canCommit = predecessorCount[2 * writer + 1] == 1;
            if (chosen == NONE || canCommit) {
                chosen = writer;
            }
            if (canCommit) {
                break;
            }
        }
        if (chosen == NONE) {
            return false;
        }
        writers.remove(chosen);
        lockedLists.addAll(unreadLists(chosen));
        ready.add(2 * chosen);
        return true;
    }

    private Set<String> unreadLists(int transaction) {
        return graph.unreadAppends().getOrDefault(transaction, Map.of()).keySet();
    }
}
