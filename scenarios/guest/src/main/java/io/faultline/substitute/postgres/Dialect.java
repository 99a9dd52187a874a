package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.SqlToken.Type;

import org.h2.value.TypeInfo;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Translates SQL expressions, types and queries token by token from PostgreSQL's dialect into that
/// of H2, the engine behind the PostgreSQL substitute.
record Dialect(SqlSession session, List<BoundValue> parameters) {

    /// H2 would reject other operators, or read them as something else.
    private static final Set<String> SUPPORTED_SYMBOLS =
            Set.of(", . + - * / % = < > <= >= <> != || ~ ~* !~ !~*".split(" "));

    /// A type in H2's dialect.
    ///
    /// @param endIndex the index of the first token after it
    record TypeName(String sql, int endIndex) {}

    static String quoteIdentifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    static String quoteLiteral(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    static String castSql(String expression, TypeInfo type) {
        return "CAST(" + expression + " AS " + type.getSQL(0) + ")";
    }

    String translate(Clause clause) {
        var out = new ArrayList<String>();
        int at = 0;
        while (at < clause.size()) {
            at = translateNext(clause, at, out);
        }
        return String.join(" ", out);
    }

    /// Translates what begins at an index, and returns the index after it.
    private int translateNext(Clause clause, int at, List<String> out) {
        var token = clause.get(at);
        if (token.type() == Type.WORD) {
            return translateWord(clause, at, out);
        }
        if (token.type() == Type.STRING
                && token.text().startsWith("\\x")
                && clause.matchesAt(at + 1, "::", "bytea")) {
            out.add("X" + quoteLiteral(token.text().substring(2)));
            return at + 3;
        }
        if (token.isKeywordOrSymbol("::")) {
            return translatePostfixCast(clause, at, out);
        }
        if (token.type() == Type.STRING
                && token.text().startsWith("{")
                && clause.matchesAt(at + 1, "::")) {
            var type = type(clause, at + 2);
            if (type.sql().endsWith("ARRAY")) {
                out.add("CAST(" + arrayLiteral(token.text()) + " AS " + type.sql() + ")");
                return type.endIndex();
            }
        }
        out.add(
                switch (token.type()) {
                    case QUOTED -> quoteIdentifier(token.text());
                    case STRING -> quoteLiteral(token.text());
                    case PARAMETER -> translateParameter(Integer.parseInt(token.text()));
                    case PARENTHESES -> "(" + translate(token.nestedTokens()) + ")";
                    case BRACKETS -> "[" + translate(token.nestedTokens()) + "]";
                    case SYMBOL -> translateSymbol(token.text());
                    default -> token.text();
                });
        return at + 1;
    }

    static String arrayLiteral(String text) {
        return TextFormat.readArray(text, PgType.TEXT, null).getSQL(0);
    }

    private static String translateSymbol(String text) {
        return switch (text) {
            case "~~" -> "LIKE";
            case "~~*" -> "ILIKE";
            case "!~~" -> "NOT LIKE";
            case "!~~*" -> "NOT ILIKE";
            default -> {
                if (!SUPPORTED_SYMBOLS.contains(text)) {
                    throw SqlError.unsupported("the operator " + text);
                }
                yield text;
            }
        };
    }

    private String translateParameter(int number) {
        if (number < 1 || number > parameters.size()) {
            throw new SqlError("42P02", "there is no parameter $" + number);
        }
        var type = parameters.get(number - 1).type();
        return type.isEmpty() ? "?" + number : "CAST(?" + number + " AS " + type + ")";
    }

    private int translateWord(Clause clause, int at, List<String> out) {
        var word = clause.get(at).text();
        var next = clause.get(at + 1);
        if (clause.matchesAt(at, "pg_catalog", ".")) {
            return at + 2;
        }
        boolean isCatalog = clause.matchesAt(at - 2, "pg_catalog", ".");
        if (clause.matchesAt(at - 1, ".") && !isCatalog) {
            out.add(quoteIdentifier(word));
            return at + 1;
        }
        if (word.startsWith("pg_")
                && !next.isKeywordOrSymbol(".")
                && !SqlFunctions.METHOD_NAMES_BY_FUNCTION.containsKey(word)) {
            var relation = new SystemCatalog(session).relationAsSubquery(word);
            if (relation.isPresent()) {
                int end = next.isParentheses() ? at + 2 : at + 1;
                out.add(relation.get() + (clause.hasAliasAt(end) ? "" : " " + word));
                return end;
            }
            if (isCatalog
                    || next.isParentheses()
                    || clause.matchesAt(at - 1, "from")
                    || clause.matchesAt(at - 1, "join")) {
                throw SqlError.unsupported(word);
            }
        }
        if (next.isParentheses()) {
            return translateCall(word, next.nestedTokens(), at, out);
        }
        if (word.equals("interval")
                && next.type() == Type.STRING
                && !isIntervalField(clause.get(at + 2))) {
            out.add(translateInterval(quoteLiteral(next.text())));
            return at + 2;
        }
        out.add(
                switch (word) {
                    case "current_user", "session_user" ->
                            SqlFunctions.qualifiedName("session_role") + "()";
                    case "current_timestamp" -> SqlFunctions.qualifiedName("now") + "()";
                    case "current_catalog" -> SqlFunctions.qualifiedName("current_database") + "()";
                    default -> word;
                });
        return at + 1;
    }

    private static boolean isIntervalField(SqlToken token) {
        return List.of("year", "month", "day", "hour", "minute", "second").stream()
                .anyMatch(token::isKeywordOrSymbol);
    }

    /// A word before parentheses, which is a function unless it is a keyword.
    private int translateCall(String word, Clause arguments, int at, List<String> out) {
        if (word.equals("operator")) {
            out.add(translateSymbol(arguments.get(arguments.size() - 1).text()));
        } else if (word.equals("cast")) {
            int as = arguments.findKeywords("as");
            var type = type(arguments, as + 1).sql();
            var operand = translate(arguments.slice(0, as));
            out.add(
                    type.equals(PgType.INTERVAL.h2Name())
                            ? translateInterval(operand)
                            : "CAST(" + operand + " AS " + type + ")");
        } else if ((word.equals("any") || word.equals("all"))
                && arguments.size() == 1
                && arguments.get(0).type() == Type.STRING) {
            out.add(word + "(" + arrayLiteral(arguments.get(0).text()) + ")");
        } else if ((word.equals("nextval") || word.equals("currval"))
                && arguments.get(0).type() == Type.STRING) {
            var name = SqlLexer.splitStatements(arguments.get(0).text()).getFirst().tableAt(0);
            var schema = name.schema().isEmpty() ? "" : quoteLiteral(name.schema()) + ", ";
            out.add(word + "(" + schema + quoteLiteral(name.name()) + ")");
        } else if (SqlFunctions.METHOD_NAMES_BY_FUNCTION.containsKey(word)) {
            out.add(SqlFunctions.qualifiedName(word) + "(" + translate(arguments) + ")");
        } else {
            out.add(word);
            return at + 1;
        }
        return at + 2;
    }

    private int translatePostfixCast(Clause clause, int at, List<String> out) {
        var type = type(clause, at + 1);
        if (type.sql().equals(PgType.INTERVAL.h2Name())) {
            var operand = clause.get(at - 1);
            if (operand.isName()
                    || operand.isParentheses()
                            && clause.get(at - 2).isName()
                            && !clause.matchesAt(at - 2, "select")) {
                throw SqlError.unsupported("::interval after a column or function");
            }
            out.add(translateInterval(out.removeLast()));
        } else if (!type.sql().equals("regclass") && !type.sql().equals("regproc")) {
            out.add(":: " + type.sql());
        }
        return type.endIndex();
    }

    private static String translateInterval(String text) {
        return SqlFunctions.qualifiedName("to_interval") + "(" + text + ")";
    }

    /// Reads the type that begins at an index.
    TypeName type(Clause clause, int start) {
        int at = clause.skipKeywords(start, "pg_catalog", ".");
        var name =
                clause.get(at).type() == Type.QUOTED
                        ? quoteIdentifier(clause.get(at).text())
                        : clause.get(at).text();
        at++;
        if (clause.matchesAt(at, "varying") || clause.matchesAt(at, "precision")) {
            name = name + " " + clause.get(at++).text();
        } else if (clause.matchesAt(at, ".")) {
            name = name + "." + quoteIdentifier(clause.get(at + 1).text());
            at += 2;
        }
        var modifier =
                clause.get(at).isParentheses()
                        ? "(" + translate(clause.get(at++).nestedTokens()) + ")"
                        : "";
        boolean hasZone =
                clause.matchesAt(at, "with", "time", "zone") || name.equals("timestamptz");
        at =
                clause.skipKeywords(
                        clause.skipKeywords(at, "with", "time", "zone"), "without", "time", "zone");
        var sql =
                switch (name) {
                    case "text", "json", "jsonb", "interval", "bytea" ->
                            PgType.valueOf(name.toUpperCase(Locale.ROOT)).h2Name();
                    case "timestamp", "timestamptz", "time" ->
                            name.replace("tz", "")
                                    + (modifier.isEmpty() ? "(6)" : modifier)
                                    + (hasZone ? " WITH TIME ZONE" : "");
                    case "smallserial", "serial2" -> "SMALLINT GENERATED BY DEFAULT AS IDENTITY";
                    case "serial", "serial4" -> "INTEGER GENERATED BY DEFAULT AS IDENTITY";
                    case "bigserial", "serial8" -> "BIGINT GENERATED BY DEFAULT AS IDENTITY";
                    default -> name + modifier;
                };
        boolean isArray = clause.get(at).type() == Type.BRACKETS || clause.matchesAt(at, "array");
        return isArray ? new TypeName(sql + " ARRAY", at + 1) : new TypeName(sql, at);
    }
}
