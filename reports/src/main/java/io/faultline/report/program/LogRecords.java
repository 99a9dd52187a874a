package io.faultline.report.program;

import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogLevel;
import io.faultline.report.text.LogTemplate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Joins the lines of the merged log into records: a message, with its exception and any further
/// lines. A record is identified by the templates of its message and of its root cause, so one
/// message with two different causes counts as two kinds of record.
final class LogRecords implements Consumer<LogLine> {

    private static final String CAUSE_PREFIX = "Caused by: ";

    /// @param rootCause the innermost exception, unless that is the message itself
    record LogRecord(LogLine message, Optional<String> rootCause) {

        /// A hash of the templates, which is the same in every JVM.
        int templateHash() {
            return (LogTemplate.of(LogMessage.stripPrefix(Excerpts.truncateLine(message.text())))
                            + rootCause.map(LogTemplate::of).orElse(""))
                    .hashCode();
        }

        /// Python prints an exception after its frames.
        boolean awaitsPythonException() {
            return rootCause
                    .orElse(message.text())
                    .startsWith(LogClassifier.PYTHON_TRACEBACK_HEADER);
        }

        Evidence.Line toEvidenceLine() {
            var line = message.messageExcerptAround(0);
            return rootCause
                    .map(it -> line.withText(line.text() + "\n    " + Excerpts.truncateLine(it)))
                    .orElse(line);
        }
    }

    private final Consumer<LogRecord> recordConsumer;
    private final Map<String, LogRecord> openRecordsByHost = new LinkedHashMap<>();

    LogRecords(Consumer<LogRecord> recordConsumer) {
        this.recordConsumer = recordConsumer;
    }

    @Override
    public void accept(LogLine line) {
        if (line.source() == Source.EVENT) {
            recordConsumer.accept(new LogRecord(line, Optional.empty()));
            return;
        }
        var record = openRecordsByHost.get(line.host());
        if (record == null
                || !record.awaitsPythonException() && !isContinuation(record.message(), line)) {
            Optional.ofNullable(
                            openRecordsByHost.put(
                                    line.host(), new LogRecord(line, Optional.empty())))
                    .ifPresent(recordConsumer);
        } else if (line.text().startsWith(CAUSE_PREFIX)) {
            setRootCause(record, line.text().substring(CAUSE_PREFIX.length()));
        } else if (line.source() == Source.OUTPUT
                && (line.beginsWarningOrError() || record.awaitsPythonException())) {
            setRootCause(record, line.text());
        }
    }

    private void setRootCause(LogRecord record, String exception) {
        openRecordsByHost.put(
                record.message().host(), new LogRecord(record.message(), Optional.of(exception)));
    }

    /// A logger that names the level of each message prints the rest of a record without one.
    private static boolean isContinuation(LogLine message, LogLine line) {
        return line.source() == Source.CONTINUATION
                || line.time().nanos() - message.time().nanos() <= LogClassifier.SAME_RECORD_NANOS
                        && LogLevel.findIn(line.text()).isEmpty()
                        && LogLevel.findIn(message.text()).isPresent();
    }

    /// Passes on the last record of each host.
    void flush() {
        openRecordsByHost.values().forEach(recordConsumer);
        openRecordsByHost.clear();
    }
}
