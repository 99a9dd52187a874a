package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.Clause.TableName;

import org.h2.constraint.ConstraintUnique;
import org.h2.message.DbException;
import org.h2.result.Row;
import org.h2.table.Column;
import org.h2.table.Table;
import org.h2.value.Value;
import org.h2.value.ValueNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.ToLongBiFunction;

/// Executes `INSERT … ON CONFLICT` row by row in the PostgreSQL substitute. If another open
/// transaction has inserted the key, the insert blocks, and its retry sees that transaction's
/// outcome.
final class Upsert {

    private final Dialect dialect;
    private final EngineSession engineSession;
    private final TableName tableName;
    private final Table table;
    private final Clause insert;
    private final Clause conflictClause;
    private final ToLongBiFunction<String, List<BoundValue>> updateExecutor;

    /// @param statement without `RETURNING`
    /// @param updateExecutor runs an `INSERT` or `UPDATE`, and returns the number of rows
    Upsert(
            Dialect dialect,
            Clause statement,
            ToLongBiFunction<String, List<BoundValue>> updateExecutor) {
        this.dialect = dialect;
        this.updateExecutor = updateExecutor;
        engineSession = dialect.session().engineSession();
        tableName = statement.tableAt(2);
        table = engineSession.requireTable(tableName.schema(), tableName.name());
        insert = statement.slice(tableName.endIndex(), statement.findKeywords("on", "conflict"));
        conflictClause = statement.sliceFrom(statement.findKeywords("on", "conflict") + 2);
    }

    long execute() {
        var arbiters = arbiterKeys();
        boolean updates = conflictClause.containsKeywords("do", "update");
        var affected = new HashSet<List<Value>>();
        long count = 0;
        for (var row : proposedRows()) {
            // The row's values follow the statement's own parameters.
            var values = new ArrayList<>(dialect.parameters());
            Arrays.stream(row.getValueList())
                    .forEach(value -> values.add(new BoundValue(value, "")));
            if (updates) {
                var key =
                        arbiters.getFirst().stream()
                                .map(it -> row.getValue(it.getColumnId()))
                                .toList();
                if (!key.contains(ValueNull.INSTANCE) && !affected.add(key)) {
                    throw new SqlError(
                            "21000",
                            "ON CONFLICT DO UPDATE command cannot affect row a second time");
                }
            }
            if (arbiters.stream().noneMatch(columns -> rowExists(columns, values))) {
                count += insert(values);
            } else if (updates) {
                count += update(arbiters.getFirst(), values);
            }
        }
        return count;
    }

    /// The unique keys on which a conflict is handled.
    private List<List<Column>> arbiterKeys() {
        var keys = new ArrayList<List<Column>>();
        for (var constraint : table.getConstraints()) {
            if (constraint instanceof ConstraintUnique unique && unique.getTable() == table) {
                keys.add(Arrays.stream(unique.getColumns()).map(it -> it.column).toList());
                if (conflictClause.matchesAt(0, "on", "constraint")
                        && conflictClause.get(2).text().equals(unique.getName())) {
                    return List.of(keys.getLast());
                }
            }
        }
        if (conflictClause.matchesAt(0, "on", "constraint")) {
            throw new SqlError(
                    "42704", "constraint \"" + conflictClause.get(2).text() + "\" does not exist");
        }
        for (var index : table.getIndexes()) {
            var columns =
                    List.of(index.getColumns())
                            .subList(
                                    0,
                                    Math.min(
                                            index.getColumns().length,
                                            index.getUniqueColumnCount()));
            if (index.getIndexType().isUnique()
                    && !index.getIndexType().isScan()
                    && !keys.contains(columns)) {
                keys.add(columns);
            }
        }
        if (conflictClause.matchesAt(0, "do", "nothing")) {
            return keys;
        }
        if (!conflictClause.get(0).isParentheses() || !conflictClause.matchesAt(1, "do")) {
            throw SqlError.unsupported("this conflict target");
        }
        var target = Set.copyOf(resolveColumns(conflictClause.get(0).nestedTokens()));
        return List.of(
                keys.stream()
                        .filter(key -> Set.copyOf(key).equals(target))
                        .findFirst()
                        .orElseThrow(() ->
                                new SqlError(
                                        "42P10",
                                        "there is no unique or exclusion constraint matching the ON"
                                                + " CONFLICT specification")));
    }

    private List<Column> resolveColumns(Clause names) {
        var columns = new ArrayList<Column>();
        for (var each : names.split(",")) {
            if (each.size() > 1) {
                throw SqlError.unsupported("expressions as conflict targets");
            }
            var column = table.findColumn(each.get(0).text());
            if (column == null) {
                throw new SqlError("42703", "column \"" + each.get(0).text() + "\" does not exist");
            }
            columns.add(column);
        }
        return columns;
    }

    /// The rows to insert, with their defaults. As in PostgreSQL, a conflict uses up a serial.
    private List<Row> proposedRows() {
        boolean hasList =
                insert.get(0).isParentheses()
                        && !insert.get(0).nestedTokens().matchesAt(0, "select");
        var columns =
                hasList
                        ? resolveColumns(insert.get(0).nestedTokens())
                        : List.of(table.getColumns());
        var source = insert.sliceFrom(hasList ? 1 : 0);
        var rows = new ArrayList<Row>();
        if (source.matchesAt(0, "values")) {
            for (var tuple : source.sliceFrom(1).split(",")) {
                var expressions = tuple.get(0).nestedTokens().split(",");
                var given = new ArrayList<Column>();
                var list = new StringJoiner(", ", "SELECT ", "");
                for (int i = 0; i < expressions.size(); i++) {
                    if (!expressions.get(i).matchesAt(0, "default")) {
                        given.add(columns.get(i));
                        list.add(dialect.translate(expressions.get(i)));
                    }
                }
                rows.add(
                        fillDefaults(
                                given,
                                engineSession
                                        .query(list.toString(), dialect.parameters())
                                        .rows()
                                        .getFirst()));
            }
        } else {
            engineSession
                    .query(dialect.translate(source), dialect.parameters())
                    .rows()
                    .forEach(values -> rows.add(fillDefaults(columns, values)));
        }
        return rows;
    }

    private Row fillDefaults(List<Column> columns, Value[] values) {
        var row = table.getTemplateRow();
        try {
            for (int i = 0; i < values.length; i++) {
                row.setValue(
                        columns.get(i).getColumnId(),
                        new BoundValue(values[i], "").coerceTo(columns.get(i).getType()));
            }
            table.convertInsertRow(engineSession.h2Session(), row, null);
            return row;
        } catch (DbException e) {
            throw EngineErrors.translate(e, engineSession.engine(), "");
        }
    }

    private String proposedValueSql(Column column) {
        return Dialect.castSql(
                "?" + (dialect.parameters().size() + column.getColumnId() + 1), column.getType());
    }

    private String keyCondition(List<Column> key) {
        var condition = new StringJoiner(" AND ", " WHERE ", "");
        key.forEach(column ->
                condition.add(
                        Dialect.quoteIdentifier(column.getName())
                                + " = "
                                + proposedValueSql(column)));
        return condition.toString();
    }

    private boolean rowExists(List<Column> key, List<BoundValue> values) {
        return !engineSession
                .query("SELECT 1 FROM " + table.getSQL(0) + keyCondition(key), values)
                .rows()
                .isEmpty();
    }

    private long insert(List<BoundValue> values) {
        var names = new StringJoiner(", ", " (", ")");
        var row = new StringJoiner(", ", " (", ")");
        for (var column : table.getColumns()) {
            if (!column.isGenerated()) {
                names.add(Dialect.quoteIdentifier(column.getName()));
                row.add(proposedValueSql(column));
            }
        }
        try {
            return updateExecutor.applyAsLong(
                    "INSERT INTO "
                            + table.getSQL(0)
                            + names
                            + " OVERRIDING SYSTEM VALUE VALUES"
                            + row,
                    values);
        } catch (SqlError e) {
            boolean isBeyondSnapshot =
                    e.sqlState().equals("23505")
                            && dialect.session()
                                    .transaction()
                                    .hasConcurrentWritesTo(Set.of(table.getName()));
            throw isBeyondSnapshot ? SqlError.serializationFailure("concurrent update") : e;
        }
    }

    private long update(List<Column> key, List<BoundValue> values) {
        var action =
                replaceExcluded(
                        conflictClause.sliceFrom(conflictClause.findKeywords("do", "update") + 2));
        int where = action.findKeywords("where");
        var condition =
                where < action.size()
                        ? " AND (" + dialect.translate(action.sliceFrom(where + 1)) + ")"
                        : "";
        return updateExecutor.applyAsLong(
                "UPDATE "
                        + table.getSQL(0)
                        + " "
                        + Dialect.quoteIdentifier(tableName.alias())
                        + " "
                        + dialect.translate(action.slice(0, where))
                        + keyCondition(key)
                        + condition,
                values);
    }

    /// Replaces the references to `excluded`.
    private Clause replaceExcluded(Clause clause) {
        var tokens = new ArrayList<SqlToken>();
        int at = 0;
        while (at < clause.size()) {
            var token = clause.get(at);
            if (clause.matchesAt(at, "excluded", ".")) {
                tokens.add(
                        SqlToken.ofTranslatedSql(
                                proposedValueSql(
                                        resolveColumns(clause.slice(at + 2, at + 3)).getFirst())));
                at += 3;
            } else {
                tokens.add(
                        token.isParentheses()
                                ? SqlToken.parenthesise(replaceExcluded(token.nestedTokens()))
                                : token);
                at++;
            }
        }
        return new Clause(tokens);
    }
}
