package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.Clause.TableName;

import org.h2.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// Implements `SELECT … FOR UPDATE`, with `SKIP LOCKED` and `NOWAIT`, in the PostgreSQL substitute.
/// H2's own version locks every matching row before it applies `ORDER BY` and `LIMIT`, so competing
/// consumers of a queue table would never work in parallel.
///
/// @param isExecuted false if the statement is only described
record RowLocks(Dialect dialect, boolean isExecuted) {

    private static final String[] TRAILING_CLAUSE_KEYWORDS = {"order", "limit", "offset", "fetch"};

    /// Locks the rows of all locking queries in a statement, and returns it without their clauses.
    Clause lockAndStripClauses(Clause statement) {
        var tokens = new ArrayList<SqlToken>();
        for (var token : statement.tokens()) {
            tokens.add(
                    token.isParentheses()
                            ? SqlToken.parenthesise(lockAndStripClauses(token.nestedTokens()))
                            : token);
        }
        var query = new Clause(tokens);
        if (query.containsKeywords("for", "share")
                || query.containsKeywords("for", "key", "share")) {
            throw SqlError.unsupported("shared row locks");
        }
        int start =
                Math.min(
                        query.findKeywords("for", "update"),
                        query.findKeywords("for", "no", "key", "update"));
        if (start == query.size()) {
            return query;
        }
        int end = start + query.sliceFrom(start).findAnyKeyword("limit", "offset", "fetch");
        var plain = query.replace(start, end);
        return isExecuted ? lockSelectedRows(plain, query.slice(start, end)) : plain;
    }

    private Clause lockSelectedRows(Clause query, Clause locking) {
        dialect.session().checkWritable("SELECT FOR UPDATE");
        var targets = targetTables(query, locking);
        if (targets.isEmpty()) {
            return query;
        }
        boolean skips = locking.containsKeywords("skip", "locked");
        var ids = new StringJoiner(", ");
        targets.forEach(target -> ids.add(Dialect.quoteIdentifier(target.alias()) + "._ROWID_"));
        int from = query.findKeywords("from");
        var all = skips ? query.slice(0, query.findAnyKeyword("limit", "offset", "fetch")) : query;
        var candidates =
                dialect.session()
                        .engineSession()
                        .query(
                                dialect.translate(
                                        all.replace(
                                                from, from, SqlToken.ofTranslatedSql(", " + ids))),
                                dialect.parameters());
        long wanted = skips ? limitPlusOffset(query) : Long.MAX_VALUE;
        int width = candidates.columns().size();
        var locked = new ArrayList<String>();
        for (var row : candidates.rows()) {
            var keys = List.of(row).subList(width - targets.size(), width);
            if (locked.size() < wanted && tryLockAll(targets, keys, locking)) {
                var tuple = new StringJoiner(", ", "(", ")");
                keys.forEach(key -> tuple.add(key.getSQL(0)));
                locked.add(tuple.toString());
            }
        }
        return skips
                ? withCondition(
                        query,
                        locked.isEmpty()
                                ? "FALSE"
                                : "(" + ids + ") IN (" + String.join(", ", locked) + ")")
                : query;
    }

    private List<TableName> targetTables(Clause query, Clause locking) {
        var from =
                query.slice(
                        query.findKeywords("from"),
                        Math.min(
                                query.findKeywords("where"),
                                query.findAnyKeyword(TRAILING_CLAUSE_KEYWORDS)));
        var named =
                locking.slice(
                                locking.findKeywords("of") + 1,
                                locking.findAnyKeyword("nowait", "skip"))
                        .split(",");
        var targets = new ArrayList<TableName>();
        for (int i = 0; i < from.size(); i++) {
            if (from.matchesAt(i, "from") || from.matchesAt(i, "join") || from.matchesAt(i, ",")) {
                var table = from.tableAt(i + 1);
                if (named.isEmpty()
                        || named.stream().anyMatch(it -> it.get(0).text().equals(table.alias()))) {
                    if (from.get(i + 1).isParentheses()
                            || query.matchesAt(0, "with")
                            || query.matchesAt(1, "distinct")) {
                        throw SqlError.unsupported("FOR UPDATE of subqueries");
                    }
                    targets.add(table);
                }
            }
        }
        return targets;
    }

    /// @return false if a row is locked already and is to be skipped
    private boolean tryLockAll(List<TableName> targets, List<Value> keys, Clause locking) {
        var h2 = dialect.session().engineSession();
        try {
            for (int i = 0; i < keys.size(); i++) {
                var table = h2.requireTable(targets.get(i).schema(), targets.get(i).name());
                h2.query(
                        "SELECT 1 FROM " + table.getSQL(0) + " WHERE _ROWID_ = ?1 FOR UPDATE",
                        List.of(new BoundValue(keys.get(i), "")));
            }
            return true;
        } catch (Blocked blocked) {
            if (locking.containsKeywords("nowait")) {
                throw new SqlError(
                        "55P03",
                        "could not obtain lock on row in relation \""
                                + targets.getFirst().name()
                                + '"');
            }
            if (locking.containsKeywords("skip", "locked")) {
                return false;
            }
            throw blocked;
        }
    }

    /// How many rows the query reads, including those that `OFFSET` discards.
    private long limitPlusOffset(Clause query) {
        int limit = Math.min(query.findKeywords("limit") + 1, query.findKeywords("fetch") + 2);
        if (limit >= query.size() || query.matchesAt(limit, "all")) {
            return Long.MAX_VALUE;
        }
        long offset =
                query.containsKeywords("offset")
                        ? evaluateRowCount(query.sliceFrom(query.findKeywords("offset") + 1))
                        : 0;
        return offset
                + (query.matchesAt(limit, "row") || query.matchesAt(limit, "rows")
                        ? 1
                        : evaluateRowCount(query.sliceFrom(limit)));
    }

    private long evaluateRowCount(Clause rest) {
        var count =
                dialect.translate(
                        rest.slice(
                                0, rest.findAnyKeyword("limit", "offset", "fetch", "row", "rows")));
        return dialect.session()
                .engineSession()
                .query("SELECT " + count, dialect.parameters())
                .rows()
                .getFirst()[0]
                .getLong();
    }

    private static Clause withCondition(Clause query, String condition) {
        int tail = query.findAnyKeyword(TRAILING_CLAUSE_KEYWORDS);
        int where = query.findKeywords("where");
        return where > tail || where == query.size()
                ? query.replace(tail, tail, SqlToken.ofTranslatedSql("WHERE " + condition))
                : query.replace(
                        where + 1,
                        tail,
                        SqlToken.parenthesise(query.slice(where + 1, tail)),
                        SqlToken.ofTranslatedSql("AND " + condition));
    }
}
