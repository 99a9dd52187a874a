package io.faultline.substitute.postgres;

import java.util.ArrayList;
import java.util.StringJoiner;

/// Replaces a statement's uncorrelated subqueries with their current results, so that a retry in
/// the PostgreSQL substitute does not evaluate them again.
///
/// After a lock wait, PostgreSQL rechecks the locked row but keeps the statement's snapshot for all
/// else. So two sessions can claim the same job with `UPDATE … WHERE id = (SELECT …)`. Repeating
/// the whole statement would hide that bug.
record FrozenSubqueries(Dialect dialect) {

    Clause in(Clause statement) {
        var tokens = new ArrayList<SqlToken>();
        for (var token : statement.tokens()) {
            tokens.add(token.isParentheses() ? replaceWithResult(token) : token);
        }
        return new Clause(tokens);
    }

    private SqlToken replaceWithResult(SqlToken group) {
        var query = group.nestedTokens();
        if (!query.matchesAt(0, "select")) {
            return SqlToken.parenthesise(in(query));
        }
        if (query.containsKeywords("for")) {
            return group;
        }
        try {
            return SqlToken.ofTranslatedSql(
                    toSqlConstant(
                            dialect.session()
                                    .engineSession()
                                    .query(dialect.translate(query), dialect.parameters())));
        } catch (SqlError _) {
            return group; // It is correlated, or the statement itself will fail.
        }
    }

    private static String toSqlConstant(StatementResult result) {
        var list = new StringJoiner(", ", "(SELECT ", "");
        var names = new StringJoiner(", ", ") v(", "))");
        for (int i = 0; i < result.columns().size(); i++) {
            var column = result.columns().get(i);
            names.add("c" + (i + 1));
            list.add(
                    Dialect.castSql(result.rows().isEmpty() ? "NULL" : "c" + (i + 1), column.type())
                            + " "
                            + Dialect.quoteIdentifier(column.name()));
        }
        var rows =
                new StringJoiner(", ", " FROM (VALUES ", names.toString())
                        .setEmptyValue(" WHERE FALSE)");
        for (var row : result.rows()) {
            var values = new StringJoiner(", ", "(", ")");
            for (int i = 0; i < result.columns().size(); i++) {
                values.add(row[i].getSQL(0));
            }
            rows.add(values.toString());
        }
        return list + rows.toString();
    }
}
