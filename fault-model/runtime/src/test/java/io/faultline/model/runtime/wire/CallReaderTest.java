package io.faultline.model.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.runtime.wire.CallReader.Call;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Calls are named without their values.
class CallReaderTest {
    private final CallReader reader = new CallReader(443, new HttpRoutes());

    private List<Call> read(String text) {
        return reader.readRequests(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Returns only the kinds of the calls, without what they write.
    private List<Call> send(String text) {
        return read(text).stream()
                .map(it -> new Call(it.name(), it.access(), it.httpMethod()))
                .toList();
    }

    private Reply reply(String text) {
        return reader.readReply(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void startPostgres() {
        send("\0\0\0\10\0\3\0\0");
    }

    private static String message(char type, String body) {
        return type
                + new String(
                        ByteBuffer.allocate(4).putInt(body.length() + 4).array(),
                        StandardCharsets.ISO_8859_1)
                + body;
    }

    private Call query(String sql) {
        return send(message('Q', sql + "\0")).getFirst();
    }

    private static String packet(int sequence, String payload) {
        int length = payload.length();
        return ""
                + (char) (length & 0xFF)
                + (char) (length >> 8 & 0xFF)
                + (char) (length >> 16)
                + (char) sequence
                + payload;
    }

    private void startMySql() {
        reply(packet(0, "\12"));
        send(packet(1, "\0".repeat(40)));
        reply(packet(2, "\0\0\0\2\0\0\0"));
    }

    private List<Call> sendInPieces(String text, int size) {
        var calls = new ArrayList<Call>();
        for (int from = 0; from < text.length(); from += size) {
            calls.addAll(send(text.substring(from, Math.min(text.length(), from + size))));
        }
        return calls;
    }

    @ParameterizedTest
    @CsvSource({
        "POST /v1/orders/17/pay?x=1, POST /v1/orders/*/pay, WRITE",
        "GET /users/ann@example.org, GET /users/*, READ",
        "GET /, GET /, READ",
        "GET /go?to=http://a/b, GET /go, READ",
        "POST http://shop:8080/orders/17?x=1, POST /orders/*, WRITE",
        "GET HTTPS://[::1]:8443?x=/1, GET /, READ",
        "OPTIONS *, OPTIONS *, READ",
        "MKCOL /files/new, MKCOL /files/new, WRITE",
        "PROPFIND /files, PROPFIND /files, READ",
        "VERSION-CONTROL /files, VERSION-CONTROL /files, WRITE"
    })
    void anHttpCallIsItsMethodAndRoute(String request, String name, Access access) {
        assertThat(send(request + " HTTP/1.1\r\n\r\n"))
                .containsExactly(new Call(name, access, Optional.of(request.split(" ")[0])));
        assertThat(reply("HTTP/1.1 500 X\r\n\r\n")).isEqualTo(Reply.ERROR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST http://shop/orders", "PROPPATCH /orders"})
    void aFirstHttpCallIsRecognisedInAnyPieces(String request) {
        assertThat(sendInPieces(request + " HTTP/1.1\r\n\r\n", 1))
                .map(Call::name)
                .containsExactly(request.split(" ")[0] + " /orders");
    }

    @Test
    void anInlineCommandOfRedisIsNoHttpCall() {
        assertThat(send("GET http\r\n")).containsExactly(new Call("GET", Access.READ));
    }

    @Test
    void aTunnelCarriesAnotherProtocol() {
        assertThat(send("CONNECT shop:443 HTTP/1.1\r\n\r\n"))
                .containsExactly(new Call("CONNECT", Access.READ));
        assertThat(reply("HTTP/1.1 200 OK\r\n\r\n")).isEqualTo(Reply.SUCCESS);
        assertThat(send("\26\3\3\0\4data")).map(Call::access).containsExactly(Access.UNKNOWN);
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
    void aCommitHasAllWritesOfItsTransaction() {
        startPostgres();
        List.of("delete from a", "begin", "delete from b", "select 1", "delete from c")
                .forEach(this::query);

        assertThat(read(message('Q', "commit\0")).getFirst().writes())
                .containsExactly("DELETE FROM b", "DELETE FROM c");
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
        "abort, WRITE",
        "ABORT WORK, WRITE",
        "select 1; rollback, WRITE",
        "select 1; end, WRITE",
        "commit and no chain, WRITE",
        "commit and chain, UNCOMMITTED",
        "commit; start transaction, UNCOMMITTED",
        "select $a$; commit; $a$, UNCOMMITTED",
        "select 1 -- ; commit, UNCOMMITTED",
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

    /// The hash is that of `SCRIPT LOAD "return 1"`.
    @Test
    void aScriptHasOneNameWhetherItsSourceOrItsHashIsSent() {
        var hash = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";
        var eval = "*3\r\n$4\r\nEVAL\r\n$8\r\nreturn %d\r\n$1\r\n0\r\n";

        assertThat(send(eval.formatted(1))).map(Call::name).containsExactly("EVAL e0e1f9fa");
        assertThat(send("*3\r\n$7\r\nevalsha\r\n$40\r\n" + hash + "\r\n$1\r\n0\r\n"))
                .map(Call::name)
                .containsExactly("EVAL e0e1f9fa");
        assertThat(send(eval.formatted(2))).map(Call::name).containsExactly("EVAL 7f923f79");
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
        assertThat(reply(message('2', "") + message('C', "SELECT 0\0"))).isEqualTo(Reply.SUCCESS);
        assertThat(reply(message('2', "") + message('T', "c".repeat(600)) + message('E', "\0")))
                .isEqualTo(Reply.ERROR);
    }

    @ParameterizedTest
    @CsvSource({"E, ERROR", "Z, SUCCESS", "G, SUCCESS"})
    void theWriteThatEndsAPostgresResultAnswersItsCall(char last, Reply expected) {
        send("\0\0\0\10\4\322\26/");
        reply("N");
        startPostgres();
        query("select 1; select a from t");
        var rows =
                message('C', "SELECT 1\0")
                        + message('T', "columns")
                        + message('D', "E".repeat(9000));
        assertThat(reply(rows.substring(0, 8192))).isEqualTo(Reply.NONE);
        assertThat(reply(rows.substring(8192) + message('N', "a notice"))).isEqualTo(Reply.NONE);
        assertThat(reply(message(last, "\0"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"255, ERROR", "254, SUCCESS"})
    void theWriteThatEndsAMySqlResultAnswersItsCall(int last, Reply expected) {
        startMySql();
        send(packet(0, "\3select a from t"));
        assertThat(reply(packet(1, "\377\377\377progress"))).isEqualTo(Reply.NONE);
        var rows = packet(2, "\1") + packet(3, "\3def") + packet(4, "\374" + "\377".repeat(20_000));
        assertThat(reply(rows.substring(0, 16_384))).isEqualTo(Reply.NONE);
        assertThat(reply(rows.substring(16_384) + packet(5, "\0"))).isEqualTo(Reply.NONE);
        assertThat(reply(packet(6, (char) last + "\0\0\2\0\0\0"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"2, NONE", "66, SUCCESS"})
    void rowsFollowTheEndOfMySqlColumnsUnlessACursorWasOpened(int status, Reply expected) {
        startMySql();
        send(packet(0, "\3select a from t"));
        var columns =
                packet(1, "\1") + packet(2, "\3def") + packet(3, "\376\0\0" + (char) status + "\0");
        assertThat(reply(columns)).isEqualTo(expected);
        assertThat(reply(packet(4, "\373") + packet(5, "\376\0\0\2\0"))).isEqualTo(Reply.SUCCESS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    -- name: GetUser :one<LF>select a from t            | SELECT FROM t                       | READ
                    -- it's a write<CR>delete from t -- 7               | DELETE FROM t                       | WRITE
                    -- ping                                             | empty query                         | READ
                    /* a /* b */ c */ select a from t where b # 1 = 2   | SELECT FROM t WHERE b # ? = ?       | READ
                    update t set a = '--', b = 'C:\\', c = 'secret'     | UPDATE t SET a = ?, b = ?, c = ?    | WRITE
                    update t set a = E'it''s \\' secret', b = 'x'       | UPDATE t SET a = E ?, b = ?         | WRITE
                    update t set a = $q$it's $$ secret$q$, b$c$ = $1    | UPDATE t SET a = ?, b$c$ = ?        | WRITE
                    update "it's"."a--b" set a = $$secret$$             | UPDATE it's.a--b SET a = ?          | WRITE
                    (select 1) union (select 2)                         | (select ?) union (select ?)         | READ
                    select 1; truncate t                                | SELECT ? ; truncate t               | WRITE
                    begin; delete from t                                | BEGIN ; delete FROM t               | UNCOMMITTED
                    begin; delete from t; commit                        | BEGIN ; delete FROM t ; commit      | WRITE
                    abort                                               | ABORT                               | READ
                    """)
    void postgresHasItsOwnCommentsAndStrings(String sql, String name, Access access) {
        startPostgres();
        assertThat(query(sql.replace("<LF>", "\n").replace("<CR>", "\r")))
                .isEqualTo(new Call(name, access));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    -- name: GetUser :one<LF>select a from t            | SELECT FROM t                       | READ
                    ~# it's a read<LF>select a from `t#a` # 7~          | SELECT FROM t#a                     | READ
                    /* a /* b */ update t set a = a--1                  | UPDATE t SET a = a - - ?            | WRITE
                    /*!40000 alter table t disable keys */              | ALTER table t disable keys          | WRITE
                    update t set a = "it's \\" secret", b = 'x\\' y'    | UPDATE t SET a = ?, b = ?           | WRITE
                    delete from t where a like"secret%" or $$ = 1       | DELETE FROM t WHERE a like ? OR ? = ? | WRITE
                    update "s"."t" set "t"."a" = 'secret'               | UPDATE s.t SET t.a = ?              | WRITE
                    """)
    void mySqlHasItsOwnCommentsAndStrings(String sql, String name, Access access) {
        startMySql();
        assertThat(send(packet(0, "\3" + sql.replace("<LF>", "\n"))))
                .containsExactly(new Call(name, access));
    }

    @Test
    void aWriteThatIsSentWithItsBeginningMakesTheCommitAWrite() {
        startPostgres();
        query("begin; delete from t");
        assertThat(query("commit").access()).isEqualTo(Access.WRITE);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 100_000})
    void aLongListOfColumnsDoesNotHideTheTableOfMySql(int pieceSize) {
        var select = "select " + "a_long_column_name, ".repeat(1000) + "b from t";
        startMySql();
        assertThat(sendInPieces(packet(0, "\3" + select), pieceSize))
                .map(Call::name)
                .containsExactly("SELECT FROM t");
        reply(packet(1, "\0\0\0\2\0\0\0"));
        sendInPieces(packet(0, "\26" + select), pieceSize);
        reply(packet(1, "\0\7" + "\0".repeat(10)));
        assertThat(send(packet(0, "\27\7\0\0\0\0\1\0\0\0")))
                .map(Call::name)
                .containsExactly("SELECT FROM t");
    }

    @Test
    void aLongListOfColumnsDoesNotHideTheTableOfPostgres() {
        startPostgres();
        assertThat(query("select " + "a_long_column_name, ".repeat(1000) + "b from t").name())
                .isEqualTo("SELECT FROM t");
    }

    /// Its first bytes look like those of a long statement.
    @Test
    void theLoginToMySqlAndAPingChangeNothingUnlikeAnUnknownCommand() {
        var calls = new ArrayList<Call>();
        reply(packet(0, "\12"));
        for (var request :
                List.of(
                        packet(1, "\0".repeat(40)),
                        packet(3, ""), // the password, after a switch of the method
                        packet(0, "\16"),
                        packet(0, "\27\1\0\0\0\0"), // an unknown prepared statement
                        packet(2, "rows of a file"))) {
            calls.addAll(send(request));
            reply(packet(1, "\0\0\0\2\0\0\0"));
        }

        assertThat(calls)
                .map(Call::access)
                .containsExactly(
                        Access.READ, Access.READ, Access.READ, Access.UNKNOWN, Access.UNKNOWN);
    }

    @Test
    void aShortTlsRecordToMySqlIsACall() {
        reply(packet(0, "\12"));
        send(packet(1, "\0".repeat(32)));
        reply("\26");
        assertThat(send("\27\3\3\0\26" + "x".repeat(22))).hasSize(1);
    }
}
