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
    /// @param omitsParameterTypes whether the client listed fewer types than there are parameters
    private record Parsed(
            String sql, Clause statement, List<Integer> types, boolean omitsParameterTypes) {}

    /// A statement with its parameters, and the rows that the client has not yet fetched.
    private static final class Portal {
        final Parsed parsed;
        final List<BoundValue> parameters;
        final List<Integer> resultFormats;
        StatementResult result;
        int rowsSent;

        Portal(Parsed parsed, List<BoundValue> parameters, List<Integer> resultFormats) {
            this.parsed = parsed;
            this.parameters = parameters;
            this.resultFormats = resultFormats;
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
    private String currentSql = "";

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
                server.cancelStatement(body.getInt());
                return false;
            }
            socket.getOutputStream().write('N');
            body = readBody();
            code = body.getInt();
        }
        if (code != PROTOCOL_VERSION) {
            sendMessage('v', new MessageBody().writeInt32(PROTOCOL_VERSION).writeInt32(0));
        }
        var options = new LinkedHashMap<String, String>();
        for (var key = MessageBody.readString(body);
                !key.isEmpty();
                key = MessageBody.readString(body)) {
            options.put(key, MessageBody.readString(body));
        }
        currentSql = "connect with " + options;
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
        sendMessage('R', new MessageBody().writeInt32(0));
        REPORTED_PARAMETERS.forEach(name ->
                sendMessage(
                        'S',
                        new MessageBody()
                                .writeString(name)
                                .writeString(session.settings().show(name))));
        sendMessage('K', new MessageBody().writeInt32(id).writeInt32(0));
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
                    handleMessage(type, body);
                }
            } catch (RuntimeException e) {
                var error = asSqlError(e);
                if (error.sqlState().equals(SharedDatabase.IO_ERROR_SQLSTATE)) {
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

    private void handleMessage(int type, ByteBuffer body) {
        switch (type) {
            case 'Q' -> handleSimpleQuery(MessageBody.readString(body));
            case 'P' -> handleParse(body);
            case 'B' -> handleBind(body);
            case 'D' -> handleDescribe(body.get(), MessageBody.readString(body));
            case 'E' ->
                    handleExecute(
                            requireStatementOrPortal(portals, MessageBody.readString(body)),
                            body.getInt());
            case 'C' -> {
                (body.get() == 'S' ? statements : portals).remove(MessageBody.readString(body));
                sendMessage('3', new MessageBody());
            }
            case 'S' -> session.commitImplicitTransaction();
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

    private void handleSimpleQuery(String text) {
        currentSql = text;
        var all = SqlLexer.splitStatements(text);
        for (var statement : all.isEmpty() ? List.of(new Clause(List.of())) : all) {
            var portal =
                    new Portal(new Parsed(text, statement, List.of(), false), List.of(), List.of());
            var columns = executeIfNeeded(portal).columns();
            if (!columns.isEmpty()) {
                sendRowDescription(columns, List.of());
            }
            handleExecute(portal, 0);
        }
        session.commitImplicitTransaction();
    }

    private void handleParse(ByteBuffer body) {
        var name = MessageBody.readString(body);
        currentSql = MessageBody.readString(body);
        var all = SqlLexer.splitStatements(currentSql);
        if (all.size() > 1) {
            throw new SqlError(
                    "42601", "cannot insert multiple commands into a prepared statement");
        }
        var statement = all.isEmpty() ? new Clause(List.of()) : all.getFirst();
        var types = new ArrayList<>(Stream.generate(body::getInt).limit(body.getChar()).toList());
        int listed = types.size();
        statement.forEachToken(token -> {
            while (token.type() == SqlToken.Type.PARAMETER
                    && types.size() < Integer.parseInt(token.text())) {
                types.add(0);
            }
        });
        statements.put(name, new Parsed(currentSql, statement, types, types.size() > listed));
        sendMessage('1', new MessageBody());
    }

    private void handleBind(ByteBuffer body) {
        var name = MessageBody.readString(body);
        var parsed = requireStatementOrPortal(statements, MessageBody.readString(body));
        currentSql = parsed.sql;
        var formats = readFormatCodes(body);
        var parameters = new ArrayList<BoundValue>();
        int count = body.getChar();
        for (int i = 0; i < count; i++) {
            parameters.add(
                    BoundValue.decode(
                            MessageBody.readField(body),
                            parsed.types.get(i),
                            isBinary(formats, i),
                            session.engineSession().h2Session()));
        }
        portals.put(name, new Portal(parsed, parameters, readFormatCodes(body)));
        sendMessage('2', new MessageBody());
    }

    private static List<Integer> readFormatCodes(ByteBuffer body) {
        return Stream.generate(() -> (int) body.getShort()).limit(body.getChar()).toList();
    }

    /// No format means text, and a single one applies to all values.
    private static boolean isBinary(List<Integer> formats, int index) {
        return !formats.isEmpty() && formats.get(formats.size() == 1 ? 0 : index) == 1;
    }

    private static <T> T requireStatementOrPortal(Map<String, T> known, String name) {
        if (!known.containsKey(name)) {
            throw new SqlError(
                    "26000", "prepared statement or portal \"" + name + "\" does not exist");
        }
        return known.get(name);
    }

    /// A portal is executed when it is described, which saves planning it twice.
    private void handleDescribe(int kind, String name) {
        if (kind == 'P') {
            var portal = requireStatementOrPortal(portals, name);
            sendRowDescription(executeIfNeeded(portal).columns(), portal.resultFormats);
            return;
        }
        var parsed = requireStatementOrPortal(statements, name);
        currentSql = parsed.sql;
        if (parsed.omitsParameterTypes) {
            throw SqlError.unsupported("inferring the types of parameters");
        }
        var types = new MessageBody().writeInt16(parsed.types.size());
        parsed.types.forEach(oid -> types.writeInt32(oid == 0 ? PgType.TEXT.oid() : oid));
        var nulls =
                parsed.types.stream()
                        .map(oid -> BoundValue.decode(null, oid, false, null))
                        .toList();
        var columns = session.describeColumns(parsed.statement, nulls);
        sendMessage('t', types);
        sendRowDescription(columns, List.of());
    }

    private StatementResult executeIfNeeded(Portal portal) {
        currentSql = portal.parsed.sql;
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
            sendMessage('n', new MessageBody());
            return;
        }
        var body = new MessageBody().writeInt16(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            var type = columns.get(i).type();
            body.writeString(columns.get(i).name())
                    .writeInt32(0)
                    .writeInt16(0)
                    .writeInt32(PgType.oidOf(type))
                    .writeInt16(-1)
                    .writeInt32(PgType.typeModifierOf(type))
                    .writeInt16(isBinary(formats, i) ? 1 : 0);
        }
        sendMessage('T', body);
    }

    /// @param limit the most rows to send; 0 for all
    private void handleExecute(Portal portal, int limit) {
        var result = executeIfNeeded(portal);
        int end =
                limit == 0
                        ? result.rows().size()
                        : Math.min(result.rows().size(), portal.rowsSent + limit);
        while (portal.rowsSent < end) {
            sendDataRow(
                    result.rows().get(portal.rowsSent++), result.columns(), portal.resultFormats);
        }
        if (end < result.rows().size()) {
            sendMessage('s', new MessageBody());
        } else if (result.commandTag().isEmpty()) {
            sendMessage('I', new MessageBody());
        } else {
            sendMessage('C', new MessageBody().writeString(result.commandTag()));
        }
    }

    private void sendDataRow(Value[] row, List<Field> columns, List<Integer> formats) {
        var body = new MessageBody().writeInt16(columns.size());
        var h2 = session.engineSession().h2Session();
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
        sendMessage('D', body);
    }

    private void sendError(String severity, SqlError error) {
        var message =
                error.isUnsupported()
                        ? Substitute.POSTGRES.reportUnsupported(error.getMessage(), currentSql)
                        : error.getMessage();
        if (!error.isUnsupported()) {
            System.err.println(severity + ": " + message);
        }
        var body =
                new MessageBody()
                        .writeString("S" + severity)
                        .writeString("V" + severity)
                        .writeString("C" + error.sqlState())
                        .writeString("M" + message);
        if (!error.constraintName().isEmpty()) {
            body.writeString("n" + error.constraintName());
        }
        sendMessage('E', body.writeInt8(0));
    }

    private void sendReadyForQuery() throws IOException {
        if (!session.isInTransactionBlock()) {
            portals.clear();
        }
        sendMessage('Z', new MessageBody().writeInt8(session.transactionStatus()));
        flush();
        socket.setSoTimeout(
                session.isInTransactionBlock()
                        ? (int)
                                session.settings()
                                        .timeout("idle_in_transaction_session_timeout")
                                        .toMillis()
                        : 0);
    }

    private void sendMessage(char type, MessageBody body) {
        var bytes = body.toBytes();
        outputBuffer.writeBytes(
                new MessageBody().writeInt8(type).writeInt32(bytes.length + 4).toBytes());
        outputBuffer.writeBytes(bytes);
    }

    private void flush() throws IOException {
        outputBuffer.writeTo(socket.getOutputStream());
        outputBuffer.reset();
    }
}
