package io.faultline.report.program;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The severity of a log line. Programs use any log format, so it is inferred from the text.
enum Level {
    DEBUG("TRACE", "DEBUG", "FINEST", "FINER", "FINE"),
    INFO("INFO", "CONFIG"),
    WARN("WARN", "WARNING"),
    ERROR("ERROR", "SEVERE", "FATAL");

    /// The level is expected within this many characters.
    private static final int HEAD = 160;

    private static final List<Level> ALL = List.of(values());
    private static final Pattern FIELD = Pattern.compile("level\"?[=:] ?\"?([a-z]+)");
    private static final Pattern EXCEPTION =
            Pattern.compile("[a-z]\\.[A-Z][\\w$]*(?:Exception|Error)\\b|^Exception in thread");

    private final List<String> names;

    Level(String... names) {
        this.names = List.of(names);
    }

    /// The first level that a line names. A line that names only an exception is a warning.
    static Optional<Level> of(String line) {
        var head = Text.line(line.substring(0, Math.min(line.length(), HEAD)));
        return named(head)
                .or(() -> field(head))
                .or(() -> Optional.of(WARN).filter(_ -> namesException(head)));
    }

    private static Optional<Level> named(String head) {
        Level level = null;
        int first = head.length();
        for (var candidate : ALL) {
            for (var name : candidate.names) {
                int at = head.indexOf(name);
                if (at >= 0 && at < first && isWord(head, at, at + name.length())) {
                    first = at;
                    level = candidate;
                }
            }
        }
        return Optional.ofNullable(level);
    }

    private static boolean isWord(String text, int from, int to) {
        return (from == 0 || !Character.isJavaIdentifierPart(text.charAt(from - 1)))
                && (to == text.length() || !Character.isJavaIdentifierPart(text.charAt(to)));
    }

    /// As in `level=warn` or `"level":"warn"`.
    private static Optional<Level> field(String head) {
        if (!head.contains("level")) {
            return Optional.empty();
        }
        var field = FIELD.matcher(head);
        return field.find() ? named(field.group(1).toUpperCase(Locale.ROOT)) : Optional.empty();
    }

    private static boolean namesException(String head) {
        return (head.contains("Exception") || head.contains("Error"))
                && EXCEPTION.matcher(head).find();
    }

    boolean isProblem() {
        return this == WARN || this == ERROR;
    }
}
