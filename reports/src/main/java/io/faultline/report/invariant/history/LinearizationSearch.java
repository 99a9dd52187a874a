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
    private final List<Pending> inProgress = new ArrayList<>(); // earliest response first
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
        while (next < calls.size() || !inProgress.isEmpty()) {
            if (next < calls.size()
                    && (inProgress.isEmpty()
                            || calls.get(next).begin() < inProgress.getFirst().call().end())) {
                onInvocation(calls.get(next++));
            } else {
                var due = inProgress.getFirst();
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
        if (call.isOpen()) {
            if (call.mutates()) {
                openCallsByKey
                        .computeIfAbsent(model.key(call), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(
                                new Effect(call.operation(), call.values()), _ -> new ArrayList<>())
                        .add(new Pending(call, openCallCount++));
            }
            return;
        }
        var pending = new Pending(call, bitsInUse.nextClearBit(0));
        bitsInUse.set(pending.bit());
        int place = inProgress.size();
        while (place > 0 && inProgress.get(place - 1).call().end() > call.end()) {
            place--;
        }
        inProgress.add(place, pending);
        model.onInvocation(call);
        frontier.replaceAll(it -> model.accepts(it.state(), call) ? it : it.withOwed(pending));
    }

    private void onResponse(Pending due) {
        if (!isRelaxed && frontier.size() > frontierWidth) {
            frontier.sort(
                    Comparator.<Configuration<S>>comparingInt(it -> it.spentOpen().count())
                            .thenComparingInt(it -> it.owed().count() + it.spent().count()));
            frontier.subList(frontierWidth, frontier.size()).clear();
            hasDroppedConfiguration = true;
        }
        inProgress.removeFirst();
        bitsInUse.clear(due.bit());
        var simplify = model.onResponse(due.call(), frontier.getFirst().state());
        frontier.replaceAll(it -> it.in(simplify.apply(it.state())));
    }

    /// Finds the configurations in which a returning call has taken effect.
    private final class Advance implements Model.Position<S> {

        /// @param urgency 0 if the call is not owed; 1 if its response leaves open whether it
        ///   changed the state; else 2
        private record Offer(Operation operation, Object next, int urgency) {}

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
                if (!configuration.owed().has(returningCall.bit())) {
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
                long cost = (seen.comparisons() + reached.comparisons()) / COMPARISONS_PER_STEP;
                budget.remainingSteps -= 1 + cost - charged;
                charged = cost;
            }
            return reached.toList();
        }

        /// A call that need not change the state any more may still do so until it returns.
        private void explore(Configuration<S> configuration) {
            if (configuration.owed().has(returningCall.bit())
                    || returningCall.call().mutates()
                            && !configuration.spent().has(returningCall.bit())) {
                var stored = seen.add(configuration);
                if (stored != null) {
                    queue.computeIfAbsent(stored.spentOpen().count(), _ -> new ArrayDeque<>())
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
        public Pending goal() {
            return current.goal();
        }

        @Override
        public List<Pending> owedCalls() {
            var owed = new ArrayList<Pending>();
            for (var pending : inProgress) {
                if (current.owed().has(pending.bit())) {
                    owed.add(pending);
                }
            }
            return owed;
        }

        @Override
        public List<Pending> availableCalls(String key) {
            var available = new ArrayList<Pending>();
            for (var pending : inProgress) {
                if (!current.spent().has(pending.bit())
                        && model.key(pending.call()).equals(key)
                        && pending.call().mutates()) {
                    available.add(pending);
                }
            }
            for (var alike : openCallsByKey.getOrDefault(key, Map.of()).values()) {
                if (!current.spentOpen().has(alike.getLast().bit())) {
                    available.add(firstUnspent(alike));
                }
            }
            budget.remainingSteps -= (inProgress.size() + available.size()) / COMPARISONS_PER_STEP;
            return available;
        }

        private Pending firstUnspent(List<Pending> alike) {
            int low = 0;
            int high = alike.size() - 1;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (current.spentOpen().has(alike.get(middle).bit())) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return alike.get(low);
        }

        @Override
        public void pursue(Pending goal) {
            explore(current.withGoal(goal));
        }

        @Override
        public void step(Pending pending, S next) {
            var call = pending.call();
            int urgency = call.result().isEmpty() ? 1 : 2;
            boolean isOwed = !call.isOpen() && current.owed().has(pending.bit());
            if (!isNew(new Offer(call.operation(), next, isOwed ? urgency : 0))) {
                return;
            }
            budget.remainingSteps--;
            var owed = call.isOpen() ? current.owed() : current.owed().without(pending.bit());
            for (var other : inProgress) {
                if (owed.has(other.bit())
                        && (model.hides(call, other.call()) || model.accepts(next, other.call()))) {
                    owed = owed.without(other.bit());
                }
            }
            var after =
                    new Configuration<>(
                            next,
                            owed,
                            call.isOpen() ? current.spent() : current.spent().with(pending.bit()),
                            call.isOpen()
                                    ? current.spentOpen().with(pending.bit())
                                    : current.spentOpen(),
                            goal() != null && owed.has(goal().bit()) ? goal() : null);
            if (pending.equals(returningCall)
                    || current.owed().has(returningCall.bit()) && !owed.has(returningCall.bit())) {
                reached.add(after.after(returningCall));
            }
            explore(after);
        }

        /// Of several calls with the same effect, it is best to spend the one that returns first.
        private boolean isNew(Offer offer) {
            for (var earlier : offers) {
                if (earlier.operation() == offer.operation()
                        && earlier.urgency() >= offer.urgency()
                        && earlier.next().equals(offer.next())) {
                    return false;
                }
            }
            return offers.add(offer);
        }
    }
}
