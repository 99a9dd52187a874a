package io.faultline.model.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.runtime.wire.CallReader.Call;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Calls are named without their values.
class CallReaderTest {
    private final CallReader reader = new CallReader(443, new HttpRoutes());

    private List<Call> send(String text) {
        return reader.readRequests(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private Reply reply(String text) {
        return reader.readReply(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void startPostgres() {
        send("\0\0\0\10\0\3\0\0");
    }

    private Call query(String sql) {
        return send("Q\0\0\0" + (char) (sql.length() + 5) + sql + "\0").getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "POST /v1/orders/17/pay?x=1, POST /v1/orders/*/pay, WRITE",
        "GET /users/ann@example.org, GET /users/*, READ",
        "GET /, GET /, READ"
    })
    void anHttpCallIsItsMethodAndRoute(String request, String name, Access access) {
        assertThat(send(request + " HTTP/1.1\r\n\r\n"))
                .containsExactly(new Call(name, access, Optional.of(request.split(" ")[0])));
    }

    @Test
    void manyDifferentWordsInOnePlaceOfAPathAreValues() {
        assertThat(
                        IntStream.rangeClosed(1, 100)
                                .mapToObj(i ->
                                        send("GET /tags/" + "a".repeat(i) + " HTTP/1.1\r\n\r\n")
                                                .getFirst()
                                                .name())
                                .distinct())
                .hasSize(25)
                .endsWith("GET /tags/*");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
"""
insert into "orders" (a, b) values ('it''s', 7), ('x', 8) | INSERT INTO orders                   | WRITE
/* id 7 */ update t set n=n+1.5 where id in (1, 2, $3);   | UPDATE t SET n = n + ? WHERE id IN (?) | WRITE
select a, b from t where s = 'it''s' for update           | SELECT FROM t WHERE s = ? for update | READ
with d as (delete from t) select 1                        | WITH d as (delete FROM t) select ?   | WRITE
SAVEPOINT "s1402_x1"                                      | SAVEPOINT ?                          | READ
select 'cut off                                           | SELECT ?                             | READ
;                                                         | empty query                          | READ
""")
    void anSqlCallIsItsStatement(String sql, String name, Access access) {
        startPostgres();
        assertThat(query(sql)).isEqualTo(new Call(name, access));
    }

    @Test
    void aCommitIsNamedAfterTheFirstWriteOfItsTransaction() {
        startPostgres();
        List.of("delete from a", "begin", "select 1", "delete from b", "delete from c")
                .forEach(this::query);
        assertThat(query("commit")).isEqualTo(new Call("COMMIT after DELETE FROM b", Access.WRITE));
        assertThat(query("commit")).isEqualTo(new Call("COMMIT", Access.READ));
    }

    @ParameterizedTest
    @CsvSource({
        "select commit from builds, UNCOMMITTED",
        "rollback to savepoint a, UNCOMMITTED",
        "rollback, WRITE",
        "commit, WRITE",
        "select 1; commit, WRITE"
    })
    void aWriteIsUncommittedWhileItsTransactionIsOpen(String earlier, Access access) {
        startPostgres();
        List.of("begin", earlier).forEach(this::query);

        assertThat(query("delete from a where n = -1"))
                .isEqualTo(new Call("DELETE FROM a WHERE n = ?", access));
    }

    @Test
    void aPreparedMySqlStatementIsNamedUntilItIsClosed() {
        var execute = "\12\0\0\0\27\7\0\0\0\0\1\0\0\0";
        reply("\1\0\0\0\12");
        send("\16\0\0\0\26delete from a");
        reply("\14\0\0\1\0\7\0\0\0\0\0\0\0\0\0\0");

        assertThat(send(execute)).containsExactly(new Call("DELETE FROM a", Access.WRITE));
        assertThat(reply("\11\0\0\1\377\1\4#HY000")).isEqualTo(Reply.ERROR);
        assertThat(send("\5\0\0\0\31\7\0\0\0")).isEmpty();
        assertThat(send(execute)).map(Call::access).containsExactly(Access.UNKNOWN);
    }

    @Test
    void redisCommandsAreRecognisedInAnyPieces() {
        assertThat(send("*2\r\n")).isEmpty();
        assertThat(send("$4\r\nincr\r\n$1\r\nk\r\n*1\r\n$4\r\nPING\r\n"))
                .containsExactly(new Call("INCR", Access.WRITE), new Call("PING", Access.READ));
        assertThat(reply("-LOADING\r\n")).isEqualTo(Reply.ERROR);
    }

    @Test
    void encryptedCallsAreNamedByPortAndPosition() {
        var names = new ArrayList<String>();
        for (int i = 0; i < 6; i++) {
            names.add(send("\26\3\3\0\4data").getFirst().name());
            reply("\27");
        }
        assertThat(names)
                .startsWith("port 443, call 1", "port 443, call 2")
                .endsWith("port 443, later call", "port 443, later call");
    }

    @ParameterizedTest
    @CsvSource({"100, NONE", "101, SUCCESS", "404, SUCCESS", "503, ERROR"})
    void anHttpReplyIsClassifiedByItsStatus(int status, Reply expected) {
        send("GET / HTTP/1.1\r\n\r\n");
        assertThat(reply("HTTP/1.1 " + status + " X\r\n\r\n")).isEqualTo(expected);
    }

    @Test
    void onlyHeadersAnswerAnHttp2Call() {
        var headers = "\0\0\0\1\4\0\0\0\1";
        assertThat(send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + headers)).hasSize(1);
        assertThat(reply("\0\0\0\4\0\0\0\0\0")).isEqualTo(Reply.NONE);
        assertThat(reply(headers)).isEqualTo(Reply.SUCCESS);
    }

    @Test
    void aPostgresErrorMayFollowOtherMessages() {
        startPostgres();
        assertThat(reply("2\0\0\0\4")).isEqualTo(Reply.SUCCESS);
        assertThat(reply("2\0\0\0\4E\0\0\0\5\0")).isEqualTo(Reply.ERROR);
    }
}
