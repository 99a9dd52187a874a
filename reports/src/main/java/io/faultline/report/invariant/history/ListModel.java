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

    private static final int EMPTY_STATE = 0;
    private static final int UNOBSERVED_STATE = -1;

    private record Branch(int parent, String item) {}

    // All three are looked up, never iterated.
    private final Map<Branch, Integer> trie = new HashMap<>();
    private final Map<Integer, Integer> lastUseByState = new HashMap<>();
    private final Map<Call, Integer> observedStateByCall = new IdentityHashMap<>();

    ListModel(List<Call> calls) {
        for (var read : calls) {
            if (read.is(Operation.READ) && !read.hasNoResponse()) {
                int node = EMPTY_STATE;
                lastUseByState.merge(node, read.responseIndex(), Math::max);
                for (var item : read.snapshotItems()) {
                    node = trie.computeIfAbsent(new Branch(node, item), _ -> trie.size() + 1);
                    lastUseByState.merge(node, read.responseIndex(), Math::max);
                }
                observedStateByCall.put(read, node);
            }
        }
    }

    @Override
    public Integer initialState() {
        return EMPTY_STATE;
    }

    @Override
    public String availabilityKey(Call call) {
        return "";
    }

    @Override
    public boolean acceptsWithoutChange(Integer list, Call call) {
        return list.equals(
                call.is(Operation.READ) ? observedStateByCall.get(call) : stateAfter(list, call));
    }

    private Integer stateAfter(int list, Call call) {
        int node = call.is(Operation.WRITE) ? EMPTY_STATE : list;
        for (var item : call.item().split(" ")) {
            node = trie.getOrDefault(new Branch(node, item), UNOBSERVED_STATE);
        }
        return node;
    }

    @Override
    public boolean overwritesEffectOf(Call step, Call call) {
        return step.is(Operation.WRITE) && call.mayMutate();
    }

    @Override
    public void offerSteps(Position<Integer> position) {
        for (var pending : position.availableCalls("")) {
            int next =
                    canonicalState(
                            stateAfter(position.state(), pending.call()),
                            position.returningCall().call().responseIndex());
            if (next != UNOBSERVED_STATE || pending.equals(position.returningCall())) {
                position.applyCall(pending, next);
            }
        }
    }

    private int canonicalState(int list, int now) {
        return lastUseByState.getOrDefault(list, -1) < now ? UNOBSERVED_STATE : list;
    }

    @Override
    public UnaryOperator<Integer> onResponse(Call call, Integer sample) {
        return list -> canonicalState(list, call.responseIndex());
    }
}
