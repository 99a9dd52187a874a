package io.faultline.scenario.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.Run;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Where H2 or jedis-mock differs from the real server, a substitute gives the real answer or makes
/// the run inconclusive. Each line of a script is a request for `Replay.java` and its answer.
@Tag("slow")
@Tag("systems")
class SubstituteLimitsTest {

    private static final Path SCENARIO = Path.of("src/test/resources/services/limits/limits.yaml");

    private static final String CREATE_TABLES_SCRIPT =
            """
            A CREATE TABLE stock (id INT PRIMARY KEY, n INT); CREATE TABLE holds (item INT) -> ok, 0 changed
            A INSERT INTO stock VALUES (1, 10), (2, 20) -> ok, 2 changed
            """;

    @TempDir private Path files;

    private static Sketch clientSketch(String main, String arguments) {
        return Sketch.of(Source.of(SCENARIO))
                .with("programs.client.main", main)
                .with("programs.client.arguments", arguments);
    }

    private static List<String> printedLines(Run run) {
        var lines = new ArrayList<String>();
        for (var entry : run.result().trace().only(Printed.class)) {
            if (entry.actor().equals("client")) {
                lines.add(((Printed) entry.what()).line().replace("\t", " -> "));
            }
        }
        return lines;
    }

    private Run replay(String script) throws IOException {
        Files.writeString(files.resolve("requests.txt"), script.replaceAll(" -> .*", ""));
        var run =
                clientSketch("../Replay.java", "[requests.txt, 'db:5432', 'cache:6379']")
                        .with("programs.client.libraries", "['org.postgresql:postgresql:42.7.15']")
                        .with("programs.client.files", "'" + files + "'")
                        .run();
        assertThat(printedLines(run)).containsExactlyElementsOf(script.lines().toList());
        return run;
    }

    private static void assertRefused(Run run, String what) {
        assertThat(run.result().verdict().exitCodeAllowingVacuous())
                .isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(run.summary()).contains(what);
    }

    @Test
    void aLockWaitIsRefusedIfTheStatementReadsOtherRows() throws IOException {
        var script =
                """
                A BEGIN; UPDATE stock SET n = 30 WHERE id = 1; SELECT pg_advisory_xact_lock(5) -> ()
                B UPDATE stock SET n = 0 WHERE id NOT IN (SELECT item FROM holds WHERE item = stock.id) -> unsupported
                B SELECT (SELECT count(*) FROM holds) FROM stock WHERE id = 1 FOR UPDATE -> unsupported
                B SELECT item FROM stock LEFT JOIN holds ON item = id FOR UPDATE OF stock -> unsupported
                B SELECT s.n FROM stock s, stock t WHERE s.id < t.id FOR UPDATE OF s -> unsupported
                B UPDATE stock SET n = t.n FROM stock t WHERE t.id = 2 AND stock.id = 1 -> unsupported
                B SELECT id FROM stock ORDER BY n LIMIT 1 FOR UPDATE -> unsupported
                B SELECT pg_advisory_xact_lock(5), (SELECT max(n) FROM stock) -> unsupported
                """;
        assertRefused(
                replay(CREATE_TABLES_SCRIPT + script),
                "a lock wait in a statement with a subquery");
    }

    @Test
    void aLockWaitIsRefusedIfTheStatementHasLockedRows() throws IOException {
        var script =
                """
                A BEGIN; DELETE FROM stock WHERE id = 2; INSERT INTO stock VALUES (4, 0) -> ok, 1 changed
                B UPDATE stock SET n = 0 -> unsupported
                B SELECT n FROM stock ORDER BY id FOR UPDATE -> unsupported
                B INSERT INTO stock VALUES (3, 0), (4, 0) -> unsupported
                """;
        assertRefused(replay(CREATE_TABLES_SCRIPT + script), "has already locked rows");
    }

    @Test
    void aStatementMayWaitForItsFirstRowAndMayReadOtherRowsIfItDoesNotWait() throws IOException {
        var script =
                """
                A BEGIN; UPDATE stock SET n = 11 WHERE id = 1 -> ok, 1 changed
                B BEGIN; SELECT (SELECT count(*) FROM holds) FROM stock WHERE id = 2 FOR UPDATE -> (0)
                B SELECT id, n FROM stock WHERE id = 1 FOR UPDATE -> blocks
                A COMMIT -> ok, 0 changed
                B ... -> (1, 11)
                A UPDATE stock SET n = (SELECT max(n) FROM stock) -> blocks
                B UPDATE stock SET n = 99 WHERE id = 2; COMMIT -> ok, 0 changed
                A ... -> ok, 2 changed
                A SELECT n FROM stock -> (20) (20)
                """;
        replay(CREATE_TABLES_SCRIPT + script).mustHold();
    }

    @Test
    void anAdvisoryLockThatWouldLeakIsRefused() throws IOException {
        var script =
                """
                A SELECT id FROM stock WHERE pg_try_advisory_lock(id) LIMIT 1 FOR UPDATE -> unsupported
                A DELETE FROM stock WHERE (SELECT pg_try_advisory_lock(1)) -> unsupported
                A BEGIN; SAVEPOINT before; SELECT pg_try_advisory_xact_lock(1) -> unsupported
                B SELECT pg_try_advisory_lock(1) -> (t)
                """;
        assertRefused(replay(CREATE_TABLES_SCRIPT + script), "advisory locks");
    }

    @Test
    void advisoryLocksThatCannotLeakAreAcquiredExactlyOnce() throws IOException {
        var script =
                """
                A SELECT pg_try_advisory_lock(id) FROM stock WHERE id = 1 -> (t)
                A SELECT pg_advisory_unlock(1) -> (t)
                A BEGIN; SELECT pg_advisory_xact_lock(2); SAVEPOINT s; ROLLBACK TO SAVEPOINT s -> ok, 0 changed
                B SELECT pg_try_advisory_lock(1), pg_try_advisory_lock(2) -> (t, f)
                """;
        replay(CREATE_TABLES_SCRIPT + script).mustHold();
    }

    @Test
    void repeatableReadFailsOnARowThatWasWrittenEvenIfItsValuesAreTheSame() throws IOException {
        var script =
                """
                A BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT sum(n) FROM stock -> (30)
                B UPDATE stock SET n = n + 1 WHERE id = 1; UPDATE stock SET n = n - 1 WHERE id = 1 -> ok, 1 changed
                A DELETE FROM stock WHERE id = 1 -> error 40001
                A ROLLBACK; BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT sum(n) FROM stock -> (30)
                B UPDATE stock SET n = 10 WHERE id = 1; SELECT n FROM stock WHERE id = 2 FOR UPDATE -> (20)
                A UPDATE stock SET n = 0 WHERE id = 2 -> ok, 1 changed
                A SELECT n FROM stock WHERE id = 1 FOR UPDATE -> error 40001
                """;
        replay(CREATE_TABLES_SCRIPT + script).mustHold();
    }

    @Test
    void aDuplicateKeyIsASerializationFailureOnlyAfterAReadThatMissedTheRow() throws IOException {
        var script =
                """
                A BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT max(id) FROM stock -> (2)
                B BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO stock SELECT max(id) + 1, 0 FROM stock; COMMIT -> ok, 0 changed
                A INSERT INTO stock VALUES (3, 0) -> error 40001
                A ROLLBACK; BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT max(id) FROM stock -> (3)
                A INSERT INTO stock VALUES (3, 0) -> error 23505
                """;
        replay(CREATE_TABLES_SCRIPT + script).mustHold();
    }

    @Test
    void describingAStatementIsRefusedUnlessItsParameterTypesAreDeclared() {
        assertRefused(clientSketch("DescribeStatement.java", "[]").run(), "types of parameters");
        assertThat(printedLines(clientSketch("DescribeStatement.java", "['23']").run().mustHold()))
                .containsExactly("type 23");
    }

    @Test
    void aKeyKeepsItsExpiryTimeUnlessItIsReplacedOrPersisted() throws IOException {
        replay(
                        """
                        R SET text a EX 500 -> OK
                        R APPEND text b -> 2
                        R TTL text -> 500
                        R SET text c -> OK
                        R TTL text -> -1
                        R LPUSH list a -> 1
                        R EXPIRE list 500 -> 1
                        R MULTI -> OK
                        R LPUSH list b -> QUEUED
                        R TTL list -> QUEUED
                        R PERSIST list -> QUEUED
                        R TTL list -> QUEUED
                        R EXEC -> [2, 500, 1, -1]
                        R EXPIRE list 500 -> 1
                        R EVAL "redis.call('lpush', KEYS[1], 'c') return redis.call('expire', KEYS[1], 9)" 1 list -> 1
                        R TTL list -> 9
                        """)
                .mustHold();
    }

    @Test
    void aScriptThatLosesAnExpiryTimeIsRefused() throws IOException {
        var script =
                """
                R SADD tags a -> 1
                R EXPIRE tags 500 -> 1
                R EVAL "return redis.call('sadd', KEYS[1], 'b')" 1 tags -> unsupported
                """;
        assertRefused(replay(script), "an expiring key");
    }

    @Test
    void aRemovalAbortsAWatchingRedisTransactionOnlyIfItRemovesAMember() throws IOException {
        replay(
                        """
                        R ZADD due 1 a 2 b 3 c -> 3
                        R WATCH due -> OK
                        S ZREM due a -> 1
                        R MULTI -> OK
                        R EXEC -> nil
                        R WATCH due -> OK
                        S EVAL "return redis.call('zrem', KEYS[1], 'b')" 1 due -> 1
                        R MULTI -> OK
                        R EXEC -> nil
                        R WATCH due -> OK
                        S ZREM due a -> 0
                        R MULTI -> OK
                        R ZREM due c -> QUEUED
                        R EXEC -> [1]
                        """)
                .mustHold();
    }

    @Test
    void aTransactionContinuesAfterACommandFails() throws IOException {
        replay(
                        """
                        R MULTI -> OK
                        R SET text a -> QUEUED
                        R LPUSH text b -> QUEUED
                        R INCR text -> QUEUED
                        R GET text -> QUEUED
                        R EXEC -> [OK, error WRONGTYPE, error ERR, "a"]
                        """)
                .mustHold();
    }

    @ParameterizedTest
    @ValueSource(strings = {"6.2.2", "7.9.0"})
    void lettuceFallsBackToResp2(String version) {
        var library = "['io.lettuce:lettuce-core:" + version + ".RELEASE']";
        var run =
                clientSketch("LettuceGreeting.java", "[]")
                        .with("programs.client.libraries", library);
        assertThat(printedLines(run.run().mustHold())).contains("connected");
    }
}
