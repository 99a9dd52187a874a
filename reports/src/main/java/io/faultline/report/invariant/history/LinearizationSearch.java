package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.Model.Pending;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One pass of just-in-time linearization over a history (Lowe, *Testing for Linearizability*,
/// 2017): calls take effect only when a response forces them to, and all configurations that
/// explain the history so far advance together.
///
/// A sweep keeps a bounded number of configurations. A *restricted* sweep drops the surplus, so
/// reaching the end proves that the history is linearizable. A *relaxed* sweep merges the surplus,
/// so running out of configurations proves that it is not.
final class LinearizationSearch<S> {

    /// The number of configurations explored at a response, for each one that is kept.
    private static final int EXPLORED_PER_KEPT = 8;

    /// Comparing two configurations takes about this fraction of the time of a step.
    private static final int COMPARISONS_PER_STEP = 16;

    /// Open calls with the same effect are interchangeable, and are spent in order.
    private record Effect(Operation operation, List<String> values) {}

    private final Model<S> model;
    private final boolean isRelaxed;
    private final int frontierWidth;
    private final Budget budget;
    private final List<Pending> pendingCalls = new ArrayList<>(); // earliest response first
    private final BitSet bitsInUse = new BitSet();
    private final Map<String, Map<Effect, List<Pending>>> openCallsByKey =
            new HashMap<>(); // looked up
    private int openCallCount;
    private List<Configuration<S>> frontier = new ArrayList<>();
    private boolean hasDroppedConfiguration;

    /// The steps that are left for checking a history. Steps, unlike seconds, are deterministic.
    static final class Budget {
        private long remainingSteps;

        Budget(long remainingSteps) {
            this.remainingSteps = remainingSteps;
        }

        boolean isExhausted() {
            return remainingSteps < 0;
        }
    }

    /// @param frontierWidth the number of configurations to keep: in all if restricted, per state
    ///   if relaxed
    LinearizationSearch(Model<S> model, boolean isRelaxed, int frontierWidth, Budget budget) {
        this.model = model;
        this.isRelaxed = isRelaxed;
        this.frontierWidth = frontierWidth;
        this.budget = budget;
        frontier.add(
                new Configuration<>(model.initialState(), Bits.NONE, Bits.NONE, Bits.NONE, null));
    }

    /// Returns the call at which the configurations or the budget ran out, if they did.
    Optional<Call> run(List<Call> calls) {
        int next = 0;
        while (next < calls.size() || !pendingCalls.isEmpty()) {
            if (next < calls.size()
                    && (pendingCalls.isEmpty()
                            || calls.get(next).invocationIndex()
                                    < pendingCalls.getFirst().call().responseIndex())) {
                onInvocation(calls.get(next++));
            } else {
                var due = pendingCalls.getFirst();
                frontier = new Advance(due).run();
                if (frontier.isEmpty() || budget.isExhausted()) {
                    return Optional.of(due.call());
                }
                onResponse(due);
            }
        }
        return Optional.empty();
    }

    /// Whether a configuration was dropped that might have explained the history.
    boolean hasDroppedConfiguration() {
        return hasDroppedConfiguration;
    }

    private void onInvocation(Call call) {
        if (call.hasNoResponse()) {
            if (call.mayMutate()) {
                openCallsByKey
                        .computeIfAbsent(model.availabilityKey(call), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(
                                new Effect(call.operation(), call.values()), _ -> new ArrayList<>())
                        .add(new Pending(call, openCallCount++));
            }
            return;
        }
        var pending = new Pending(call, bitsInUse.nextClearBit(0));
        bitsInUse.set(pending.bitIndex());
        int place = pendingCalls.size();
        while (place > 0
                && pendingCalls.get(place - 1).call().responseIndex() > call.responseIndex()) {
            place--;
        }
        pendingCalls.add(place, pending);
        model.onInvocation(call);
        frontier.replaceAll(
                it -> model.acceptsWithoutChange(it.state(), call) ? it : it.withOwed(pending));
    }

    private void onResponse(Pending due) {
        if (!isRelaxed && frontier.size() > frontierWidth) {
            frontier.sort(
                    Comparator.<Configuration<S>>comparingInt(it -> it.appliedOpenCalls().count())
                            .thenComparingInt(it ->
                                    it.unlinearizedCalls().count() + it.appliedCalls().count()));
            frontier.subList(frontierWidth, frontier.size()).clear();
            hasDroppedConfiguration = true;
        }
        pendingCalls.removeFirst();
        bitsInUse.clear(due.bitIndex());
        var simplify = model.onResponse(due.call(), frontier.getFirst().state());
        frontier.replaceAll(it -> it.in(simplify.apply(it.state())));
    }

    /// Finds the configurations in which a returning call has taken effect.
    private final class Advance implements Model.Position<S> {

        /// @param urgency 0 if the call is not owed; 1 if its response leaves open whether it
        ///   changed the state; else 2
        private record Offer(Operation operation, Object nextState, int urgency) {}

        private final Pending returningCall;
        private final Frontier<S> reached;
        private final Frontier<S> seen;
        // By the number of open calls spent: explanations that need fewer come first.
        private final TreeMap<Integer, Deque<Configuration<S>>> queue = new TreeMap<>();
        private final List<Offer> offers = new ArrayList<>();
        private Configuration<S> current;

        Advance(Pending returningCall) {
            this.returningCall = returningCall;
            reached = new Frontier<>(returningCall, isRelaxed ? frontierWidth : Integer.MAX_VALUE);
            seen = new Frontier<>(returningCall, isRelaxed ? frontierWidth : Integer.MAX_VALUE);
        }

        List<Configuration<S>> run() {
            for (var configuration : frontier) {
                if (!configuration.unlinearizedCalls().has(returningCall.bitIndex())) {
                    reached.add(configuration.after(returningCall));
                }
                explore(configuration);
            }
            long charged = 0;
            for (long explored = 0; !queue.isEmpty() && !budget.isExhausted(); explored++) {
                if (!isRelaxed
                        && explored > (long) frontierWidth * EXPLORED_PER_KEPT
                        && !reached.isEmpty()) {
                    hasDroppedConfiguration = true;
                    break;
                }
                var cheapest = queue.firstEntry();
                current = cheapest.getValue().removeFirst();
                if (cheapest.getValue().isEmpty()) {
                    queue.remove(cheapest.getKey());
                }
                offers.clear();
                model.offerSteps(this);
                long cost =
                        (seen.comparisonCount() + reached.comparisonCount()) / COMPARISONS_PER_STEP;
                budget.remainingSteps -= 1 + cost - charged;
                charged = cost;
            }
            return reached.toList();
        }

        /// A call that need not change the state any more may still do so until it returns.
        private void explore(Configuration<S> configuration) {
            if (configuration.unlinearizedCalls().has(returningCall.bitIndex())
                    || returningCall.call().mayMutate()
                            && !configuration.appliedCalls().has(returningCall.bitIndex())) {
                var stored = seen.add(configuration);
                if (stored != null) {
                    queue.computeIfAbsent(
                                    stored.appliedOpenCalls().count(), _ -> new ArrayDeque<>())
                            .add(stored);
                }
            }
        }

        @Override
        public S state() {
            return current.state();
        }

        @Override
        public Pending returningCall() {
            return returningCall;
        }

        @Override
        public Pending goalCall() {
            return current.goalCall();
        }

        @Override
        public List<Pending> owedCalls() {
            var owed = new ArrayList<Pending>();
            for (var pending : pendingCalls) {
                if (current.unlinearizedCalls().has(pending.bitIndex())) {
                    owed.add(pending);
                }
            }
            return owed;
        }

        @Override
        public List<Pending> availableCalls(String key) {
            var available = new ArrayList<Pending>();
            for (var pending : pendingCalls) {
                if (!current.appliedCalls().has(pending.bitIndex())
                        && model.availabilityKey(pending.call()).equals(key)
                        && pending.call().mayMutate()) {
                    available.add(pending);
                }
            }
            for (var alike : openCallsByKey.getOrDefault(key, Map.of()).values()) {
                if (!current.appliedOpenCalls().has(alike.getLast().bitIndex())) {
                    available.add(firstUnappliedCall(alike));
                }
            }
            budget.remainingSteps -=
                    (pendingCalls.size() + available.size()) / COMPARISONS_PER_STEP;
            return available;
        }

        private Pending firstUnappliedCall(List<Pending> alike) {
            int low = 0;
            int high = alike.size() - 1;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (current.appliedOpenCalls().has(alike.get(middle).bitIndex())) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return alike.get(low);
        }

        @Override
        public void pursueGoal(Pending goal) {
            explore(current.withGoal(goal));
        }

        @Override
        public void applyCall(Pending pending, S next) {
            var call = pending.call();
            int urgency = call.result().isEmpty() ? 1 : 2;
            boolean isOwed =
                    !call.hasNoResponse() && current.unlinearizedCalls().has(pending.bitIndex());
            if (!isNewOffer(new Offer(call.operation(), next, isOwed ? urgency : 0))) {
                return;
            }
            budget.remainingSteps--;
            var owed =
                    call.hasNoResponse()
                            ? current.unlinearizedCalls()
                            : current.unlinearizedCalls().without(pending.bitIndex());
            for (var other : pendingCalls) {
                if (owed.has(other.bitIndex())
                        && (model.overwritesEffectOf(call, other.call())
                                || model.acceptsWithoutChange(next, other.call()))) {
                    owed = owed.without(other.bitIndex());
                }
            }
            var after =
                    new Configuration<>(
                            next,
                            owed,
                            call.hasNoResponse()
                                    ? current.appliedCalls()
                                    : current.appliedCalls().with(pending.bitIndex()),
                            call.hasNoResponse()
                                    ? current.appliedOpenCalls().with(pending.bitIndex())
                                    : current.appliedOpenCalls(),
                            goalCall() != null && owed.has(goalCall().bitIndex())
                                    ? goalCall()
                                    : null);
            if (pending.equals(returningCall)
                    || current.unlinearizedCalls().has(returningCall.bitIndex())
                            && !owed.has(returningCall.bitIndex())) {
                reached.add(after.after(returningCall));
            }
            explore(after);
        }

        /// Of several calls with the same effect, it is best to spend the one that returns first.
        private boolean isNewOffer(Offer offer) {
            for (var earlier : offers) {
                if (earlier.operation() == offer.operation()
                        && earlier.urgency() >= offer.urgency()
                        && earlier.nextState().equals(offer.nextState())) {
                    return false;
                }
            }
            return offers.add(offer);
        }
    }
}
