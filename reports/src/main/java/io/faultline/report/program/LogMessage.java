package io.faultline.report.program;

import java.util.regex.Pattern;

/// Strips the timestamp, thread name and logger package from a program's log line, leaving the
/// level, logger and message. A line whose layout is not recognised is unchanged.
final class LogMessage {

    /// A timestamp and fields in brackets, such as the thread, followed by the level.
    private static final Pattern LINE_PREFIX =
            Pattern.compile(
                    "(?:[\\d\\s:.,+TZ-]++|\\[(?:[^\\[\\]]++|\\[[^\\[\\]]*+])*+])++"
                            + "(?=(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\\b)");

    /// The package of the logger that follows the level.
    private static final Pattern LOGGER_PACKAGE =
            Pattern.compile("([A-Z]{4,5}) ++(?:[a-z]\\w*+\\.)++(?=[A-Z][\\w$]*+ +[-:] )");

    private LogMessage() {}

    static String stripPrefix(String line) {
        var prefix = LINE_PREFIX.matcher(line);
        var message = prefix.lookingAt() ? line.substring(prefix.end()) : line;
        var logger = LOGGER_PACKAGE.matcher(message);
        return logger.lookingAt()
                ? logger.group(1) + " " + message.substring(logger.end())
                : message;
    }
}
