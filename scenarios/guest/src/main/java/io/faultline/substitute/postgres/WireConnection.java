package io.faultline.substitute.postgres;

import io.faultline.substitute.Substitute;
import io.faultline.substitute.postgres.StatementResult.Field;

import org.h2.value.Value;
import org.h2.value.ValueNull;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Serves one client connection of the PostgreSQL substitute with version 3.0 of the wire protocol:
/// startup, simple and extended queries, and cancellation.
final class WireConnection implements Runnable {

    private static final int PROTOCOL_VERSION = 3 << 16;
    private static final int CANCEL_REQUEST = 80_877_102;
    private static final int MAX_MESSAGE_BYTES = 1 << 28;

    private static final List<String> REPORTED_PARAMETERS =
            List.of(
                    "server_version",
                    "server_encoding",
                    "client_encoding",
                    "DateStyle",
                    "IntervalStyle",
                    "integer_datetimes",
                    "standard_conforming_strings",
                    "TimeZone",
                    "application_name");

    /// @param statement empty for an empty query
    /// @param omitsTypes whether the client listed fewer types than there are parameters
    private record Parsed(String sql, Clause statement, List<Integer> types, boolean omitsTypes) {}

    /// A statement with its parameters, and the rows that the client has not yet fetched.
    private static final class Portal {
        final Parsed parsed;
        final List<BoundValue> parameters;
        final List<Integer> formats;
        StatementResult result;
        int rowsSent;

        Portal(Parsed parsed, List<BoundValue> parameters, List<Integer> formats) {
            this.parsed = parsed;
            this.parameters = parameters;
            this.formats = formats;
        }
    }

    private final PostgresServer server;
    private final Socket socket;
    private final int id;
    private final ByteArrayOutputStream outputBuffer = new ByteArrayOutputStream();
    private final Map<String, Parsed> statements = new HashMap<>();
    private final Map<String, Portal> portals = new HashMap<>();

    private DataInputStream in;
    private SqlSession session;

    /// The statement being handled, for error messages.
    private String sql = "";

    /// After an error in the extended protocol, messages are ignored until `Sync`.
    private boolean isSkippingUntilSync;

    WireConnection(PostgresServer server, Socket socket, int id) {
        this.server = server;
        this.socket = socket;
        this.id = id;
    }

    @Override
    public void run() {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            try {
                if (handleStartup()) {
                    serve();
                }
            } catch (SocketTimeoutException _) {
                sendError(
                        "FATAL",
                        new SqlError(
                                "25P03",
                                "terminating connection due to idle-in-transaction timeout"));
            } catch (RuntimeException e) {
                sendError("FATAL", asSqlError(e));
            }
            flush();
        } catch (IOException _) {
            // The client is gone, and its transaction is rolled back below.
        } finally {
            server.removeSession(id);
            close();
        }
    }

    private void close() {
        try {
            if (session != null) {
                session.close();
            }
        } catch (SqlError _) {
            // The disk failed during the rollback; the next connection recovers the database.
        }
    }

    private ByteBuffer readBody() throws IOException {
        int length = in.readInt() - 4;
        if (length < 0 || length > MAX_MESSAGE_BYTES) {
            throw new SqlError("08P01", "invalid message length");
        }
        var body = new byte[length];
        in.readFully(body);
        return ByteBuffer.wrap(body);
    }

    /// Declines encryption, and accepts any user without a password.
    ///
    /// @return false if the connection only carried a request to cancel a statement
    private boolean handleStartup() throws IOException {
        var body = readBody();
        int code = body.getInt();
        while (code >> 16 != PROTOCOL_VERSION >> 16) {
            if (code == CANCEL_REQUEST) {
                server.cancel(body.getInt());
                return false;
            }
            socket.getOutputStream().write('N');
            body = readBody();
            code = body.getInt();
        }
        if (code != PROTOCOL_VERSION) {
            send('v', new MessageBody().int32(PROTOCOL_VERSION).int32(0));
        }
        var options = new LinkedHashMap<String, String>();
        for (var key = MessageBody.readString(body);
                !key.isEmpty();
                key = MessageBody.readString(body)) {
            options.put(key, MessageBody.readString(body));
        }
        sql = "connect with " + options;
        var user = options.getOrDefault("user", "postgres");
        session =
                server.openSession(
                        id, options.getOrDefault("database", user), user, this::disconnect);
        options.keySet().removeAll(List.of("user", "database"));
        for (var option : options.getOrDefault("options", "").split("\\s*(^|\\s)(-c\\s*|--)")) {
            if (!option.isBlank()) {
                options.put(
                        option.substring(0, option.indexOf('=')),
                        option.substring(option.indexOf('=') + 1));
            }
        }
        options.remove("options");
        options.forEach((name, value) -> session.settings().set(name, value, false));
        session.settings().keepAsInitial();
        session.open();
        send('R', new MessageBody().int32(0));
        REPORTED_PARAMETERS.forEach(name ->
                send('S', new MessageBody().string(name).string(session.settings().show(name))));
        send('K', new MessageBody().int32(id).int32(0));
        sendReadyForQuery();
        return true;
    }

    private void disconnect() {
        try {
            socket.close();
        } catch (IOException _) {
            // It is closed either way.
        }
    }

    private void serve() throws IOException {
        for (int type = in.read(); type >= 0 && type != 'X'; type = in.read()) {
            var body = readBody();
            boolean endsRequest = type == 'S' || type == 'Q' || type == 'F';
            try {
                if (!isSkippingUntilSync || type == 'S') {
                    handle(type, body);
                }
            } catch (RuntimeException e) {
                var error = asSqlError(e);
                if (error.sqlState().equals(SharedDatabase.IO_ERROR)) {
                    throw error;
                }
                sendError("ERROR", error);
                session.abortAfterError();
                isSkippingUntilSync = true;
            }
            if (endsRequest) {
                isSkippingUntilSync = false;
                sendReadyForQuery();
            } else if (type == 'H') {
                flush();
            }
        }
    }

    /// Reports an internal error as unsupported, so that it is never blamed on the application.
    private static SqlError asSqlError(RuntimeException e) {
        return e instanceof SqlError error
                ? error
                : SqlError.unsupported("this request (" + e + ")");
    }

    private void handle(int type, ByteBuffer body) {
        switch (type) {
            case 'Q' -> query(MessageBody.readString(body));
            case 'P' -> parse(body);
            case 'B' -> bind(body);
            case 'D' -> describe(body.get(), MessageBody.readString(body));
            case 'E' -> execute(find(portals, MessageBody.readString(body)), body.getInt());
            case 'C' -> {
                (body.get() == 'S' ? statements : portals).remove(MessageBody.readString(body));
                send('3', new MessageBody());
            }
            case 'S' -> session.sync();
            case 'H' -> {
                // The caller flushes.
            }
            default ->
                    throw SqlError.unsupported(
                            "large objects and protocol messages of type "
                                    + (char) type
                                    + ", after");
        }
    }

    private void query(String text) {
        sql = text;
        var all = SqlLexer.statements(text);
        for (var statement : all.isEmpty() ? List.of(new Clause(List.of())) : all) {
            var portal =
                    new Portal(new Parsed(text, statement, List.of(), false), List.of(), List.of());
            var columns = result(portal).columns();
            if (!columns.isEmpty()) {
                sendRowDescription(columns, List.of());
            }
            execute(portal, 0);
        }
        session.sync();
    }

    private void parse(ByteBuffer body) {
        var name = MessageBody.readString(body);
        sql = MessageBody.readString(body);
        var all = SqlLexer.statements(sql);
        if (all.size() > 1) {
            throw new SqlError(
                    "42601", "cannot insert multiple commands into a prepared statement");
        }
        var statement = all.isEmpty() ? new Clause(List.of()) : all.getFirst();
        var types = new ArrayList<>(Stream.generate(body::getInt).limit(body.getChar()).toList());
        int listed = types.size();
        statement.walk(token -> {
            while (token.type() == SqlToken.Type.PARAMETER
                    && types.size() < Integer.parseInt(token.text())) {
                types.add(0);
            }
        });
        statements.put(name, new Parsed(sql, statement, types, types.size() > listed));
        send('1', new MessageBody());
    }

    private void bind(ByteBuffer body) {
        var name = MessageBody.readString(body);
        var parsed = find(statements, MessageBody.readString(body));
        sql = parsed.sql;
        var formats = readFormatCodes(body);
        var parameters = new ArrayList<BoundValue>();
        int count = body.getChar();
        for (int i = 0; i < count; i++) {
            parameters.add(
                    BoundValue.decode(
                            MessageBody.readField(body),
                            parsed.types.get(i),
                            isBinary(formats, i),
                            session.h2().h2()));
        }
        portals.put(name, new Portal(parsed, parameters, readFormatCodes(body)));
        send('2', new MessageBody());
    }

    private static List<Integer> readFormatCodes(ByteBuffer body) {
        return Stream.generate(() -> (int) body.getShort()).limit(body.getChar()).toList();
    }

    /// No format means text, and a single one applies to all values.
    private static boolean isBinary(List<Integer> formats, int index) {
        return !formats.isEmpty() && formats.get(formats.size() == 1 ? 0 : index) == 1;
    }

    private static <T> T find(Map<String, T> known, String name) {
        if (!known.containsKey(name)) {
            throw new SqlError(
                    "26000", "prepared statement or portal \"" + name + "\" does not exist");
        }
        return known.get(name);
    }

    /// A portal is executed when it is described, which saves planning it twice.
    private void describe(int kind, String name) {
        if (kind == 'P') {
            var portal = find(portals, name);
            sendRowDescription(result(portal).columns(), portal.formats);
            return;
        }
        var parsed = find(statements, name);
        sql = parsed.sql;
        if (parsed.omitsTypes) {
            throw SqlError.unsupported("inferring the types of parameters");
        }
        var types = new MessageBody().int16(parsed.types.size());
        parsed.types.forEach(oid -> types.int32(oid == 0 ? PgType.TEXT.oid() : oid));
        var nulls =
                parsed.types.stream()
                        .map(oid -> BoundValue.decode(null, oid, false, null))
                        .toList();
        var columns = session.describe(parsed.statement, nulls);
        send('t', types);
        sendRowDescription(columns, List.of());
    }

    private StatementResult result(Portal portal) {
        sql = portal.parsed.sql;
        if (portal.result == null) {
            var statement = portal.parsed.statement;
            portal.result =
                    statement.isEmpty()
                            ? StatementResult.of("")
                            : session.execute(statement, portal.parameters);
        }
        return portal.result;
    }

    private void sendRowDescription(List<Field> columns, List<Integer> formats) {
        if (columns.isEmpty()) {
            send('n', new MessageBody());
            return;
        }
        var body = new MessageBody().int16(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            var type = columns.get(i).type();
            body.string(columns.get(i).name())
                    .int32(0)
                    .int16(0)
                    .int32(PgType.oidOf(type))
                    .int16(-1)
                    .int32(PgType.modifierOf(type))
                    .int16(isBinary(formats, i) ? 1 : 0);
        }
        send('T', body);
    }

    /// @param limit the most rows to send; 0 for all
    private void execute(Portal portal, int limit) {
        var result = result(portal);
        int end =
                limit == 0
                        ? result.rows().size()
                        : Math.min(result.rows().size(), portal.rowsSent + limit);
        while (portal.rowsSent < end) {
            sendDataRow(result.rows().get(portal.rowsSent++), result.columns(), portal.formats);
        }
        if (end < result.rows().size()) {
            send('s', new MessageBody());
        } else if (result.tag().isEmpty()) {
            send('I', new MessageBody());
        } else {
            send('C', new MessageBody().string(result.tag()));
        }
    }

    private void sendDataRow(Value[] row, List<Field> columns, List<Integer> formats) {
        var body = new MessageBody().int16(columns.size());
        var h2 = session.h2().h2();
        for (int i = 0; i < columns.size(); i++) {
            var type = PgType.of(columns.get(i).type());
            if (row[i] == ValueNull.INSTANCE) {
                body.lengthPrefixed(null);
            } else {
                body.lengthPrefixed(
                        isBinary(formats, i)
                                ? BinaryFormat.write(row[i], type, h2)
                                : TextFormat.write(row[i], type, h2)
                                        .getBytes(StandardCharsets.UTF_8));
            }
        }
        send('D', body);
    }

    private void sendError(String severity, SqlError error) {
        var message =
                error.isUnsupported()
                        ? Substitute.POSTGRES.reportUnsupported(error.getMessage(), sql)
                        : error.getMessage();
        if (!error.isUnsupported()) {
            System.err.println(severity + ": " + message);
        }
        var body =
                new MessageBody()
                        .string("S" + severity)
                        .string("V" + severity)
                        .string("C" + error.sqlState())
                        .string("M" + message);
        if (!error.constraint().isEmpty()) {
            body.string("n" + error.constraint());
        }
        send('E', body.int8(0));
    }

    private void sendReadyForQuery() throws IOException {
        if (!session.isInBlock()) {
            portals.clear();
        }
        send('Z', new MessageBody().int8(session.status()));
        flush();
        socket.setSoTimeout(
                session.isInBlock()
                        ? (int)
                                session.settings()
                                        .timeout("idle_in_transaction_session_timeout")
                                        .toMillis()
                        : 0);
    }

    private void send(char type, MessageBody body) {
        var bytes = body.toBytes();
        outputBuffer.writeBytes(new MessageBody().int8(type).int32(bytes.length + 4).toBytes());
        outputBuffer.writeBytes(bytes);
    }

    private void flush() throws IOException {
        outputBuffer.writeTo(socket.getOutputStream());
        outputBuffer.reset();
    }
}
