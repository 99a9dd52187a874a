package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The sequential specification of a set, or of a queue as a multiset, for the linearizability
/// checker.
///
/// The possible states differ in few items, however large the collection is. So the model keeps one
/// count per item, the *base*, and a state is its difference from the base.
///
/// Calls on different items commute, unless a snapshot comes between them. So the only steps worth
/// trying are those on the item of the due call, and those that lead up to a snapshot.
final class CollectionModel implements Model<Map<String, Integer>> {

    private static final int IMPOSSIBLE_COUNT = -1;

    /// The key of open takes, each of which may have removed one copy of any item.
    private static final String ANY_ITEM = "";

    private final boolean isQueue;
    private final Map<String, Integer> baseCounts = new LinkedHashMap<>();
    // The state that each snapshot in progress reports. Order does not matter.
    private final Map<Call, Map<String, Integer>> itemCountsBySnapshot = new IdentityHashMap<>();
    // How many copies of each item are left for open takes, at most. Looked up, never iterated.
    private final Map<String, Integer> untakenCounts = new HashMap<>();

    CollectionModel(List<Call> calls, boolean isQueue) {
        this.isQueue = isQueue;
        for (var call : calls) {
            if (call.is(Operation.ADD) && call.mayMutate()) {
                untakenCounts.merge(call.item(), 1, Integer::sum);
            } else if (!call.hasNoResponse() && alwaysChangesCount(call)) {
                untakenCounts.merge(call.item(), -1, Integer::sum);
            }
        }
    }

    /// Whether a call on a queue always changes the count of its item by one.
    private static boolean alwaysChangesCount(Call call) {
        return call.mayMutate() && (!call.is(Operation.REMOVE) || call.result().equals(Call.TRUE));
    }

    @Override
    public Map<String, Integer> initialState() {
        return Map.of();
    }

    @Override
    public String availabilityKey(Call call) {
        return call.item();
    }

    @Override
    public void onInvocation(Call call) {
        if (call.isSnapshot()) {
            var listed = new HashMap<String, Integer>(); // order does not matter
            call.snapshotItems()
                    .forEach(item -> listed.merge(item, 1, (a, b) -> isQueue ? a + b : 1));
            baseCounts.forEach((item, count) -> adjustCount(listed, item, -count));
            itemCountsBySnapshot.put(call, new TreeMap<>(listed));
        }
    }

    @Override
    public UnaryOperator<Map<String, Integer>> onResponse(Call call, Map<String, Integer> sample) {
        itemCountsBySnapshot.remove(call);
        if (sample.isEmpty()) {
            return UnaryOperator.identity();
        }
        sample.forEach((item, count) -> {
            adjustCount(baseCounts, item, count);
            itemCountsBySnapshot.values().forEach(snapshot -> adjustCount(snapshot, item, -count));
        });
        return state -> {
            var rebased = new TreeMap<>(state);
            sample.forEach((item, count) -> adjustCount(rebased, item, -count));
            return rebased;
        };
    }

    private static void adjustCount(Map<String, Integer> counts, String item, int by) {
        counts.merge(item, by, (a, b) -> a + b == 0 ? null : a + b);
    }

    private int countOf(Map<String, Integer> state, String item) {
        return baseCounts.getOrDefault(item, 0) + state.getOrDefault(item, 0);
    }

    @Override
    public boolean acceptsWithoutChange(Map<String, Integer> state, Call call) {
        if (call.isSnapshot()) {
            return state.equals(itemCountsBySnapshot.get(call));
        }
        int count = countOf(state, call.item());
        return countAfter(call, count) == count;
    }

    /// The count of a call's item after the call.
    private int countAfter(Call call, int count) {
        boolean isPresent = count > 0;
        if (call.is(Operation.TAKE)) {
            return isPresent ? count - 1 : IMPOSSIBLE_COUNT;
        }
        if (call.is(Operation.ADD) && isQueue && call.mayMutate()) {
            return count + 1;
        }
        boolean answer = call.is(Operation.ADD) != isPresent;
        if (!call.result().isEmpty() && call.result().equals(Call.TRUE) != answer) {
            return IMPOSSIBLE_COUNT;
        }
        if (!answer || call.is(Operation.CONTAINS)) {
            return count;
        }
        return call.is(Operation.ADD) ? 1 : count - 1;
    }

    @Override
    public void offerSteps(Position<Map<String, Integer>> position) {
        var state = position.state();
        if (position.goalCall() != null) {
            var snapshot = itemCountsBySnapshot.get(position.goalCall().call());
            var item = firstDifferingItem(state, snapshot);
            offerStepsFor(position, item, countOf(snapshot, item) - countOf(state, item));
            return;
        }
        var due = position.returningCall().call();
        var item = due.item();
        int count = countOf(state, item);
        if (!due.isSnapshot()) {
            offerStepsFor(position, item, due.is(Operation.ADD) || count == 0 ? 1 : -1);
        }
        var pursued = new HashSet<Map<String, Integer>>(); // looked up, never iterated
        for (var pending : position.owedCalls()) {
            var snapshot = itemCountsBySnapshot.get(pending.call());
            if (snapshot == null || !pursued.add(snapshot)) {
                continue;
            }
            if (due.isSnapshot() || countOf(snapshot, item) == count) {
                position.pursueGoal(pending);
            } else {
                offerStepsFor(position, item, countOf(snapshot, item) - count);
            }
        }
    }

    private static String firstDifferingItem(Map<String, Integer> one, Map<String, Integer> other) {
        for (var entry : one.entrySet()) {
            if (!entry.getValue().equals(other.get(entry.getKey()))) {
                return entry.getKey();
            }
        }
        return other.keySet().stream()
                .filter(item -> !one.containsKey(item))
                .findFirst()
                .orElseThrow();
    }

    /// Offers the steps that change the count of an item.
    ///
    /// @param direction its sign says which way the count has to go
    private void offerStepsFor(
            Position<Map<String, Integer>> position, String item, int direction) {
        var candidates = position.availableCalls(item);
        if (untakenCounts.getOrDefault(item, 0) > 0) {
            candidates.addAll(position.availableCalls(ANY_ITEM));
        }
        boolean isOneWay = isQueue && !isCountObserved(position, item);
        int count = countOf(position.state(), item);
        for (var pending : candidates) {
            int next = countAfter(pending.call(), count);
            if (next != IMPOSSIBLE_COUNT
                    && next != count
                    && (!isOneWay || next > count == direction > 0)) {
                var state = new TreeMap<>(position.state());
                adjustCount(state, item, next - count);
                position.applyCall(pending, state);
            }
        }
    }

    /// Whether a call in progress may need the count of an item to take a detour.
    private static boolean isCountObserved(Position<?> position, String item) {
        var calls = position.owedCalls();
        calls.add(position.returningCall());
        return calls.stream()
                .map(Pending::call)
                .anyMatch(call -> call.item().equals(item) && !alwaysChangesCount(call));
    }
}
