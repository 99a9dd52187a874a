package io.faultline.substitute.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;

/// Translates one PostgreSQL DDL statement (`CREATE`, `ALTER`, `DROP` or `COMMENT`) into zero or
/// more H2 statements, for the PostgreSQL substitute.
record SchemaStatement(Clause statement, Dialect dialect) {

    private static final Set<String> CONSTRAINTS =
            Set.of("constraint", "primary", "unique", "foreign", "check");

    /// Their UUID functions are always available, and their other functions are refused when used.
    private static final Set<String> EXTENSIONS = Set.of("uuid-ossp", "pgcrypto");

    static boolean isOne(Clause statement) {
        return Set.of("create", "alter", "drop", "comment").contains(statement.get(0).text());
    }

    private int kindAt() {
        return statement.skip(statement.skip(1, "or", "replace"), "unique");
    }

    String tag() {
        var verb = statement.get(0).text();
        return (verb.equals("comment") ? verb : verb + " " + statement.get(kindAt()).text())
                .toUpperCase(Locale.ROOT);
    }

    /// The statements for H2; none if nothing that a client can observe would change.
    List<String> translate() {
        statement.walk(token -> {
            if (token.is("deferred")) {
                throw SqlError.unsupported("deferred constraints");
            }
        });
        int name =
                statement.skip(statement.skip(kindAt() + 1, "if", "not", "exists"), "if", "exists");
        return switch (tag()) {
            case "CREATE TABLE" -> List.of(createTable(name));
            case "ALTER TABLE" -> alterTable(statement.skip(name, "only"));
            case "CREATE INDEX" -> List.of(createIndex());
            case "CREATE EXTENSION" -> {
                if (!EXTENSIONS.contains(statement.get(name).text())) {
                    throw SqlError.unsupported("the extension " + statement.get(name).text());
                }
                yield List.of();
            }
            case "COMMENT" -> List.of();
            case "CREATE SEQUENCE", "ALTER SEQUENCE" -> List.of(sequence());
            case "CREATE TYPE",
                    "CREATE SCHEMA",
                    "CREATE VIEW",
                    "ALTER INDEX",
                    "DROP TABLE",
                    "DROP INDEX",
                    "DROP SEQUENCE",
                    "DROP TYPE",
                    "DROP SCHEMA",
                    "DROP VIEW" ->
                    List.of(dialect.translate(statement.without("concurrently")));
            default -> throw SqlError.unsupported(tag() + " statements");
        };
    }

    private String sequence() {
        int start = statement.find("start") + 1;
        var standard =
                start < statement.size() && !statement.has(start, "with")
                        ? statement.replace(start, start, SqlToken.translated("WITH"))
                        : statement;
        return dialect.translate(standard);
    }

    private int afterName(int at) {
        return statement.has(at + 1, ".") ? at + 3 : at + 1;
    }

    private String createTable(int name) {
        int body = afterName(name);
        if (!statement.get(body).isParentheses()) {
            return dialect.translate(statement);
        }
        var elements = new StringJoiner(", ", " (", ") ");
        statement.get(body).inner().split(",").forEach(it -> elements.add(element(it)));
        return dialect.translate(statement.slice(0, body))
                + elements
                + dialect.translate(statement.from(body + 1));
    }

    /// A column or a constraint of a table.
    private String element(Clause element) {
        if (CONSTRAINTS.stream().anyMatch(element.get(0)::is)) {
            return dialect.translate(element);
        }
        var type = dialect.type(element, 1);
        var rest = element.from(type.end());
        int value = rest.find("default") + 1;
        if (type.sql().endsWith("ARRAY")
                && rest.get(value).type() == SqlToken.Type.STRING
                && !rest.has(value + 1, "::")) {
            rest =
                    rest.replace(
                            value,
                            value + 1,
                            SqlToken.translated(Dialect.array(rest.get(value).text())));
        }
        return Dialect.quoted(element.get(0).text())
                + " "
                + type.sql()
                + " "
                + dialect.translate(ordered(rest.without("stored")));
    }

    /// H2 wants a column's default or generation before its constraints.
    private static Clause ordered(Clause options) {
        int start = options.findAny("generated", "default");
        if (start == options.size() || options.has(start - 1, "set")) {
            return options;
        }
        int end = start + 2;
        while (end < options.size()
                && List.of("not", "null", "constraint", "primary", "unique", "references", "check")
                        .stream()
                        .noneMatch(options.get(end)::is)) {
            end++;
        }
        return options.replace(start, end)
                .replace(0, 0, options.slice(start, end).tokens().toArray(SqlToken[]::new));
    }

    /// H2 takes one action in a statement.
    private List<String> alterTable(int name) {
        var table = dialect.translate(statement.slice(0, afterName(name)).without("only")) + " ";
        var statements = new ArrayList<String>();
        for (var action : statement.from(afterName(name)).split(",")) {
            int column = action.skip(action.skip(1, "column"), "if", "not", "exists");
            int type = action.skip(column + 1, "set", "data");
            if (action.has(0, "add")) {
                statements.add(
                        table
                                + dialect.translate(action.slice(0, column))
                                + " "
                                + element(action.from(column)));
            } else if (action.has(0, "alter") && action.has(type, "type")) {
                var target = dialect.type(action, type + 1);
                statements.add(
                        table
                                + "ALTER COLUMN "
                                + Dialect.quoted(action.get(column).text())
                                + " SET DATA TYPE "
                                + target.sql()
                                + " "
                                + dialect.translate(action.from(target.end())));
            } else if (!action.has(0, "owner", "to")) {
                statements.add(table + dialect.translate(action));
            }
        }
        return statements;
    }

    /// An index that is not unique affects only speed, so it needs no predicate or expressions.
    private String createIndex() {
        var index = statement.without("concurrently");
        int on = index.find("on");
        var table = index.tableAt(on + 1);
        int list = index.has(table.end(), "using") ? table.end() + 2 : table.end();
        var columns = index.get(list).inner();
        boolean isPlain =
                columns.split(",").stream()
                        .allMatch(it ->
                                it.size() == 1 && it.get(0).isName()
                                        || it.size() == 2
                                                && (it.has(1, "asc") || it.has(1, "desc")));
        if (index.has(1, "unique")
                && (!isPlain || index.contains("where") || index.contains("nulls"))) {
            throw SqlError.unsupported("unique indexes with expressions or predicates");
        }
        var keys =
                isPlain
                        ? dialect.translate(columns)
                        : Dialect.quoted(
                                dialect.session()
                                        .h2()
                                        .table(table.schema(), table.name())
                                        .getColumn(0)
                                        .getName());
        return dialect.translate(index.slice(0, table.end())) + " (" + keys + ")";
    }
}
