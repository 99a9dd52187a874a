package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.Quantity;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Correlates a warning on the failing host with the log lines of another host that probably caused
/// it. The link is an identifier at the end of the warning, such as a log position or a request id,
/// that the other host logged earlier.
///
/// @param identifier the last word of the warning
/// @param lines the [history][HostHistory] of both hosts, the other host's roles, and the warning
record RelatedLines(String identifier, Lines lines) {

    private static final int MAX_ROLE_LINES = 3;

    /// Shorter ranges occur by coincidence.
    private static final int MIN_DISTINCTIVE_COUNT = 3;

    /// How many lines the other host may have logged while it sent what caused the warning.
    private static final int MAX_LINES_WHILE_SENDING = 3;

    private static final Duration MAX_SENDING_TIME = Duration.ofMillis(10);

    /// A warning, and the last line about its identifier from a host that did not warn likewise.
    private static final class Lead {
        private final Line warning;
        private final String identifier;
        private final Map<String, Line> lastLineByHost = new LinkedHashMap<>();
        private final List<String> otherWarningHosts = new ArrayList<>();

        Lead(Line warning, String identifier) {
            this.warning = warning;
            this.identifier = identifier;
        }

        void read(LogLine line) {
            if (!isOutputBeforeWarning(line) || line.host().equals(warning.host())) {
                return;
            }
            int at = Mentions.indexOfWord(line.text(), identifier, 0);
            if (at >= 0 && !otherWarningHosts.contains(line.host())) {
                var message = line.messageExcerptAround(at);
                if (message.text().equals(warning.text())) {
                    otherWarningHosts.add(line.host());
                    lastLineByHost.remove(line.host());
                } else {
                    lastLineByHost.put(line.host(), message);
                }
            }
        }

        boolean isOutputBeforeWarning(LogLine line) {
            return line.entryIndex() < warning.entry() && line.source() == Source.OUTPUT;
        }

        Optional<Line> originLine() {
            return lastLineByHost.values().stream().max(Comparator.comparingInt(Line::entry));
        }
    }

    /// Follows the first of the warnings that another host has led up to.
    ///
    /// @param since a warning is preferred if the other host's line is no older than this
    static Optional<RelatedLines> of(ProgramRun run, List<Line> warnings, SimTime since) {
        var leads = new ArrayList<Lead>();
        for (var warning : warnings) {
            Identifiers.trailingIdentifier(warning.text())
                    .filter(word -> !run.hosts().contains(word))
                    .ifPresent(word -> leads.add(new Lead(warning, word)));
        }
        if (!leads.isEmpty()) {
            MergedLog.forEachLine(run, line -> leads.forEach(lead -> lead.read(line)));
        }
        return leads.stream()
                .filter(lead -> lead.originLine().isPresent())
                .min(
                        Comparator.comparing((Lead it) ->
                                        it.originLine().orElseThrow().time().isBefore(since))
                                .thenComparingInt(it -> it.warning.entry()))
                .map(lead -> followLead(lead, lead.originLine().orElseThrow(), run));
    }

    private static RelatedLines followLead(Lead lead, Line origin, ProgramRun run) {
        var warning = lead.warning;
        var sender = new HostHistory(origin, lead.identifier);
        var receiver = new HostHistory(warning, lead.identifier);
        var sending = new ArrayDeque<Line>();
        MergedLog.forEachLine(
                run,
                line -> {
                    sender.read(line);
                    receiver.read(line);
                    if (lead.isOutputBeforeWarning(line)
                            && line.entryIndex() > origin.entry()
                            && line.host().equals(origin.host())
                            && !line.time().plus(MAX_SENDING_TIME).isBefore(warning.time())) {
                        sending.add(line.messageExcerptAround(0));
                    }
                    if (sending.size() > MAX_LINES_WHILE_SENDING) {
                        sending.removeFirst();
                    }
                });
        var roles =
                run.rolePeriods().reversed().stream()
                        .filter(it -> it.host().equals(origin.host()))
                        .filter(it ->
                                it.entryIndex() > sender.start()
                                        && it.entryIndex() < warning.entry())
                        .map(it ->
                                new Line(
                                        it.entryIndex(),
                                        it.from(),
                                        it.host(),
                                        "became " + it.roles()))
                        .limit(MAX_ROLE_LINES);
        var others =
                lead.otherWarningHosts.isEmpty()
                        ? ""
                        : " (also on " + Excerpts.abbreviatedList(lead.otherWarningHosts) + ")";
        var lines = new TreeMap<Integer, Line>();
        Stream.of(
                        roles,
                        sender.lines(),
                        receiver.lines(),
                        sending.stream(),
                        Stream.of(origin, warning.withText(warning.text() + others)))
                .flatMap(it -> it)
                .forEach(line -> lines.put(line.entry(), line));
        return new RelatedLines(lead.identifier, new Lines(List.copyOf(lines.values()), 0));
    }

    /// Adds a remark if a range that begins at the identifier is as long as the number of missing
    /// writes. The identifier is then probably a position in a replicated log.
    RelatedLines withMissingCountRemark(int missing) {
        var start =
                Identifiers.numericValue(identifier).filter(_ -> missing >= MIN_DISTINCTIVE_COUNT);
        return lines.lines().stream()
                .flatMap(line -> Identifiers.similarTo(identifier, line.text()).stream())
                .flatMap(end -> start.flatMap(from -> describeRange(from, end, missing)).stream())
                .findFirst()
                .map(range ->
                        withRemark(
                                "note: the range %s has %s positions, as many as the missing writes"
                                        .formatted(range, Quantity.count(missing))))
                .orElse(this);
    }

    private Optional<String> describeRange(BigInteger from, String end, int length) {
        var distance = Identifiers.numericValue(end).map(to -> to.subtract(from));
        if (distance.equals(Optional.of(BigInteger.valueOf(length)))) {
            return Optional.of("after %s up to %s".formatted(identifier, end));
        }
        return distance.filter(BigInteger.valueOf(length - 1L)::equals)
                .map(_ -> "from %s to %s".formatted(identifier, end));
    }

    private RelatedLines withRemark(String remark) {
        var all = new ArrayList<>(lines.lines());
        all.add(new Line(all.getLast().entry(), all.getLast().time(), "", remark));
        return new RelatedLines(identifier, new Lines(List.copyOf(all), 0));
    }
}
