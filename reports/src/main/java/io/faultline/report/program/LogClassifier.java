package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.text.LogLevel;

import java.util.HashMap;
import java.util.Map;

/// Infers the level of each line that a host prints, and recognises Java and Python stack traces.
/// The lines of a host must be passed in order, because a stack trace inherits the level of its
/// message.
public final class LogClassifier {

    static final String PYTHON_TRACEBACK_HEADER = "Traceback (most recent call last):";

    /// An exception that is printed within this many nanoseconds of a message belongs to it.
    static final long SAME_RECORD_NANOS = 1_000_000;

    /// The role of a line in a log record.
    public enum Part {
        MESSAGE,
        /// A `Caused by:` line.
        CAUSE,
        /// A stack frame, or another indented continuation.
        FRAME
    }

    /// The inferred properties of a line.
    public record Classification(LogLevel level, Part part) {}

    private record Previous(SimTime time, LogLevel level, boolean isInTraceback) {}

    private static final Previous NO_PREVIOUS_LINE =
            new Previous(SimTime.ZERO, LogLevel.INFO, false);

    private final Map<String, Previous> previousByHost =
            new HashMap<>(); // looked up, never iterated

    /// @param line without colour codes
    public Classification classify(SimTime time, String host, String line) {
        var before = previousByHost.getOrDefault(host, NO_PREVIOUS_LINE);
        var part = classifyPart(line, before);
        var level = part == Part.MESSAGE ? inferLevel(time, line, before) : before.level();
        boolean isInTraceback =
                line.startsWith(PYTHON_TRACEBACK_HEADER)
                        || before.isInTraceback() && part == Part.FRAME;
        previousByHost.put(host, new Previous(time, level, isInTraceback));
        return new Classification(level, part);
    }

    private static Part classifyPart(String line, Previous before) {
        if (line.startsWith("Caused by: ")) {
            return Part.CAUSE;
        }
        boolean isFrame =
                line.startsWith("\t")
                        || line.startsWith(" ")
                                && (before.isInTraceback()
                                        || line.stripLeading().startsWith("at "));
        return isFrame ? Part.FRAME : Part.MESSAGE;
    }

    private static LogLevel inferLevel(SimTime time, String line, Previous before) {
        var named = LogLevel.findIn(line);
        if (named.isPresent()) {
            return named.get();
        }
        if (!before.isInTraceback()
                && !line.startsWith(PYTHON_TRACEBACK_HEADER)
                && !LogLevel.namesException(line)) {
            return LogLevel.INFO;
        }
        boolean followsError =
                before.level() == LogLevel.ERROR
                        && time.nanos() - before.time().nanos() <= SAME_RECORD_NANOS;
        return followsError ? LogLevel.ERROR : LogLevel.WARN;
    }
}
