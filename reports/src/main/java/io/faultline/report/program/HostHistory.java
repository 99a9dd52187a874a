package io.faultline.report.program;

import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogTemplate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Selects the earlier log lines of a host that explain a suspicious line in a failure report.
///
/// The line contains an identifier, such as a transaction id. The selection consists of the host's
/// last restart and, since then, the first and the last other message with an identifier of the
/// same form, and the first mention of each such identifier in the suspicious line.
final class HostHistory {

    private static final int MAX_TRACKED_IDENTIFIERS = 6;

    private final Line suspiciousLine;
    private final String identifier;
    private final String template;
    private final List<String> trackedIdentifiers;
    private final Set<String> seen = new HashSet<>(); // looked up, never iterated
    private final List<Line> firstOccurrences = new ArrayList<>();
    private Optional<Line> restartLine = Optional.empty();
    private Optional<Line> lastLine = Optional.empty();

    HostHistory(Line suspiciousLine, String identifier) {
        this.suspiciousLine = suspiciousLine;
        this.identifier = identifier;
        template = LogTemplate.of(suspiciousLine.text());
        trackedIdentifiers =
                Identifiers.similarTo(identifier, suspiciousLine.text()).stream()
                        .limit(MAX_TRACKED_IDENTIFIERS)
                        .toList();
    }

    void read(LogLine line) {
        if (line.entryIndex() >= suspiciousLine.entry()
                || !line.host().equals(suspiciousLine.host())) {
            return;
        }
        if (line.source() == Source.EVENT && line.text().equals(MergedLog.RESTARTED)) {
            restartLine = Optional.of(line.excerptAround(0));
            lastLine = Optional.empty();
            seen.clear();
            firstOccurrences.clear();
        } else if (line.source() == Source.OUTPUT
                && line.text().contains(Identifiers.firstTwoCharacters(identifier))) {
            add(line.messageExcerptAround(0));
        }
    }

    private void add(Line line) {
        var words = Identifiers.similarTo(identifier, line.text());
        if (words.isEmpty()) {
            return;
        }
        boolean isNew = seen.addAll(words.stream().filter(trackedIdentifiers::contains).toList());
        if (!LogTemplate.of(line.text()).equals(template)) {
            lastLine = Optional.of(line);
        } else if (words.contains(identifier)) {
            isNew |= seen.add(template);
        }
        if (isNew || firstOccurrences.isEmpty()) {
            firstOccurrences.add(line);
        }
    }

    /// The trace index of the last restart, or 0.
    int start() {
        return restartLine.map(Line::entry).orElse(0);
    }

    Stream<Line> lines() {
        return Stream.of(restartLine.stream(), firstOccurrences.stream(), lastLine.stream())
                .flatMap(it -> it);
    }
}
