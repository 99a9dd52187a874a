package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.IsolationOracle.State;
import io.faultline.report.invariant.history.TransactionHistory.Answer;
import io.faultline.report.invariant.history.TransactionHistory.Attempt;
import io.faultline.report.invariant.history.TransactionHistory.Step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/// Runs a few random transactions on a correct or a faulty database.
final class RandomDatabase {

    enum Behaviour {
        SERIAL,
        /// Read-only transactions see an old state.
        LAGGING_REPLICA,
        /// Each transaction sees an old state, and is refused if a list that it changes is newer.
        SNAPSHOTS,
        /// As [#SNAPSHOTS], but no transaction is refused for a conflict.
        UNCHECKED_SNAPSHOTS,
        /// Each read sees another old state.
        READS_COMMITTED,
        /// A commit replaces all that was committed since its snapshot.
        OVERWRITES,
        /// A transaction without a response keeps only some of its appends.
        HALF_APPLIES,
        /// A commit stores its appends in any order.
        REORDERS,
        /// A refused transaction keeps its appends.
        NO_ROLLBACK,
        /// The database sometimes restarts empty.
        FORGETS
    }

    /// The time between two commits.
    private static final int COMMIT_INTERVAL = 100;

    private final Behaviour behaviour;
    private final Random random;
    private final int keyCount;
    private final List<State> states = new ArrayList<>(List.of(State.EMPTY));
    private final Set<Integer> usedTimes = new HashSet<>();
    private int lastItem;

    RandomDatabase(Behaviour behaviour, Random random) {
        this.behaviour = behaviour;
        this.random = random;
        keyCount = 1 + random.nextInt(4);
    }

    /// Two to seven transactions; in half of the histories, a read of all lists follows.
    TransactionHistory run() {
        var attempts = new ArrayList<Attempt>();
        int count = 2 + random.nextInt(6);
        for (int i = 0; i < count; i++) {
            attempts.add(runRandomTransaction((i + 3) * COMMIT_INTERVAL));
        }
        if (random.nextBoolean()) {
            var reads = IntStream.range(0, keyCount).mapToObj(key -> new Step(key, 0)).toList();
            reads.forEach(it -> it.readResult().addAll(states.getLast().list(it.key())));
            attempts.add(
                    new Attempt(
                            reads, Answer.COMMITTED, 20 * COMMIT_INTERVAL, 21 * COMMIT_INTERVAL));
        }
        return new TransactionHistory(attempts);
    }

    /// Changes the result of one read.
    void corruptOneRead(TransactionHistory history) {
        var reads = history.reads();
        if (reads.isEmpty()) {
            return;
        }
        var read = pickRandom(reads);
        var seen = read.readResult();
        switch (random.nextInt(seen.isEmpty() ? 2 : 5)) {
            case 0 -> seen.add(random.nextInt(seen.size() + 1), 1 + random.nextInt(lastItem + 1));
            case 1 -> {
                seen.clear();
                seen.addAll(pickRandom(states).list(read.key()));
            }
            case 2 -> seen.remove(random.nextInt(seen.size()));
            case 3 -> seen.removeLast();
            default -> Collections.shuffle(seen, random);
        }
    }

    private Attempt runRandomTransaction(int commit) {
        var steps = new ArrayList<Step>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            steps.add(new Step(random.nextInt(keyCount), random.nextBoolean() ? 0 : ++lastItem));
        }
        if (behaviour == Behaviour.FORGETS && random.nextInt(4) == 0) {
            states.add(State.EMPTY);
        }
        var appends = new ArrayList<>(steps.stream().filter(it -> !it.isRead()).toList());
        var latest = states.getLast();
        var snapshot =
                switch (behaviour) {
                    case SNAPSHOTS, UNCHECKED_SNAPSHOTS, OVERWRITES -> pickRandom(states);
                    case LAGGING_REPLICA -> appends.isEmpty() ? pickRandom(states) : latest;
                    default -> latest;
                };
        fillReadResults(steps, snapshot);
        boolean conflicts =
                behaviour == Behaviour.SNAPSHOTS
                        && appends.stream()
                                .anyMatch(it ->
                                        !snapshot.list(it.key()).equals(latest.list(it.key())));
        boolean commits = !conflicts && random.nextInt(7) > 0;
        boolean isUnknown = random.nextInt(4) == 0;
        if (behaviour == Behaviour.HALF_APPLIES && isUnknown) {
            appends.removeIf(_ -> random.nextBoolean());
        } else if (behaviour == Behaviour.REORDERS) {
            Collections.shuffle(appends, random);
        }
        if (commits || behaviour == Behaviour.NO_ROLLBACK) {
            states.add((behaviour == Behaviour.OVERWRITES ? snapshot : latest).after(appends));
        }
        int begin = unusedTime(commit - 2 * COMMIT_INTERVAL, commit);
        if (isUnknown) { // The client may give up before the commit.
            return new Attempt(
                    steps, Answer.UNKNOWN, begin, unusedTime(begin, commit + COMMIT_INTERVAL));
        }
        var answer = commits ? Answer.COMMITTED : Answer.REFUSED;
        return new Attempt(steps, answer, begin, unusedTime(commit, commit + COMMIT_INTERVAL));
    }

    private void fillReadResults(List<Step> steps, State snapshot) {
        for (int i = 0; i < steps.size(); i++) {
            var step = steps.get(i);
            if (step.isRead()) {
                var before = steps.subList(0, i);
                boolean isLocked =
                        before.stream().anyMatch(it -> !it.isRead() && it.key() == step.key());
                var state =
                        behaviour == Behaviour.READS_COMMITTED && !isLocked
                                ? pickRandom(states)
                                : snapshot;
                step.readResult().addAll(state.after(before).list(step.key()));
            }
        }
    }

    /// An unused time within a range.
    private int unusedTime(int from, int to) {
        int time = random.nextInt(from, to);
        return usedTimes.add(time) ? time : unusedTime(from, to);
    }

    private <T> T pickRandom(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
