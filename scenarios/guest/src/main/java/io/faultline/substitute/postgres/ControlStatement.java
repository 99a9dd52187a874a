package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.StatementResult.Field;

import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueVarchar;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Executes transaction and session commands, such as `BEGIN`, `COMMIT`, `SAVEPOINT`, `SET` and
/// `SHOW`, in the PostgreSQL substitute. They are never passed to its H2 engine as SQL.
record ControlStatement(SqlSession session, Clause statement) {

    static boolean endsTransaction(Clause statement) {
        return Set.of("commit", "end", "rollback", "abort").contains(statement.get(0).text());
    }

    List<Field> describe() {
        return statement.has(0, "show")
                ? List.of(new Field(parameter(1, statement.size()), TypeInfo.TYPE_VARCHAR))
                : List.of();
    }

    StatementResult execute() {
        var command = statement.get(0).text();
        if (command.equals("show")) {
            var value = ValueVarchar.get(session.settings().show(parameter(1, statement.size())));
            return new StatementResult(describe(), List.<Value[]>of(new Value[] {value}), "SHOW");
        }
        if (endsTransaction(statement)) {
            return StatementResult.of(end());
        }
        var last = statement.get(statement.size() - 1).text();
        switch (command) {
            case "begin", "start" -> {
                session.begin();
                setModes("", true);
            }
            case "savepoint" -> inBlock().savepoint(last);
            case "release" -> inBlock().transaction().release(last);
            case "set" -> set();
            case "reset" -> {
                if (last.equals("all")) {
                    session.settings().resetAll();
                } else {
                    session.settings().set(parameter(1, statement.size()), null, false);
                }
            }
            case "analyze", "vacuum", "grant", "revoke" -> {
                // There are no statistics, dead rows or privileges.
            }
            default -> throw SqlError.unsupported(command.toUpperCase(Locale.ROOT) + " statements");
        }
        return StatementResult.of(
                command.equals("start") ? "START TRANSACTION" : command.toUpperCase(Locale.ROOT));
    }

    private SqlSession inBlock() {
        if (!session.isInBlock()) {
            throw new SqlError("25P01", "savepoints can only be used in transaction blocks");
        }
        return session;
    }

    private String end() {
        if (statement.contains("prepared") || statement.contains("and", "chain")) {
            throw SqlError.unsupported("prepared and chained transactions");
        }
        if (statement.contains("to")) {
            inBlock().rollbackTo(statement.get(statement.size() - 1).text());
        } else if (!session.hasFailed()
                && (statement.has(0, "commit") || statement.has(0, "end"))) {
            session.commit();
            return "COMMIT";
        } else {
            session.rollback();
        }
        return "ROLLBACK";
    }

    private void set() {
        boolean isLocal = statement.has(1, "local");
        int at = isLocal ? 2 : statement.skip(1, "session");
        if (statement.has(at, "transaction") && !statement.contains("snapshot")) {
            setModes("", true);
        } else if (statement.has(at, "characteristics")) {
            setModes("default_", false);
        } else {
            int assignment = statement.findAny("to", "=");
            int end = assignment < statement.size() ? assignment : statement.size() - 1;
            var name = parameter(at, end);
            var values = statement.from(assignment < statement.size() ? end + 1 : end);
            var value =
                    values.split(",").stream()
                            .map(it ->
                                    name.equals("search_path")
                                            ? Dialect.quoted(it.get(0).text())
                                            : text(it))
                            .collect(Collectors.joining(", "));
            session.settings().set(name, values.has(0, "default") ? null : value, isLocal);
        }
    }

    private void setModes(String prefix, boolean isLocal) {
        int level = statement.find("isolation", "level") + 2;
        if (level < statement.size()) {
            var name =
                    statement.has(level, "serializable")
                            ? "serializable"
                            : statement.get(level).text() + " " + statement.get(level + 1).text();
            if (isLocal
                    && session.transaction().hasStarted()
                    && !name.equals(session.settings().show(SessionSettings.ISOLATION))) {
                throw new SqlError(
                        "25001", "SET TRANSACTION ISOLATION LEVEL must be called before any query");
            }
            session.settings().set(prefix + SessionSettings.ISOLATION, name, isLocal);
        }
        if (statement.contains("read", "only") || statement.contains("read", "write")) {
            session.settings()
                    .set(
                            prefix + SessionSettings.READ_ONLY,
                            statement.contains("only") ? "on" : "off",
                            isLocal);
        }
    }

    private String parameter(int from, int to) {
        var name = text(statement.slice(from, to));
        return switch (name) {
            case "transactionisolationlevel" -> SessionSettings.ISOLATION;
            case "schema" -> "search_path";
            case "names" -> "client_encoding";
            default -> name;
        };
    }

    private static String text(Clause words) {
        return words.tokens().stream().map(SqlToken::text).collect(Collectors.joining());
    }
}
