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

    private static final int KEY_COUNT = 4;
    private static final int CLIENT_COUNT = 4;
    private static final int STEP_COUNT = 600;

    @ParameterizedTest
    @EnumSource
    void aDatabasePassesItsOwnAndWeakerIsolationLevelsButFailsStrongerOnes(IsolationLevel actual) {
        for (int seed = 1; seed <= 5; seed++) {
            var trace = Transcript.parseTrace(new Database(actual, new Random(seed)).run());
            for (var level : IsolationLevel.values()) {
                assertThat(Transcript.formatVerdict(level.check(ClientHistory.of(trace))))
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
        private final Map<Integer, String> committedLists = new HashMap<>();
        private final List<String> transcriptLines = new ArrayList<>();
        private int lastUniqueNumber;

        Database(IsolationLevel level, Random random) {
            this.level = level;
            this.random = random;
        }

        String run() {
            var sessions = new Session[CLIENT_COUNT];
            for (int i = 0; i < STEP_COUNT; i++) {
                int client = random.nextInt(CLIENT_COUNT);
                if (sessions[client] == null) {
                    sessions[client] = new Session();
                } else if (sessions[client].steps.size() < 2 || random.nextBoolean()) {
                    sessions[client].readOrAppend();
                } else {
                    sessions[client].commit();
                    sessions[client] = null;
                }
            }
            return String.join("; ", transcriptLines);
        }

        private final class Session {
            private final Map<Integer, String> snapshot = new HashMap<>(committedLists);
            private final Map<Integer, String> uncommittedAppends = new HashMap<>();
            private final Set<Integer> guardedKeys = new HashSet<>();
            private final List<String> steps = new ArrayList<>();
            private final StringBuilder readResults = new StringBuilder();

            void readOrAppend() {
                int key = random.nextInt(KEY_COUNT);
                if (level == IsolationLevel.READ_COMMITTED && !guardedKeys.contains(key)) {
                    snapshot.put(key, committedLists.getOrDefault(key, ""));
                }
                boolean appends = random.nextInt(3) == 0;
                if (appends) {
                    uncommittedAppends.merge(key, " " + ++lastUniqueNumber, String::concat);
                    steps.add("append " + key + " " + lastUniqueNumber);
                } else {
                    steps.add("read " + key);
                    readResults.append(
                            " ["
                                    + snapshot.getOrDefault(key, "")
                                    + uncommittedAppends.getOrDefault(key, "")
                                    + "]");
                }
                if (appends || level.compareTo(IsolationLevel.SERIALIZABLE) >= 0) {
                    guardedKeys.add(key);
                }
            }

            void commit() {
                var call = "call " + ++lastUniqueNumber;
                transcriptLines.add(call + ": transaction d " + String.join(", ", steps));
                // A read-only transaction is serializable at its snapshot, however old that is.
                boolean commits =
                        level == IsolationLevel.SERIALIZABLE && uncommittedAppends.isEmpty()
                                || guardedKeys.stream()
                                        .allMatch(key ->
                                                snapshot.getOrDefault(key, "")
                                                        .equals(
                                                                committedLists.getOrDefault(
                                                                        key, "")));
                if (commits) {
                    uncommittedAppends.forEach(
                            (key, items) -> committedLists.merge(key, items, String::concat));
                }
                if (random.nextInt(10) > 0) {
                    transcriptLines.add(
                            call + (commits ? " returned" + readResults : " was refused"));
                }
            }
        }
    }
}
