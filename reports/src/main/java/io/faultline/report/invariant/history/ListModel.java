package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The sequential specification of an initially empty list with `read`, `write` and `append`, for
/// the linearizability checker.
///
/// A state is a node in the trie of all lists that were read. Lists that are no prefix of a later
/// read are indistinguishable, so the order of appends that nobody sees is never explored.
final class ListModel implements Model<Integer> {

    private static final int EMPTY = 0;
    private static final int UNSEEN = -1;

    private record Branch(int parent, String item) {}

    // All three are looked up, never iterated.
    private final Map<Branch, Integer> trie = new HashMap<>();
    private final Map<Integer, Integer> lastUse = new HashMap<>();
    private final Map<Call, Integer> results = new IdentityHashMap<>();

    ListModel(List<Call> calls) {
        for (var read : calls) {
            if (read.is(Operation.READ) && !read.isOpen()) {
                int node = EMPTY;
                lastUse.merge(node, read.end(), Math::max);
                for (var item : read.items()) {
                    node = trie.computeIfAbsent(new Branch(node, item), _ -> trie.size() + 1);
                    lastUse.merge(node, read.end(), Math::max);
                }
                results.put(read, node);
            }
        }
    }

    @Override
    public Integer initialState() {
        return EMPTY;
    }

    @Override
    public String key(Call call) {
        return "";
    }

    @Override
    public boolean accepts(Integer list, Call call) {
        return list.equals(call.is(Operation.READ) ? results.get(call) : stateAfter(list, call));
    }

    private Integer stateAfter(int list, Call call) {
        int node = call.is(Operation.WRITE) ? EMPTY : list;
        for (var item : call.item().split(" ")) {
            node = trie.getOrDefault(new Branch(node, item), UNSEEN);
        }
        return node;
    }

    @Override
    public boolean hides(Call step, Call call) {
        return step.is(Operation.WRITE) && call.mutates();
    }

    @Override
    public void offerSteps(Position<Integer> position) {
        for (var pending : position.availableCalls("")) {
            int next =
                    canonicalState(
                            stateAfter(position.state(), pending.call()),
                            position.returningCall().call().end());
            if (next != UNSEEN || pending.equals(position.returningCall())) {
                position.step(pending, next);
            }
        }
    }

    private int canonicalState(int list, int now) {
        return lastUse.getOrDefault(list, -1) < now ? UNSEEN : list;
    }

    @Override
    public UnaryOperator<Integer> onResponse(Call call, Integer sample) {
        return list -> canonicalState(list, call.end());
    }
}
