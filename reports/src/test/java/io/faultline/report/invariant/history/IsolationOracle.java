package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.TransactionHistory.Answer;
import io.faultline.report.invariant.history.TransactionHistory.Attempt;
import io.faultline.report.invariant.history.TransactionHistory.Step;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Decides an isolation level by executing transactions in every commit order, with every snapshot
/// and with both outcomes of each unknown transaction. It knows nothing of dependency graphs.
record IsolationOracle(IsolationLevel level) {

    /// The lists of a database after some commits.
    record State(Map<Integer, List<Integer>> lists) {

        static final State EMPTY = new State(Map.of());

        List<Integer> list(int key) {
            return lists.getOrDefault(key, List.of());
        }

        State after(List<Step> steps) {
            var changed = new HashMap<>(lists);
            for (var step : steps) {
                if (!step.isRead()) {
                    var list = new ArrayList<>(changed.getOrDefault(step.key(), List.of()));
                    list.add(step.item());
                    changed.put(step.key(), list);
                }
            }
            return new State(changed);
        }
    }

    boolean allows(TransactionHistory history) {
        return canCommitRemaining(
                history.attempts().stream().filter(it -> it.answer() != Answer.REFUSED).toList(),
                List.of(State.EMPTY));
    }

    /// @param states the initial state, and that after each commit so far
    private boolean canCommitRemaining(List<Attempt> left, List<State> states) {
        if (left.stream().allMatch(it -> it.answer() == Answer.UNKNOWN)) {
            return true;
        }
        if (left.stream().anyMatch(it -> hasDiverged(it, states.getLast()))) {
            return false;
        }
        for (var next : left) {
            if (canCommit(next, left, states)) {
                var others = left.stream().filter(it -> it.begin() != next.begin()).toList();
                var longer = new ArrayList<>(states);
                longer.add(states.getLast().after(next.steps()));
                if (canCommitRemaining(others, longer)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Lists only grow, so no further commit explains a read that differs at some position.
    private static boolean hasDiverged(Attempt attempt, State latest) {
        for (var step : attempt.steps()) {
            var list = latest.list(step.key());
            int common = Math.min(list.size(), step.readResult().size());
            if (attempt.answer() == Answer.COMMITTED
                    && !list.subList(0, common).equals(step.readResult().subList(0, common))) {
                return true;
            }
        }
        return false;
    }

    private boolean canCommit(Attempt next, List<Attempt> left, List<State> states) {
        var latest = states.getLast();
        return switch (level) {
            case READ_COMMITTED -> satisfiesReadCommitted(next, states);
            case SNAPSHOT_ISOLATION ->
                    states.stream()
                            .anyMatch(it ->
                                    readsMatchSnapshot(next, it)
                                            && !hasWriteConflict(next, it, latest));
            case SERIALIZABLE -> readsMatchSnapshot(next, latest);
            case STRICT_SERIALIZABLE ->
                    readsMatchSnapshot(next, latest)
                            && left.stream().noneMatch(it -> returnedBefore(it, next));
        };
    }

    private static boolean returnedBefore(Attempt one, Attempt other) {
        return one.answer() == Answer.COMMITTED && one.end() < other.begin();
    }

    private static boolean hasWriteConflict(Attempt attempt, State snapshot, State latest) {
        return attempt.appends().stream()
                .anyMatch(it -> !snapshot.list(it.key()).equals(latest.list(it.key())));
    }

    private static boolean readsMatchSnapshot(Attempt attempt, State snapshot) {
        return IntStream.range(0, attempt.steps().size())
                .allMatch(step -> stepMatchesSnapshot(attempt, step, snapshot));
    }

    /// Each read has its own snapshot. An append locks its list until the commit.
    private static boolean satisfiesReadCommitted(Attempt attempt, List<State> states) {
        var locked = new HashSet<Integer>();
        for (int i = 0; i < attempt.steps().size(); i++) {
            int position = i;
            var step = attempt.steps().get(i);
            var snapshots = locked.contains(step.key()) ? List.of(states.getLast()) : states;
            if (!step.isRead()) {
                locked.add(step.key());
            } else if (snapshots.stream()
                    .noneMatch(it -> stepMatchesSnapshot(attempt, position, it))) {
                return false;
            }
        }
        return true;
    }

    private static boolean stepMatchesSnapshot(Attempt attempt, int position, State snapshot) {
        var step = attempt.steps().get(position);
        return !step.isRead()
                || attempt.answer() == Answer.UNKNOWN
                || snapshot.after(attempt.steps().subList(0, position))
                        .list(step.key())
                        .equals(step.readResult());
    }
}
