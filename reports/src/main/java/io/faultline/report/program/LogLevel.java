package io.faultline.report.program;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The severity of a log line. Programs use any log format, so it is inferred from the text.
enum LogLevel {
    DEBUG("TRACE", "DEBUG", "FINEST", "FINER", "FINE"),
    INFO("INFO", "CONFIG"),
    WARN("WARN", "WARNING"),
    ERROR("ERROR", "SEVERE", "FATAL");

    /// The level is expected within this many characters.
    private static final int HEAD = 160;

    private static final Map<String, LogLevel> BY_NAME =
            Stream.of(values())
                    .flatMap(level -> level.names.stream().map(name -> Map.entry(name, level)))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private static final Pattern FIELD = Pattern.compile("level\"?[=:] ?\"?([a-z]+)");
    private static final Pattern EXCEPTION =
            Pattern.compile("[a-z]\\.[A-Z][\\w$]*(?:Exception|Error)\\b|^Exception in thread");

    private final List<String> names;

    LogLevel(String... names) {
        this.names = List.of(names);
    }

    /// The first level that a line names. A line that names only an exception is a warning.
    static Optional<LogLevel> of(String line) {
        var head = Excerpts.line(line.substring(0, Math.min(line.length(), HEAD)));
        return named(head)
                .or(() -> field(head))
                .or(() -> Optional.of(WARN).filter(_ -> namesException(head)));
    }

    private static Optional<LogLevel> named(String head) {
        int start = 0;
        for (int i = 0; i <= head.length(); i++) {
            if (i == head.length() || !isWordPart(head.charAt(i))) {
                boolean isCandidate = i > start && Character.isUpperCase(head.charAt(i - 1));
                var level = isCandidate ? BY_NAME.get(head.substring(start, i)) : null;
                if (level != null) {
                    return Optional.of(level);
                }
                start = i + 1;
            }
        }
        return Optional.empty();
    }

    private static boolean isWordPart(char c) {
        return c == '_' || Character.isLetterOrDigit(c);
    }

    /// As in `level=warn` or `"level":"warn"`.
    private static Optional<LogLevel> field(String head) {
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
