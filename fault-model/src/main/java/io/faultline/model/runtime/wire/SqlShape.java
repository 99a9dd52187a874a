package io.faultline.model.runtime.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An SQL statement without its values, comments and lists of columns. It only splits tokens, so it
/// accepts any dialect and a truncated text.
final class SqlShape {
    private static final String VALUE = "?";
    private static final Set<String> CHANGES = Set.of("INSERT", "UPDATE", "DELETE", "MERGE");
    private static final Set<String> READS =
            Set.of(
                    "SELECT",
                    "SHOW",
                    "SET",
                    "RESET",
                    "BEGIN",
                    "START",
                    "COMMIT",
                    "END",
                    "ROLLBACK",
                    "SAVEPOINT",
                    "RELEASE",
                    "DISCARD",
                    "DEALLOCATE",
                    "EXPLAIN",
                    "USE",
                    "LISTEN",
                    "UNLISTEN",
                    "DECLARE",
                    "FETCH",
                    "CLOSE",
                    "VALUES",
                    "WITH");
    private static final Set<String> KEYWORDS =
            Set.of("INTO", "FROM", "WHERE", "SET", "AND", "OR", "IN", "VALUES");

    /// An identifier with more digits is generated, like the names of savepoints.
    private static final int MAX_DIGITS = 2;

    private final String text;
    private final List<String> tokens = new ArrayList<>();

    SqlShape(String text) {
        this.text = text;
        int at = 0;
        while (at < text.length()) {
            at = readToken(at);
        }
    }

    /// The first word in upper case; empty for an empty statement.
    private String verb() {
        return tokens.isEmpty() ? "" : tokens.getFirst();
    }

    /// The verb that decides whether a transaction is open afterwards. A query may have several
    /// statements, and a rollback to a savepoint ends no transaction.
    String transactionVerb() {
        if (IntStream.range(1, tokens.size())
                .anyMatch(i ->
                        ";".equals(tokens.get(i - 1))
                                && "COMMIT".equalsIgnoreCase(tokens.get(i)))) {
            return "COMMIT";
        }
        return "ROLLBACK".equals(verb()) && tokens.stream().anyMatch("TO"::equalsIgnoreCase)
                ? "SAVEPOINT"
                : verb();
    }

    boolean isWrite() {
        return !READS.contains(verb())
                || IntStream.range(1, tokens.size())
                        .anyMatch(i ->
                                CHANGES.contains(tokens.get(i).toUpperCase(Locale.ROOT))
                                        && List.of("(", ")", ";").contains(tokens.get(i - 1)));
    }

    /// @return the position after the token
    private int readToken(int at) {
        char first = text.charAt(at);
        if (text.startsWith("/*", at)) {
            return endOf("*/", at + 2);
        }
        if (first == '\'' || text.startsWith("$$", at)) {
            addValue();
            return first == '$' ? endOf("$$", at + 2) : endOfString(at + 1);
        }
        int end = at + 1;
        if (isWordPart(first)) {
            while (end < text.length() && isWordPart(text.charAt(end))) {
                end++;
            }
            addWord(text.substring(at, end).replace("\"", "").replace("`", ""));
        } else if (first > ' ') {
            while (isOperator(first) && end < text.length() && isOperator(text.charAt(end))) {
                end++;
            }
            tokens.add(text.substring(at, end));
        }
        return end;
    }

    private static boolean isOperator(char c) {
        return "<>=!:|".indexOf(c) >= 0;
    }

    private static boolean isWordPart(char c) {
        return Character.isLetterOrDigit(c) || "_$.?\"`".indexOf(c) >= 0;
    }

    private int endOf(String delimiter, int from) {
        int found = text.indexOf(delimiter, from);
        return found < 0 ? text.length() : found + delimiter.length();
    }

    private int endOfString(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '\'') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    private void addWord(String word) {
        var upper = word.toUpperCase(Locale.ROOT);
        if (word.isEmpty()
                || !Character.isLetter(word.charAt(0)) && word.charAt(0) != '_'
                || word.chars().filter(Character::isDigit).count() > MAX_DIGITS
                || List.of("TRUE", "FALSE").contains(upper)) {
            addValue();
        } else {
            tokens.add(tokens.isEmpty() || KEYWORDS.contains(upper) ? upper : word);
        }
    }

    /// A list of values counts as one, and so does a negative number or a string with a doubled
    /// quote.
    private void addValue() {
        if (endsWith("=", "-") || endsWith(",", "-") || endsWith("(", "-")) {
            tokens.removeLast();
        }
        if (endsWith(VALUE, ",")) {
            tokens.removeLast();
        } else if (!endsWith(VALUE)) {
            tokens.add(VALUE);
        }
    }

    private boolean endsWith(String... last) {
        return tokens.subList(Math.max(0, tokens.size() - last.length), tokens.size())
                .equals(List.of(last));
    }

    @Override
    public String toString() {
        var shown = new ArrayList<>(tokens);
        if (endsWith(";")) {
            shown.removeLast();
        }
        if ("SELECT".equals(verb()) && shown.contains("FROM")) {
            shown.subList(1, shown.indexOf("FROM")).clear();
        }
        boolean hasColumns = List.of("INSERT", "REPLACE", "CREATE").contains(verb());
        return shown.stream()
                .takeWhile(it -> !hasColumns || !List.of("(", "VALUES").contains(it))
                .collect(Collectors.joining(" "))
                .replace("( ", "(")
                .replace(" )", ")")
                .replace(" ,", ",");
    }
}
