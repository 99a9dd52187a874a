package io.faultline.report.program;

import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.LogLine.Source;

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

    private final Line target;
    private final String identifier;
    private final String template;
    private final List<String> trackedIdentifiers;
    private final Set<String> seen = new HashSet<>(); // looked up, never iterated
    private final List<Line> firstOccurrences = new ArrayList<>();
    private Optional<Line> restart = Optional.empty();
    private Optional<Line> last = Optional.empty();

    HostHistory(Line target, String identifier) {
        this.target = target;
        this.identifier = identifier;
        template = LogTemplate.of(target.text());
        trackedIdentifiers =
                Identifiers.similarTo(identifier, target.text()).stream()
                        .limit(MAX_TRACKED_IDENTIFIERS)
                        .toList();
    }

    void read(LogLine line) {
        if (line.entry() >= target.entry() || !line.host().equals(target.host())) {
            return;
        }
        if (line.source() == Source.EVENT && line.text().equals(MergedLog.RESTARTED)) {
            restart = Optional.of(line.excerpt(0));
            last = Optional.empty();
            seen.clear();
            firstOccurrences.clear();
        } else if (line.source() == Source.OUTPUT
                && line.text().contains(Identifiers.prefix(identifier))) {
            add(line.message(0));
        }
    }

    private void add(Line line) {
        var words = Identifiers.similarTo(identifier, line.text());
        if (words.isEmpty()) {
            return;
        }
        boolean isNew = seen.addAll(words.stream().filter(trackedIdentifiers::contains).toList());
        if (!LogTemplate.of(line.text()).equals(template)) {
            last = Optional.of(line);
        } else if (words.contains(identifier)) {
            isNew |= seen.add(template);
        }
        if (isNew || firstOccurrences.isEmpty()) {
            firstOccurrences.add(line);
        }
    }

    /// The trace index of the last restart, or 0.
    int start() {
        return restart.map(Line::entry).orElse(0);
    }

    Stream<Line> lines() {
        return Stream.of(restart.stream(), firstOccurrences.stream(), last.stream())
                .flatMap(it -> it);
    }
}
