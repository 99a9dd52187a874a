package io.faultline.report.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The severity of a log line. Programs use any log format, so it is inferred from the text.
public enum LogLevel {
    DEBUG("TRACE", "DEBUG", "FINEST", "FINER", "FINE"),
    INFO("INFO", "CONFIG"),
    WARN("WARN", "WARNING"),
    ERROR("ERROR", "SEVERE", "FATAL", "CRITICAL", "PANIC");

    /// The level is expected within this many characters.
    private static final int PREFIX_LENGTH = 160;

    private static final Map<String, LogLevel> BY_NAME =
            Stream.of(values())
                    .flatMap(level -> level.names.stream().map(name -> Map.entry(name, level)))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private static final Pattern LEVEL_FIELD = Pattern.compile("level\"?[=:] ?\"?([a-z]+)");
    private static final Pattern LEVEL_ABBREVIATION =
            Pattern.compile("\\d[^|#*]{0,30}?\\d:\\d\\d:\\d\\d\\.\\d+ ([DWEC] \\||[#.]) ");
    private static final Pattern EXCEPTION_NAME =
            Pattern.compile("[a-z]\\.[A-Z][\\w$]*(?:Exception|Error)\\b|^Exception in thread");

    private static final Pattern SYSLOG_NAME =
            Pattern.compile("\\[(?:\\w+:)?(warn|error|crit|alert|emerg)] ");

    private final List<String> names;

    LogLevel(String... names) {
        this.names = List.of(names);
    }

    /// The first level that a line names.
    public static Optional<LogLevel> findIn(String line) {
        var head = linePrefix(line);
        return fromName(head)
                .or(() -> fromLevelField(head))
                .or(() -> fromAbbreviation(head))
                .or(() -> fromSyslogName(head));
    }

    /// Whether a line names the level of an error.
    public static boolean namesErrorLevel(String line) {
        return findIn(line).equals(Optional.of(ERROR));
    }

    private static String linePrefix(String line) {
        return Printable.sanitize(line.substring(0, Math.min(line.length(), PREFIX_LENGTH)));
    }

    /// The single characters of etcd 3.4 and of Redis, which follow the timestamp.
    private static Optional<LogLevel> fromAbbreviation(String head) {
        var abbreviation = LEVEL_ABBREVIATION.matcher(head);
        if (!abbreviation.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (abbreviation.group(1)) {
                    case "D |", "." -> DEBUG;
                    case "W |", "#" -> WARN;
                    default -> ERROR;
                });
    }

    /// As in nginx's `[emerg]` and Apache's `[core:warn]`.
    private static Optional<LogLevel> fromSyslogName(String head) {
        var name = SYSLOG_NAME.matcher(head);
        return name.find()
                ? Optional.of(name.group(1).equals("warn") ? WARN : ERROR)
                : Optional.empty();
    }

    private static Optional<LogLevel> fromName(String head) {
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
    private static Optional<LogLevel> fromLevelField(String head) {
        if (!head.contains("level")) {
            return Optional.empty();
        }
        var field = LEVEL_FIELD.matcher(head);
        return field.find() ? fromName(field.group(1).toUpperCase(Locale.ROOT)) : Optional.empty();
    }

    public static boolean namesException(String line) {
        var head = linePrefix(line);
        return (head.contains("Exception") || head.contains("Error"))
                && EXCEPTION_NAME.matcher(head).find();
    }

    /// Whether it is a warning or an error.
    public boolean isWarningOrError() {
        return this == WARN || this == ERROR;
    }
}
