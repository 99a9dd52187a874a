package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogTemplate;
import io.faultline.report.text.Quantity;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the hosts that printed one kind of line in step with the clients' writes, and stopped
/// although the writes went on. A worker that has stopped working logs no error.
final class SilentHosts {

    /// The fewest steps that show a pattern, and the most writes for each.
    private static final int MIN_STEPS = 5;

    private static final int MAX_WRITES_PER_STEP = 4;

    /// A silence counts if this many lines were due in it.
    private static final int MIN_MISSED_LINES = 3;

    private static final int MAX_SERIES = 10_000;
    private static final int MAX_SHOWN = 2;

    /// @param burstCount how many of its lines were the first since a write; a burst is one step
    private record Series(int first, LogLine lastLine, int lineCount, int burstCount) {}

    private final SimTime failureTime;
    private final Set<String> clients;

    /// The trace indices of the acknowledgements before the failure, in order.
    private final List<Integer> acknowledgementEntries;

    /// By host and template.
    private final Map<List<String>, Series> series = new LinkedHashMap<>();

    SilentHosts(ProgramRun run, SimTime failureTime) {
        this.failureTime = failureTime;
        clients = run.calls().stream().map(ClientCall::client).collect(Collectors.toSet());
        acknowledgementEntries =
                run.calls().stream()
                        .filter(it ->
                                it.requestsChange()
                                        && it.status() == ClientCall.Status.OK
                                        && !run.endTime(it).isAfter(failureTime))
                        .map(it -> it.endIndex().orElseThrow())
                        .sorted()
                        .toList();
    }

    void read(LogLine line) {
        if (line.source() != Source.OUTPUT
                || line.level().isWarningOrError()
                || clients.contains(line.host())
                || line.time().isAfter(failureTime)) {
            return;
        }
        var key = List.of(line.host(), LogTemplate.of(line.text()));
        if (series.size() < MAX_SERIES || series.containsKey(key)) {
            series.merge(
                    key,
                    new Series(line.entryIndex(), line, 1, 1),
                    (before, _) -> extendSeries(before, line));
        }
    }

    private Series extendSeries(Series before, LogLine line) {
        boolean isStep =
                countWritesAfter(before.lastLine.entryIndex())
                        > countWritesAfter(line.entryIndex());
        return new Series(
                before.first, line, before.lineCount + 1, before.burstCount + (isStep ? 1 : 0));
    }

    /// Each host is judged by its most regular line.
    Stream<Line> silenceLines() {
        var usual = new LinkedHashMap<String, Series>();
        series.values()
                .forEach(it ->
                        usual.merge(
                                it.lastLine.host(),
                                it,
                                (one, other) -> other.burstCount > one.burstCount ? other : one));
        return usual.values().stream()
                .filter(this::hasFallenSilent)
                .limit(MAX_SHOWN)
                .map(this::describeSilence);
    }

    private boolean hasFallenSilent(Series lines) {
        int during = countWritesAfter(lines.first) - countWritesAfter(lines.lastLine.entryIndex());
        int after = countWritesAfter(lines.lastLine.entryIndex());
        return lines.burstCount >= MIN_STEPS
                && during <= MAX_WRITES_PER_STEP * lines.burstCount
                && (long) after * lines.burstCount >= (long) MIN_MISSED_LINES * during;
    }

    private int countWritesAfter(int entry) {
        int position = Collections.binarySearch(acknowledgementEntries, entry);
        return acknowledgementEntries.size() - (position < 0 ? -1 - position : position + 1);
    }

    private Line describeSilence(Series lines) {
        var last = lines.lastLine.messageExcerptAround(0);
        return last.withText(
                "fell silent: the last of %s like '%s', although %s followed"
                        .formatted(
                                Quantity.count(lines.lineCount, "line"),
                                last.text(),
                                Quantity.count(
                                        countWritesAfter(last.entry()), "acknowledged write")));
    }
}
