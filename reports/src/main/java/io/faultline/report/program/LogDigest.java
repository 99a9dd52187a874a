package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.LogClassifier.Part;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogLevel;
import io.faultline.report.text.LogTemplate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Summarizes a log as its distinct [message templates][LogTemplate], each with its first line and
/// a count, so that the logs of two runs can be compared. Host and case are ignored. Stack frames
/// are left out, because they add nothing to their exception.
public final class LogDigest {

    /// The maximum number of templates. It bounds memory if log parameters contain no digits.
    private static final int MAX_TEMPLATES = 10_000;

    /// The lines with one template.
    public record Entry(Line first, LogLevel level, int count) {

        /// The first line, with the number of the others.
        public Line firstLineWithCount() {
            return first.withSimilarCount(count - 1);
        }
    }

    private final Map<String, Entry> entriesByTemplate = new LinkedHashMap<>();
    private final LogClassifier classifier = new LogClassifier();
    private int lineCount;

    /// Adds the next line of a stored log.
    ///
    /// @param host empty for a fault
    public void add(SimTime time, String host, String text) {
        var kind = classifier.classify(time, host, text);
        if (kind.part() != Part.FRAME) {
            add(new LogLine(lineCount++, time, host, kind.level(), Source.OUTPUT, text));
        }
    }

    void add(LogLine line) {
        var template = LogTemplate.of(line.text()).toLowerCase(Locale.ROOT);
        var known = entriesByTemplate.get(template);
        if (known != null) {
            entriesByTemplate.put(template, new Entry(known.first, known.level, known.count + 1));
        } else if (entriesByTemplate.size() < MAX_TEMPLATES) {
            entriesByTemplate.put(
                    template, new Entry(line.messageExcerptAround(0), line.level(), 1));
        }
    }

    /// The entries whose template another log lacks.
    public List<Entry> entriesNotIn(LogDigest other) {
        return entriesByTemplate.entrySet().stream()
                .filter(it -> !other.entriesByTemplate.containsKey(it.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
