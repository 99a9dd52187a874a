package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.Clause.TableName;
import io.faultline.substitute.postgres.StatementResult.Field;

import org.h2.value.Value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Executes a query or a DML statement (`INSERT`, `UPDATE`, `DELETE`, `MERGE`, `TRUNCATE`) in the
/// PostgreSQL substitute. It translates the statement for H2, and emulates `FOR UPDATE`, `ON
/// CONFLICT` and `RETURNING`. After a lock wait, the statement is attempted again.
final class DataStatement {

    private static final Pattern ADVISORY_LOCK_FUNCTION = Pattern.compile("pg_(try_)?advisory_");

    private final SqlSession session;
    private final Clause statement;
    private final List<BoundValue> parameters;
    private final Dialect dialect;
    private final String commandKeyword;

    /// The statement to repeat after a lock wait; null before the first attempt.
    private Clause retryStatement;

    DataStatement(SqlSession session, Clause statement, List<BoundValue> parameters) {
        this.session = session;
        this.statement = withInlinedCte(statement);
        this.parameters = parameters;
        dialect = new Dialect(session, parameters);
        commandKeyword = this.statement.get(0).text().toUpperCase(Locale.ROOT);
    }

    /// H2 has no `WITH` before `UPDATE`, `DELETE` or `INSERT`, so a single common table expression
    /// that is used once is inlined.
    private static Clause withInlinedCte(Clause statement) {
        int body = statement.skipKeywords(3, "materialized");
        if (!statement.matchesAt(0, "with")
                || !statement.matchesAt(2, "as")
                || List.of("update", "delete", "insert").stream()
                        .noneMatch(statement.get(body + 1)::isKeywordOrSymbol)) {
            return statement;
        }
        var uses = new ArrayList<SqlToken>();
        var inlined =
                inlineCte(
                        statement.sliceFrom(body + 1), statement.get(1), statement.get(body), uses);
        if (uses.size() != 1 || !statement.get(body).nestedTokens().matchesAt(0, "select")) {
            throw SqlError.unsupported("this form of WITH");
        }
        return inlined;
    }

    private static Clause inlineCte(
            Clause clause, SqlToken name, SqlToken query, List<SqlToken> uses) {
        var tokens = new ArrayList<SqlToken>();
        for (int i = 0; i < clause.size(); i++) {
            var token = clause.get(i);
            if (token.equals(name)
                    && (clause.matchesAt(i - 1, "from") || clause.matchesAt(i - 1, "join"))) {
                uses.add(token);
                tokens.addAll(clause.hasAliasAt(i + 1) ? List.of(query) : List.of(query, name));
            } else {
                tokens.add(
                        token.isParentheses()
                                ? SqlToken.parenthesise(
                                        inlineCte(token.nestedTokens(), name, query, uses))
                                : token);
            }
        }
        return new Clause(tokens);
    }

    private boolean isQuery() {
        return !Set.of("INSERT", "UPDATE", "DELETE", "MERGE", "TRUNCATE").contains(commandKeyword);
    }

    private TableName targetTable() {
        return statement.tableAt(commandKeyword.equals("UPDATE") ? 1 : 2);
    }

    /// The table of a plain `INSERT … VALUES`.
    Set<String> tablesWrittenOnly() {
        var queries = new ArrayList<SqlToken>();
        statement.forEachToken(token -> {
            if (token.isKeywordOrSymbol("select") || token.isKeywordOrSymbol("conflict")) {
                queries.add(token);
            }
        });
        return commandKeyword.equals("INSERT") && queries.isEmpty()
                ? Set.of(targetTable().name())
                : Set.of();
    }

    List<Field> describeColumns() {
        if (isQuery()) {
            return session.engineSession().describeColumns(translateQuery(false), parameters);
        }
        if (!statement.containsKeywords("returning")) {
            return List.of();
        }
        var target = targetTable();
        var table = session.engineSession().requireTable(target.schema(), target.name()).getSQL(0);
        return session.engineSession().describeColumns(returningQuery(table), parameters);
    }

    private String translateQuery(boolean isExecuted) {
        return new DriverMetadata(dialect)
                .translate(statement)
                .orElseGet(() ->
                        dialect.translate(
                                new RowLocks(dialect, isExecuted).lockAndStripClauses(statement)));
    }

    private String returningQuery(String source) {
        var list = dialect.translate(statement.sliceFrom(statement.findKeywords("returning") + 1));
        return "SELECT "
                + list
                + " FROM "
                + source
                + " "
                + Dialect.quoteIdentifier(targetTable().alias());
    }

    /// Refuses to wait for a lock where undoing and repeating the statement is not what PostgreSQL
    /// does, which keeps the statement's locks and its snapshot.
    StatementResult execute() {
        refuseRepeatedAdvisoryCalls();
        var start = session.engineSession().markPosition();
        try {
            return executeOnce();
        } catch (Blocked blocked) {
            if (!session.engineSession().markPosition().equals(start)) {
                throw SqlError.unsupported(
                        "a lock wait in a statement that has already locked rows");
            }
            if (readsUnlockedRows(retryStatement == null ? statement : retryStatement)) {
                throw SqlError.unsupported(
                        "a lock wait in a statement with a subquery, a join or a sorted limit");
            }
            throw blocked;
        }
    }

    /// Whether its result depends on rows that it does not lock.
    private static boolean readsUnlockedRows(Clause clause) {
        var head = clause.slice(0, clause.findAnyKeyword("where", "order", "for", "returning"));
        return hasSubquery(clause)
                || head.findAnyKeyword("join", "using") < head.size()
                || head.matchesAt(0, "update") && head.containsKeywords("from")
                || head.sliceFrom(head.findKeywords("from")).containsKeywords(",")
                || clause.containsKeywords("order")
                        && clause.findAnyKeyword("limit", "fetch") < clause.size();
    }

    private static boolean hasSubquery(Clause clause) {
        return clause.sliceFrom(1).anyMatch(token -> token.isKeywordOrSymbol("select"));
    }

    /// [RowLocks] and [FrozenSubqueries] evaluate parts of a statement a second time.
    private void refuseRepeatedAdvisoryCalls() {
        if (statement.anyMatch(
                        it -> it.isName() && ADVISORY_LOCK_FUNCTION.matcher(it.text()).lookingAt())
                && (isQuery()
                        ? statement.anyMatch(it -> it.isKeywordOrSymbol("for"))
                        : hasSubquery(statement))) {
            throw SqlError.unsupported(
                    "advisory locks in a locking query, or in a change with a subquery");
        }
    }

    private StatementResult executeOnce() {
        if (isQuery()) {
            return session.engineSession().query(translateQuery(true), parameters);
        }
        session.checkWritable(commandKeyword);
        if (commandKeyword.equals("TRUNCATE")) {
            return truncate();
        }
        refuseUncastArrays();
        var attempt =
                retryStatement == null
                        ? statement.slice(0, statement.findKeywords("returning"))
                        : retryStatement;
        if (retryStatement == null) {
            retryStatement = new FrozenSubqueries(dialect).in(attempt);
        }
        var change = new RowLocks(dialect, true).lockAndStripClauses(attempt);
        var rows = new ArrayList<Value[]>();
        long count;
        if (commandKeyword.equals("INSERT") && change.containsKeywords("on", "conflict")) {
            count =
                    new Upsert(dialect, change, (sql, values) -> executeUpdate(sql, values, rows))
                            .execute();
        } else {
            var target = targetTable();
            boolean dropsAlias =
                    commandKeyword.equals("INSERT")
                            && change.matchesAt(target.endIndex() - 2, "as");
            count =
                    executeUpdate(
                            dialect.translate(
                                    dropsAlias
                                            ? change.replace(
                                                    target.endIndex() - 2, target.endIndex())
                                            : change),
                            parameters,
                            rows);
        }
        return new StatementResult(
                describeColumns(),
                rows,
                commandKeyword + (commandKeyword.equals("INSERT") ? " 0 " : " ") + count);
    }

    /// @param rows receives the rows of `RETURNING`
    private long executeUpdate(String sql, List<BoundValue> values, List<Value[]> rows) {
        if (!statement.containsKeywords("returning")) {
            return session.engineSession().update(sql, values);
        }
        var version = commandKeyword.equals("DELETE") ? "OLD" : "FINAL";
        var returned =
                session.engineSession()
                        .query(returningQuery(version + " TABLE (" + sql + ")"), values)
                        .rows();
        rows.addAll(returned);
        return returned.size();
    }

    /// H2 would store `'{a,b}'` as an array of one string.
    private void refuseUncastArrays() {
        var table =
                session.engineSession().requireTable(targetTable().schema(), targetTable().name());
        if (Arrays.stream(table.getColumns())
                .anyMatch(it -> it.getType().getValueType() == Value.ARRAY)) {
            refuseUncastArrays(statement);
        }
    }

    private static void refuseUncastArrays(Clause clause) {
        for (int i = 0; i < clause.size(); i++) {
            var token = clause.get(i);
            if (token.type() == SqlToken.Type.STRING
                    && token.text().startsWith("{")
                    && !clause.matchesAt(i + 1, "::")
                    && !clause.matchesAt(i + 1, "as")) {
                throw SqlError.unsupported("array literals without a cast");
            }
            if (token.isParentheses()) {
                refuseUncastArrays(token.nestedTokens());
            }
        }
    }

    /// As `DELETE`, because H2's `TRUNCATE` cannot be rolled back.
    private StatementResult truncate() {
        if (statement.containsKeywords("cascade")
                || statement.containsKeywords("restart")
                || statement.containsKeywords(",")) {
            throw SqlError.unsupported("TRUNCATE with options or of several tables");
        }
        var table = statement.tableAt(statement.skipKeywords(1, "table"));
        session.engineSession()
                .update(
                        "DELETE FROM "
                                + session.engineSession()
                                        .requireTable(table.schema(), table.name())
                                        .getSQL(0),
                        List.of());
        return StatementResult.of("TRUNCATE TABLE");
    }
}
