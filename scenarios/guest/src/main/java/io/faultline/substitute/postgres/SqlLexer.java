package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.SqlToken.Type;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;

/// Splits SQL text into statements and [SqlToken]s by PostgreSQL's lexical rules, including nested
/// comments, escape strings and dollar quoting.
final class SqlLexer {

    private static final String OPERATOR_CHARACTERS = "+-*/<>=~!@#%^&|`?";

    private final String text;
    private int at;

    private SqlLexer(String text) {
        this.text = text;
    }

    static List<Clause> statements(String text) {
        return new SqlLexer(text).until('\0').split(";");
    }

    private Clause until(char close) {
        var tokens = new ArrayList<SqlToken>();
        for (skipBlanks(); peek(0) != close; skipBlanks()) {
            if (at >= text.length() || peek(0) == ')' || peek(0) == ']') {
                throw new SqlError("42601", "syntax error: unbalanced parentheses");
            }
            tokens.add(token());
        }
        at++;
        return new Clause(tokens);
    }

    private char peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : '\0';
    }

    private String take(IntPredicate accepts) {
        int start = at;
        while (at < text.length() && accepts.test(peek(0))) {
            at++;
        }
        return text.substring(start, at);
    }

    private boolean isAtComment() {
        return text.startsWith("--", at) || text.startsWith("/*", at);
    }

    private void skipBlanks() {
        for (take(Character::isWhitespace); isAtComment(); take(Character::isWhitespace)) {
            if (peek(0) == '-') {
                take(c -> c != '\n');
            } else {
                int depth = 0;
                do {
                    int change = text.startsWith("/*", at) ? 1 : text.startsWith("*/", at) ? -1 : 0;
                    depth += change;
                    at += change == 0 ? 1 : 2;
                } while (depth > 0 && at < text.length());
            }
        }
    }

    private SqlToken token() {
        char first = peek(0);
        if (first == '(' || first == '[') {
            at++;
            return first == '('
                    ? SqlToken.parentheses(until(')'))
                    : new SqlToken(Type.BRACKETS, "", until(']'));
        }
        if (first == '\'' || first == '"') {
            return new SqlToken(first == '"' ? Type.QUOTED : Type.STRING, quoted(false));
        }
        if ((first == 'e' || first == 'E') && peek(1) == '\'') {
            at++;
            return new SqlToken(Type.STRING, quoted(true));
        }
        if (Character.isLetter(first) || first == '_') {
            var word = take(c -> Character.isLetterOrDigit(c) || c == '_' || c == '$');
            return new SqlToken(Type.WORD, word.toLowerCase(Locale.ROOT));
        }
        if (Character.isDigit(first) || first == '.' && Character.isDigit(peek(1))) {
            return new SqlToken(Type.NUMBER, take(this::continuesNumber));
        }
        return first == '$' ? dollar() : new SqlToken(Type.SYMBOL, symbol());
    }

    private boolean continuesNumber(int c) {
        return Character.isLetterOrDigit(c)
                || c == '.'
                || c == '_'
                || (c == '+' || c == '-') && Character.toLowerCase(peek(-1)) == 'e';
    }

    private String quoted(boolean hasEscapes) {
        char quote = text.charAt(at++);
        var content = new StringBuilder();
        while (peek(0) != quote || peek(1) == quote) {
            if (at >= text.length()) {
                throw new SqlError("42601", "unterminated quoted string");
            }
            if (hasEscapes && peek(0) == '\\') {
                if (Character.isDigit(peek(1)) || "xuU".indexOf(peek(1)) >= 0) {
                    throw SqlError.unsupported("numeric escapes in strings");
                }
                int known = "bfnrt".indexOf(peek(1));
                content.append(known < 0 ? peek(1) : "\b\f\n\r\t".charAt(known));
                at += 2;
            } else {
                content.append(peek(0));
                at += peek(0) == quote ? 2 : 1;
            }
        }
        at++;
        return content.toString();
    }

    private SqlToken dollar() {
        at++;
        if (Character.isDigit(peek(0))) {
            return new SqlToken(Type.PARAMETER, take(Character::isDigit));
        }
        var tag = "$" + take(c -> c != '$') + "$";
        int start = at + 1;
        int end = text.indexOf(tag, start);
        if (end < 0) {
            throw new SqlError("42601", "unterminated dollar-quoted string");
        }
        at = end + tag.length();
        return new SqlToken(Type.STRING, text.substring(start, end));
    }

    private String symbol() {
        int start = at;
        if (OPERATOR_CHARACTERS.indexOf(peek(0)) < 0) {
            at += text.startsWith("::", at) ? 2 : 1;
        } else {
            take(c -> OPERATOR_CHARACTERS.indexOf(c) >= 0 && !isAtComment());
            while (at > start + 1 && (peek(-1) == '+' || peek(-1) == '-')) {
                at--;
            }
        }
        return text.substring(start, at);
    }
}
