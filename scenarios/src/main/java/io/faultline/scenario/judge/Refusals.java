package io.faultline.scenario.judge;

import io.faultline.model.history.Operation;
import io.faultline.report.baseline.Degradation;
import io.faultline.report.invariant.history.TimedCall;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Tells the refusals of a service that has not recovered from those of a healthy one.
///
/// @param requests the finished calls of all clients
/// @param mayAlwaysFail whether a share of calls like this one may fail in a healthy system
record Refusals(List<TimedCall> requests, Predicate<TimedCall> mayAlwaysFail) {

    /// A healthy service refuses some of these, even if a short baseline happens to show none.
    private static final Set<Operation> CONFLICTING =
            EnumSet.of(Operation.SWAP, Operation.APPEND, Operation.TRANSFER, Operation.TRANSACTION);

    /// The share of correct refusals varies with load and data, but not by this factor.
    private static final int UNUSUAL_FACTOR = 5;

    /// Fewer refusals may be a burst of the usual ones.
    private static final int UNUSUAL_COUNT = 20;

    /// A service that refuses every fifth call serves this many in a row in 1% of runs.
    private static final int LONE_CALLS = 20;

    /// Whether neither the baseline nor conflicts explain the refusals.
    boolean areUnusual(Degradation degradation) {
        var before = degradation.baseline().calls();
        if (count(before) == 0) {
            return !lacksBaseline(degradation) || !areConflicts(degradation);
        }
        var after = degradation.calls();
        return count(after) >= UNUSUAL_COUNT
                && count(after) * before.size() >= UNUSUAL_FACTOR * count(before) * after.size()
                && !after.stream().allMatch(mayAlwaysFail)
                && !areConflicts(degradation);
    }

    /// Whether the baseline is too short to show how often these calls conflict.
    static boolean lacksBaseline(Degradation degradation) {
        return CONFLICTING.contains(degradation.calls().getFirst().call().kind())
                && !degradation.isSignificant();
    }

    /// A conflict takes two calls, so a healthy service accepts those that run alone.
    private boolean areConflicts(Degradation degradation) {
        var alone = loneCalls();
        var last =
                degradation.calls().reversed().stream()
                        .filter(alone::contains)
                        .limit(LONE_CALLS)
                        .toList();
        return last.size() == LONE_CALLS && count(last) == 0;
    }

    /// The calls that overlap no other. The set is never iterated.
    private Set<TimedCall> loneCalls() {
        var byStart = new ArrayList<>(requests);
        byStart.sort(Comparator.comparingLong(TimedCall::fromNanos));
        Set<TimedCall> alone = Collections.newSetFromMap(new IdentityHashMap<>());
        long busyUntil = 0;
        for (int i = 0; i < byStart.size(); i++) {
            var call = byStart.get(i);
            long next = i + 1 < byStart.size() ? byStart.get(i + 1).fromNanos() : Long.MAX_VALUE;
            if (busyUntil <= call.fromNanos() && call.toNanos() <= next) {
                alone.add(call);
            }
            busyUntil = Math.max(busyUntil, call.toNanos());
        }
        return alone;
    }

    private static long count(List<TimedCall> calls) {
        return calls.stream().filter(it -> it.ending() == TimedCall.Ending.DECLINED).count();
    }
}
