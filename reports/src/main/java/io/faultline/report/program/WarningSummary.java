package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogLevel;
import io.faultline.report.text.LogTemplate;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Selects the warnings and errors to show from the programs' logs around a violation. Lines of one
/// host with the same [LogTemplate] are grouped. Errors are kept first, then a few one-off warnings
/// of the hosts that the violation names, then the warnings closest in time to the focus.
final class WarningSummary {

    private static final int MAX_SHOWN = 15;
    private static final int MAX_RARE_WARNINGS = 5;
    private static final int MAX_WARNINGS_WITH_ID = 30;
    private static final int MAX_GROUPS = 10_000;

    /// @param line the member that is closest to the focus
    private record Group(Line line, LogLevel level, int count) {}

    private final Map<List<String>, Group> groups = new LinkedHashMap<>();
    private final SimTime from;
    private final SimTime to;
    private final SimTime focusTime;
    private final Set<String> suspectHosts;
    private final NearestInTime<Line> warningsWithId;
    private int ungroupedCount;

    /// @param suspectHosts the hosts that the violation names
    WarningSummary(SimTime from, SimTime to, SimTime focusTime, Set<String> suspectHosts) {
        this.suspectHosts = suspectHosts;
        this.from = from;
        this.to = to;
        this.focusTime = focusTime;
        warningsWithId = new NearestInTime<>(focusTime, MAX_WARNINGS_WITH_ID);
    }

    void read(LogLine line) {
        if (!line.beginsWarningOrError() || line.time().isBefore(from) || line.time().isAfter(to)) {
            return;
        }
        if (line.source() == Source.OUTPUT && suspectHosts.contains(line.host())) {
            var message = line.messageExcerptAround(0);
            Identifiers.trailingIdentifier(message.text())
                    .ifPresent(_ -> warningsWithId.add(line.time(), message));
        }
        // When a host is down, connections fail on all others; these must not crowd out their
        // output.
        var host =
                line.source() == Source.EVENT
                                && line.text().startsWith(MergedLog.CONNECTION_FAILURE_PREFIX)
                        ? ""
                        : line.host();
        var key = List.of(host, LogTemplate.of(line.text()));
        if (groups.size() < MAX_GROUPS || groups.containsKey(key)) {
            groups.merge(
                    key, new Group(line.messageExcerptAround(0), line.level(), 1), this::merge);
        } else {
            ungroupedCount++;
        }
    }

    private Group merge(Group earlier, Group later) {
        var closer = nanosFromFocus(later) < nanosFromFocus(earlier) ? later : earlier;
        return new Group(closer.line(), closer.level(), earlier.count() + 1);
    }

    private long nanosFromFocus(Group group) {
        return Math.abs(group.line().time().nanos() - focusTime.nanos());
    }

    /// Warnings of an accused host that end in an identifier.
    List<Line> warningsWithId() {
        return warningsWithId.inInsertionOrder();
    }

    /// Warnings that an accused host printed only once, the closest to the focus first.
    private List<Line> rareWarnings() {
        return groups.values().stream()
                .filter(it -> it.count() == 1 && suspectHosts.contains(it.line().host()))
                .sorted(Comparator.comparingLong(this::nanosFromFocus))
                .limit(MAX_RARE_WARNINGS)
                .map(Group::line)
                .toList();
    }

    /// @param shown lines that appear elsewhere, and are left out here
    Lines linesExcluding(Lines shown) {
        var entries = shown.lines().stream().map(Line::entry).toList();
        var all =
                groups.values().stream()
                        .filter(group ->
                                group.count() > 1 || !entries.contains(group.line().entry()))
                        .toList();
        var rare = rareWarnings();
        var kept =
                all.stream()
                        .sorted(
                                Comparator.comparing(Group::level)
                                        .reversed()
                                        .thenComparing(group -> !rare.contains(group.line()))
                                        .thenComparingLong(this::nanosFromFocus))
                        .limit(MAX_SHOWN)
                        .map(group -> group.line().withSimilarCount(group.count() - 1))
                        .sorted(Comparator.comparingInt(Line::entry))
                        .toList();
        return new Lines(kept, all.size() - kept.size() + ungroupedCount);
    }
}
