package io.faultline.scenario.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.kernel.SimTime;
import io.faultline.model.history.SqlTransaction;
import io.faultline.model.history.SqlTransaction.Ending;
import io.faultline.model.history.SqlTransaction.Statement;
import io.faultline.model.runtime.wire.PostgresFrames;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The transactions that are read from the bytes of a connection, which arrive one at a time.
class PostgresSessionTest {
    private final List<SqlTransaction> log = new ArrayList<>();
    private final PostgresSession session = new PostgresSession("db", "shop", 40_000, log::add);
    private final PostgresFrames server =
            PostgresFrames.ofServer(
                    (type, body) -> session.onServerMessage(type, body, SimTime.ZERO));
    private final PostgresFrames client =
            PostgresFrames.ofClient(session::onClientMessage, server::skipByte);

    /// @param messages each its type and its body, with one character for each byte
    private static void send(PostgresFrames frames, String... messages) {
        for (var message : messages) {
            var bytes = message.getBytes(StandardCharsets.ISO_8859_1);
            feed(
                    frames,
                    ByteBuffer.allocate(bytes.length + Integer.BYTES)
                            .put(bytes[0])
                            .putInt(bytes.length - 1 + Integer.BYTES)
                            .put(bytes, 1, bytes.length - 1)
                            .array());
        }
    }

    private static void feed(PostgresFrames frames, byte... bytes) {
        for (int i = 0; i < bytes.length; i++) {
            frames.add(bytes, i, 1);
        }
    }

    @BeforeEach
    void logInAfterAskingForEncryption() {
        feed(client, ByteBuffer.allocate(8).putInt(8).putInt(80_877_103).array());
        feed(server, (byte) 'N');
        feed(client, ByteBuffer.allocate(9).putInt(9).putInt(3 << 16).array());
        send(server, "R\0\0\0\0", "ZI");
    }

    @Test
    void aPreparedStatementHasItsBinaryParametersEachTime() {
        send(client, "Ps\0insert $1\0\0\1\0\0\0\27");
        for (var low : List.of("\1", "\2")) {
            send(client, "B\0s\0\0\1\0\1\0\1\0\0\0\4\0\0\1" + low + "\0\0", "E\0\0\0\0\0", "S");
            send(server, "2", "CINSERT 0 1\0", "ZI");
        }

        assertThat(log)
                .extracting(SqlTransaction::ending)
                .containsExactly(Ending.COMMITTED, Ending.COMMITTED);
        assertThat(log)
                .flatExtracting(SqlTransaction::statements)
                .extracting(Statement::text, Statement::parameters)
                .containsExactly(
                        tuple("insert $1", List.of("257")), tuple("insert $1", List.of("258")));
    }

    @Test
    void aCommitThatFailsIsARollback() {
        send(client, "Qbegin; insert\0");
        send(server, "CBEGIN\0", "CINSERT 0 1\0", "ZT");
        send(client, "Qcommit\0");
        send(server, "ESERROR\0Mconflict\0\0", "ZI");

        assertThat(log).extracting(SqlTransaction::ending).containsExactly(Ending.ROLLED_BACK);
        assertThat(log.getFirst().statements())
                .extracting(Statement::result)
                .containsExactly("INSERT 0 1", "conflict");
    }

    @Test
    void aStatementWithoutAnAnswerIsNeitherCommittedNorRolledBack() {
        send(client, "Qinsert\0");
        session.close(SimTime.ZERO);

        assertThat(log).extracting(SqlTransaction::ending).containsExactly(Ending.DISCONNECTED);
    }
}
