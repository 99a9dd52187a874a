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

    List<Field> describeColumns() {
        return statement.matchesAt(0, "show")
                ? List.of(new Field(parameterName(1, statement.size()), TypeInfo.TYPE_VARCHAR))
                : List.of();
    }

    StatementResult execute() {
        var command = statement.get(0).text();
        if (command.equals("show")) {
            var value =
                    ValueVarchar.get(session.settings().show(parameterName(1, statement.size())));
            return new StatementResult(
                    describeColumns(), List.<Value[]>of(new Value[] {value}), "SHOW");
        }
        if (endsTransaction(statement)) {
            return StatementResult.of(commitOrRollback());
        }
        var last = statement.get(statement.size() - 1).text();
        switch (command) {
            case "begin", "start" -> {
                session.begin();
                setTransactionModes("", true);
            }
            case "savepoint" -> requireTransactionBlock().savepoint(last);
            case "release" -> requireTransactionBlock().transaction().releaseSavepoint(last);
            case "set" -> executeSet();
            case "reset" -> {
                if (last.equals("all")) {
                    session.settings().resetAll();
                } else {
                    session.settings().set(parameterName(1, statement.size()), null, false);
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

    private SqlSession requireTransactionBlock() {
        if (!session.isInTransactionBlock()) {
            throw new SqlError("25P01", "savepoints can only be used in transaction blocks");
        }
        return session;
    }

    private String commitOrRollback() {
        if (statement.containsKeywords("prepared") || statement.containsKeywords("and", "chain")) {
            throw SqlError.unsupported("prepared and chained transactions");
        }
        if (statement.containsKeywords("to")) {
            requireTransactionBlock().rollbackTo(statement.get(statement.size() - 1).text());
        } else if (!session.hasFailedTransaction()
                && (statement.matchesAt(0, "commit") || statement.matchesAt(0, "end"))) {
            session.commit();
            return "COMMIT";
        } else {
            session.rollback();
        }
        return "ROLLBACK";
    }

    private void executeSet() {
        boolean isLocal = statement.matchesAt(1, "local");
        int at = isLocal ? 2 : statement.skipKeywords(1, "session");
        if (statement.matchesAt(at, "transaction") && !statement.containsKeywords("snapshot")) {
            setTransactionModes("", true);
        } else if (statement.matchesAt(at, "characteristics")) {
            setTransactionModes("default_", false);
        } else {
            int assignment = statement.findAnyKeyword("to", "=");
            int end = assignment < statement.size() ? assignment : statement.size() - 1;
            var name = parameterName(at, end);
            var values = statement.sliceFrom(assignment < statement.size() ? end + 1 : end);
            var value =
                    values.split(",").stream()
                            .map(it ->
                                    name.equals("search_path")
                                            ? Dialect.quoteIdentifier(it.get(0).text())
                                            : joinTokens(it))
                            .collect(Collectors.joining(", "));
            session.settings().set(name, values.matchesAt(0, "default") ? null : value, isLocal);
        }
    }

    private void setTransactionModes(String prefix, boolean isLocal) {
        int level = statement.findKeywords("isolation", "level") + 2;
        if (level < statement.size()) {
            var name =
                    statement.matchesAt(level, "serializable")
                            ? "serializable"
                            : statement.get(level).text() + " " + statement.get(level + 1).text();
            if (isLocal
                    && session.transaction().hasFixedIsolationLevel()
                    && !name.equals(session.settings().show(SessionSettings.ISOLATION_PARAMETER))) {
                throw new SqlError(
                        "25001", "SET TRANSACTION ISOLATION LEVEL must be called before any query");
            }
            session.settings().set(prefix + SessionSettings.ISOLATION_PARAMETER, name, isLocal);
        }
        if (statement.containsKeywords("read", "only")
                || statement.containsKeywords("read", "write")) {
            session.settings()
                    .set(
                            prefix + SessionSettings.READ_ONLY_PARAMETER,
                            statement.containsKeywords("only") ? "on" : "off",
                            isLocal);
        }
    }

    private String parameterName(int from, int to) {
        var name = joinTokens(statement.slice(from, to));
        return switch (name) {
            case "transactionisolationlevel" -> SessionSettings.ISOLATION_PARAMETER;
            case "schema" -> "search_path";
            case "names" -> "client_encoding";
            default -> name;
        };
    }

    private static String joinTokens(Clause words) {
        return words.tokens().stream().map(SqlToken::text).collect(Collectors.joining());
    }
}
