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
    private int position;

    private SqlLexer(String text) {
        this.text = text;
    }

    static List<Clause> splitStatements(String text) {
        return new SqlLexer(text).readUntil('\0').split(";");
    }

    private Clause readUntil(char close) {
        var tokens = new ArrayList<SqlToken>();
        for (skipWhitespaceAndComments(); peek(0) != close; skipWhitespaceAndComments()) {
            if (position >= text.length() || peek(0) == ')' || peek(0) == ']') {
                throw new SqlError("42601", "syntax error: unbalanced parentheses");
            }
            tokens.add(readToken());
        }
        position++;
        return new Clause(tokens);
    }

    private char peek(int ahead) {
        return position + ahead < text.length() ? text.charAt(position + ahead) : '\0';
    }

    private String takeWhile(IntPredicate accepts) {
        int start = position;
        while (position < text.length() && accepts.test(peek(0))) {
            position++;
        }
        return text.substring(start, position);
    }

    private boolean isAtComment() {
        return text.startsWith("--", position) || text.startsWith("/*", position);
    }

    private void skipWhitespaceAndComments() {
        for (takeWhile(Character::isWhitespace);
                isAtComment();
                takeWhile(Character::isWhitespace)) {
            if (peek(0) == '-') {
                takeWhile(c -> c != '\n');
            } else {
                int depth = 0;
                do {
                    int change =
                            text.startsWith("/*", position)
                                    ? 1
                                    : text.startsWith("*/", position) ? -1 : 0;
                    depth += change;
                    position += change == 0 ? 1 : 2;
                } while (depth > 0 && position < text.length());
            }
        }
    }

    private SqlToken readToken() {
        char first = peek(0);
        if (first == '(' || first == '[') {
            position++;
            return first == '('
                    ? SqlToken.parenthesise(readUntil(')'))
                    : new SqlToken(Type.BRACKETS, "", readUntil(']'));
        }
        if (first == '\'' || first == '"') {
            return new SqlToken(first == '"' ? Type.QUOTED : Type.STRING, readQuoted(false));
        }
        if ((first == 'e' || first == 'E') && peek(1) == '\'') {
            position++;
            return new SqlToken(Type.STRING, readQuoted(true));
        }
        if (Character.isLetter(first) || first == '_') {
            var word = takeWhile(c -> Character.isLetterOrDigit(c) || c == '_' || c == '$');
            return new SqlToken(Type.WORD, word.toLowerCase(Locale.ROOT));
        }
        if (Character.isDigit(first) || first == '.' && Character.isDigit(peek(1))) {
            return new SqlToken(Type.NUMBER, takeWhile(this::continuesNumber));
        }
        return first == '$' ? readDollarToken() : new SqlToken(Type.SYMBOL, readSymbol());
    }

    private boolean continuesNumber(int c) {
        return Character.isLetterOrDigit(c)
                || c == '.'
                || c == '_'
                || (c == '+' || c == '-') && Character.toLowerCase(peek(-1)) == 'e';
    }

    private String readQuoted(boolean hasEscapes) {
        char quote = text.charAt(position++);
        var content = new StringBuilder();
        while (peek(0) != quote || peek(1) == quote) {
            if (position >= text.length()) {
                throw new SqlError("42601", "unterminated quoted string");
            }
            if (hasEscapes && peek(0) == '\\') {
                if (Character.isDigit(peek(1)) || "xuU".indexOf(peek(1)) >= 0) {
                    throw SqlError.unsupported("numeric escapes in strings");
                }
                int known = "bfnrt".indexOf(peek(1));
                content.append(known < 0 ? peek(1) : "\b\f\n\r\t".charAt(known));
                position += 2;
            } else {
                content.append(peek(0));
                position += peek(0) == quote ? 2 : 1;
            }
        }
        position++;
        return content.toString();
    }

    private SqlToken readDollarToken() {
        position++;
        if (Character.isDigit(peek(0))) {
            return new SqlToken(Type.PARAMETER, takeWhile(Character::isDigit));
        }
        var tag = "$" + takeWhile(c -> c != '$') + "$";
        int start = position + 1;
        int end = text.indexOf(tag, start);
        if (end < 0) {
            throw new SqlError("42601", "unterminated dollar-quoted string");
        }
        position = end + tag.length();
        return new SqlToken(Type.STRING, text.substring(start, end));
    }

    private String readSymbol() {
        int start = position;
        if (OPERATOR_CHARACTERS.indexOf(peek(0)) < 0) {
            position += text.startsWith("::", position) ? 2 : 1;
        } else {
            takeWhile(c -> OPERATOR_CHARACTERS.indexOf(c) >= 0 && !isAtComment());
            while (position > start + 1 && (peek(-1) == '+' || peek(-1) == '-')) {
                position--;
            }
        }
        return text.substring(start, position);
    }
}
