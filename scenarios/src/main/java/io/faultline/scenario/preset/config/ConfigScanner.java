package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;

import java.util.function.IntPredicate;

/// A character scanner for the hand-written configuration file parsers. Tracks line and column for
/// error messages.
final class ConfigScanner {

    /// Returned by [#peek] at the end of the text.
    static final int END_OF_TEXT = -1;

    private final ConfigFile file;
    private final String text;
    private int position;
    private int line;
    private int lineStartOffset;

    ConfigScanner(ConfigFile file) {
        this(file, file.text(), 1);
    }

    /// Scans a fragment of a file that begins on the given line.
    ConfigScanner(ConfigFile file, String text, int line) {
        this.file = file;
        this.text = text;
        this.line = line;
    }

    int peek() {
        return position < text.length() ? text.charAt(position) : END_OF_TEXT;
    }

    boolean isAtEnd() {
        return peek() == END_OF_TEXT;
    }

    boolean isAtLineEnd() {
        return isAtEnd() || peek() == '\n';
    }

    boolean isAtAny(String characters) {
        return !isAtEnd() && characters.indexOf(peek()) >= 0;
    }

    boolean isAt(String prefix) {
        return text.startsWith(prefix, position);
    }

    /// Whether a character occurs again after the current one.
    boolean occursLater(int c) {
        return text.indexOf(c, position + 1) >= 0;
    }

    char next() {
        if (isAtEnd()) {
            throw errorHere("unexpected end of file");
        }
        char c = text.charAt(position++);
        if (c == '\n') {
            line++;
            lineStartOffset = position;
        }
        return c;
    }

    /// Consumes a prefix if it is there.
    boolean tryConsume(String prefix) {
        if (!isAt(prefix)) {
            return false;
        }
        prefix.chars().forEach(_ -> next());
        return true;
    }

    String takeWhile(IntPredicate test) {
        int from = position;
        while (!isAtEnd() && test.test(peek())) {
            next();
        }
        return text.substring(from, position);
    }

    void skipBlanks() {
        takeWhile(c -> c != '\n' && Character.isWhitespace(c));
    }

    String takeRestOfLine() {
        return takeWhile(c -> c != '\n');
    }

    /// Reads the string whose opening quote is here. A backslash escapes the next character.
    String readQuoted() {
        var start = place();
        char quote = next();
        var value = new StringBuilder();
        while (peek() != quote) {
            tryConsume("\\");
            if (isAtEnd()) {
                throw new ConfigException(start, "this quote is never closed");
            }
            value.append(next());
        }
        next();
        return value.toString();
    }

    void expect(String token) {
        if (!tryConsume(token)) {
            throw expectedButFoundError("'" + token + "'");
        }
    }

    Place place() {
        return file.place(line, position - lineStartOffset + 1);
    }

    ConfigException expectedButFoundError(String what) {
        var found =
                isAtEnd()
                        ? "the end of the file"
                        : isAtLineEnd()
                                ? "the end of the line"
                                : peek() > ' ' && peek() <= '~'
                                        ? "'" + (char) peek() + "'"
                                        : "U+%04X".formatted(peek());
        return errorHere("expected " + what + ", but found " + found);
    }

    private ConfigException errorHere(String message) {
        return new ConfigException(place(), message);
    }
}
