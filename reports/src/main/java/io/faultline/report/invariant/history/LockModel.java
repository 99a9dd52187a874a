package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// The sequential specification of a non-reentrant lock, for the linearizability checker. The state
/// is the holder; a release by another client does nothing.
final class LockModel implements Model<String> {

    private static final String NO_HOLDER = "";

    /// The time from the response to an acquire until its holder calls a release that returns.
    private record Hold(int from, int until) {}

    // For each acquire: the start of the latest hold that lasts when it returns. Looked up only.
    private final Map<Call, Integer> blockedSince = new IdentityHashMap<>();

    LockModel(List<Call> calls) {
        var releases = new HashMap<String, TreeSet<Integer>>(); // looked up, never iterated
        var answered =
                calls.stream()
                        .filter(it -> !it.hasNoResponse())
                        .sorted(Comparator.comparingInt(Call::responseIndex))
                        .toList();
        for (var call : answered) {
            var begins =
                    releases.computeIfAbsent(holder(call), _ -> new TreeSet<>(List.of(Call.NEVER)));
            if (call.is(Operation.RELEASE)) {
                begins.add(call.invocationIndex());
            }
        }
        var holds = new ArrayDeque<Hold>();
        for (var call : answered) {
            if (call.is(Operation.ACQUIRE)) {
                while (!holds.isEmpty() && holds.peek().until() < call.responseIndex()) {
                    holds.pop();
                }
                blockedSince.put(call, holds.isEmpty() ? -1 : holds.peek().from());
                holds.push(
                        new Hold(
                                call.responseIndex(),
                                releases.get(holder(call)).higher(call.responseIndex())));
            }
        }
    }

    private static String holder(Call call) {
        return call.values().getFirst();
    }

    @Override
    public String initialState() {
        return NO_HOLDER;
    }

    @Override
    public String availabilityKey(Call call) {
        return call.is(Operation.RELEASE) ? holder(call) : NO_HOLDER;
    }

    @Override
    public boolean acceptsWithoutChange(String state, Call call) {
        return call.is(Operation.RELEASE) && !state.equals(holder(call));
    }

    @Override
    public void offerSteps(Position<String> position) {
        if (!position.state().equals(NO_HOLDER)) {
            position.availableCalls(position.state())
                    .forEach(release -> position.applyCall(release, NO_HOLDER));
            return;
        }
        // An open acquire explains nothing, so only those that are owed take effect.
        for (var pending : position.owedCalls()) {
            if (pending.call().is(Operation.ACQUIRE)
                    && (pending.equals(position.returningCall())
                            || mayPrecedeDueCall(pending.call(), position))) {
                position.applyCall(pending, holder(pending.call()));
            }
        }
    }

    /// Whether an acquire can be released again before the due call, and may not be able to wait.
    private boolean mayPrecedeDueCall(Call acquire, Position<String> position) {
        var releases = position.availableCalls(holder(acquire));
        return !releases.isEmpty()
                && (releases.getFirst().call().responseIndex() < acquire.responseIndex()
                        || blockedSince.get(acquire)
                                >= position.returningCall().call().responseIndex());
    }
}
