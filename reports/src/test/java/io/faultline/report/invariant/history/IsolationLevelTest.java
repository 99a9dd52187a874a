package io.faultline.report.invariant.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/// Random transactions on a database of each isolation level pass that level and the weaker ones,
/// and fail the stronger ones.
class IsolationLevelTest {

    private static final int KEYS = 4;
    private static final int CLIENTS = 4;
    private static final int STEPS = 600;

    @ParameterizedTest
    @EnumSource
    void aDatabaseMeetsExactlyItsLevel(IsolationLevel actual) {
        for (int seed = 1; seed <= 5; seed++) {
            var trace = Transcript.trace(new Database(actual, new Random(seed)).run());
            for (var level : IsolationLevel.values()) {
                assertThat(Transcript.verdict(level.check(ClientHistory.of(trace))))
                        .as("%s with seed %s", level, seed)
                        .startsWith(level.compareTo(actual) <= 0 ? "held" : "violated");
            }
        }
    }

    /// Keeps appends private until the commit, and aborts a transaction that conflicts with an
    /// earlier commit. One outcome in ten is not reported.
    private static final class Database {
        private final IsolationLevel level;
        private final Random random;
        private final Map<Integer, String> committed = new HashMap<>();
        private final List<String> lines = new ArrayList<>();
        private int count;

        Database(IsolationLevel level, Random random) {
            this.level = level;
            this.random = random;
        }

        String run() {
            var sessions = new Session[CLIENTS];
            for (int i = 0; i < STEPS; i++) {
                int client = random.nextInt(CLIENTS);
                if (sessions[client] == null) {
                    sessions[client] = new Session();
                } else if (sessions[client].steps.size() < 2 || random.nextBoolean()) {
                    sessions[client].step();
                } else {
                    sessions[client].commit();
                    sessions[client] = null;
                }
            }
            return String.join("; ", lines);
        }

        private final class Session {
            private final Map<Integer, String> snapshot = new HashMap<>(committed);
            private final Map<Integer, String> appended = new HashMap<>();
            private final Set<Integer> guardedKeys = new HashSet<>();
            private final List<String> steps = new ArrayList<>();
            private final StringBuilder results = new StringBuilder();

            void step() {
                int key = random.nextInt(KEYS);
                if (level == IsolationLevel.READ_COMMITTED && !guardedKeys.contains(key)) {
                    snapshot.put(key, committed.getOrDefault(key, ""));
                }
                boolean appends = random.nextInt(3) == 0;
                if (appends) {
                    appended.merge(key, " " + ++count, String::concat);
                    steps.add("append " + key + " " + count);
                } else {
                    steps.add("read " + key);
                    results.append(
                            " ["
                                    + snapshot.getOrDefault(key, "")
                                    + appended.getOrDefault(key, "")
                                    + "]");
                }
                if (appends || level.compareTo(IsolationLevel.SERIALIZABLE) >= 0) {
                    guardedKeys.add(key);
                }
            }

            void commit() {
                var call = "call " + ++count;
                lines.add(call + ": transaction d " + String.join(", ", steps));
                // A read-only transaction is serializable at its snapshot, however old that is.
                boolean commits =
                        level == IsolationLevel.SERIALIZABLE && appended.isEmpty()
                                || guardedKeys.stream()
                                        .allMatch(key ->
                                                snapshot.getOrDefault(key, "")
                                                        .equals(committed.getOrDefault(key, "")));
                if (commits) {
                    appended.forEach((key, items) -> committed.merge(key, items, String::concat));
                }
                if (random.nextInt(10) > 0) {
                    lines.add(call + (commits ? " returned" + results : " was refused"));
                }
            }
        }
    }
}
