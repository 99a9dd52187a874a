package io.faultline.substitute.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;

/// Translates one PostgreSQL DDL statement (`CREATE`, `ALTER`, `DROP` or `COMMENT`) into zero or
/// more H2 statements, for the PostgreSQL substitute.
record SchemaStatement(Clause statement, Dialect dialect) {

    private static final Set<String> CONSTRAINT_KEYWORDS =
            Set.of("constraint", "primary", "unique", "foreign", "check");

    /// Their UUID functions are always available, and their other functions are refused when used.
    private static final Set<String> SUPPORTED_EXTENSIONS = Set.of("uuid-ossp", "pgcrypto");

    static boolean isDdl(Clause statement) {
        return Set.of("create", "alter", "drop", "comment").contains(statement.get(0).text());
    }

    private int objectKindIndex() {
        return statement.skipKeywords(statement.skipKeywords(1, "or", "replace"), "unique");
    }

    String commandTag() {
        var verb = statement.get(0).text();
        return (verb.equals("comment")
                        ? verb
                        : verb + " " + statement.get(objectKindIndex()).text())
                .toUpperCase(Locale.ROOT);
    }

    /// The statements for H2; none if nothing that a client can observe would change.
    List<String> translate() {
        statement.forEachToken(token -> {
            if (token.isKeywordOrSymbol("deferred")) {
                throw SqlError.unsupported("deferred constraints");
            }
        });
        int name =
                statement.skipKeywords(
                        statement.skipKeywords(objectKindIndex() + 1, "if", "not", "exists"),
                        "if",
                        "exists");
        return switch (commandTag()) {
            case "CREATE TABLE" -> List.of(translateCreateTable(name));
            case "ALTER TABLE" -> translateAlterTable(statement.skipKeywords(name, "only"));
            case "CREATE INDEX" -> List.of(translateCreateIndex());
            case "CREATE EXTENSION" -> {
                if (!SUPPORTED_EXTENSIONS.contains(statement.get(name).text())) {
                    throw SqlError.unsupported("the extension " + statement.get(name).text());
                }
                yield List.of();
            }
            case "COMMENT" -> List.of();
            case "CREATE SEQUENCE", "ALTER SEQUENCE" -> List.of(translateSequence());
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
                    List.of(dialect.translate(statement.withoutKeywords("concurrently")));
            default -> throw SqlError.unsupported(commandTag() + " statements");
        };
    }

    private String translateSequence() {
        int start = statement.findKeywords("start") + 1;
        var standard =
                start < statement.size() && !statement.matchesAt(start, "with")
                        ? statement.replace(start, start, SqlToken.ofTranslatedSql("WITH"))
                        : statement;
        return dialect.translate(standard);
    }

    private int indexAfterName(int at) {
        return statement.matchesAt(at + 1, ".") ? at + 3 : at + 1;
    }

    private String translateCreateTable(int name) {
        int body = indexAfterName(name);
        if (!statement.get(body).isParentheses()) {
            return dialect.translate(statement);
        }
        var elements = new StringJoiner(", ", " (", ") ");
        statement
                .get(body)
                .nestedTokens()
                .split(",")
                .forEach(it -> elements.add(translateTableElement(it)));
        return dialect.translate(statement.slice(0, body))
                + elements
                + dialect.translate(statement.sliceFrom(body + 1));
    }

    /// A column or a constraint of a table.
    private String translateTableElement(Clause element) {
        if (CONSTRAINT_KEYWORDS.stream().anyMatch(element.get(0)::isKeywordOrSymbol)) {
            return dialect.translate(element);
        }
        var type = dialect.type(element, 1);
        var rest = element.sliceFrom(type.endIndex());
        int value = rest.findKeywords("default") + 1;
        if (type.sql().endsWith("ARRAY")
                && rest.get(value).type() == SqlToken.Type.STRING
                && !rest.matchesAt(value + 1, "::")) {
            rest =
                    rest.replace(
                            value,
                            value + 1,
                            SqlToken.ofTranslatedSql(Dialect.arrayLiteral(rest.get(value).text())));
        }
        return Dialect.quoteIdentifier(element.get(0).text())
                + " "
                + type.sql()
                + " "
                + dialect.translate(reorderColumnOptions(rest.withoutKeywords("stored")));
    }

    /// H2 wants a column's default or generation before its constraints.
    private static Clause reorderColumnOptions(Clause options) {
        int start = options.findAnyKeyword("generated", "default");
        if (start == options.size() || options.matchesAt(start - 1, "set")) {
            return options;
        }
        int end = start + 2;
        while (end < options.size()
                && List.of("not", "null", "constraint", "primary", "unique", "references", "check")
                        .stream()
                        .noneMatch(options.get(end)::isKeywordOrSymbol)) {
            end++;
        }
        return options.replace(start, end)
                .replace(0, 0, options.slice(start, end).tokens().toArray(SqlToken[]::new));
    }

    /// H2 takes one action in a statement.
    private List<String> translateAlterTable(int name) {
        var table =
                dialect.translate(statement.slice(0, indexAfterName(name)).withoutKeywords("only"))
                        + " ";
        var statements = new ArrayList<String>();
        for (var action : statement.sliceFrom(indexAfterName(name)).split(",")) {
            int column =
                    action.skipKeywords(action.skipKeywords(1, "column"), "if", "not", "exists");
            int type = action.skipKeywords(column + 1, "set", "data");
            if (action.matchesAt(0, "add")) {
                statements.add(
                        table
                                + dialect.translate(action.slice(0, column))
                                + " "
                                + translateTableElement(action.sliceFrom(column)));
            } else if (action.matchesAt(0, "alter") && action.matchesAt(type, "type")) {
                var target = dialect.type(action, type + 1);
                statements.add(
                        table
                                + "ALTER COLUMN "
                                + Dialect.quoteIdentifier(action.get(column).text())
                                + " SET DATA TYPE "
                                + target.sql()
                                + " "
                                + dialect.translate(action.sliceFrom(target.endIndex())));
            } else if (!action.matchesAt(0, "owner", "to")) {
                statements.add(table + dialect.translate(action));
            }
        }
        return statements;
    }

    /// An index that is not unique affects only speed, so it needs no predicate or expressions.
    private String translateCreateIndex() {
        var index = statement.withoutKeywords("concurrently");
        int on = index.findKeywords("on");
        var table = index.tableAt(on + 1);
        int list =
                index.matchesAt(table.endIndex(), "using")
                        ? table.endIndex() + 2
                        : table.endIndex();
        var columns = index.get(list).nestedTokens();
        boolean isPlain =
                columns.split(",").stream()
                        .allMatch(it ->
                                it.size() == 1 && it.get(0).isName()
                                        || it.size() == 2
                                                && (it.matchesAt(1, "asc")
                                                        || it.matchesAt(1, "desc")));
        if (index.matchesAt(1, "unique")
                && (!isPlain
                        || index.containsKeywords("where")
                        || index.containsKeywords("nulls"))) {
            throw SqlError.unsupported("unique indexes with expressions or predicates");
        }
        var keys =
                isPlain
                        ? dialect.translate(columns)
                        : Dialect.quoteIdentifier(
                                dialect.session()
                                        .engineSession()
                                        .requireTable(table.schema(), table.name())
                                        .getColumn(0)
                                        .getName());
        return dialect.translate(index.slice(0, table.endIndex())) + " (" + keys + ")";
    }
}
