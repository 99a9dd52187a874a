package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.report.html.Html;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.Quantity;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders the merged log of all hosts for the HTML report, within a size budget. If lines must be
/// dropped, it keeps those that the evidence quotes, then events, warnings and other lines, each
/// closest to the failure first.
final class LogHtml {

    private static final int MAX_LINES = 12_000;

    /// A line that is short enough to retain.
    private record Row(LogLine line, boolean isShortened) {
        static Row of(LogLine line, List<String> values) {
            int mention =
                    values.stream()
                            .mapToInt(value -> Mentions.indexOfWord(line.text(), value, 0))
                            .filter(at -> at >= 0)
                            .findFirst()
                            .orElse(0);
            var text = Excerpts.excerptAround(line.text(), mention);
            return new Row(
                    new LogLine(
                            line.entryIndex(),
                            line.time(),
                            line.host(),
                            line.level(),
                            line.source(),
                            text),
                    line.text().length() > Excerpts.MAX_LINE_LENGTH);
        }
    }

    private final ProgramRun run;
    private final Set<Integer> citedEntries;
    private final List<String> highlightedValues;
    private final SimTime focusTime;
    private final SortedMap<Integer, String> rows = new TreeMap<>();
    private int totalLines;
    private int shortenedCount;
    private int usedBytes;

    /// @param budget the bytes for its lines
    LogHtml(ProgramRun run, List<Evidence> evidence, int budget) {
        this.run = run;
        highlightedValues = evidence.stream().limit(1).flatMap(it -> it.values().stream()).toList();
        focusTime =
                evidence.stream()
                        .map(Evidence::focus)
                        .findFirst()
                        .or(() -> run.faults().stream().map(InjectedFault::from).findFirst())
                        .orElse(SimTime.ZERO);
        citedEntries = citedEntries(evidence);
        var quoted = new NearestInTime<Row>(focusTime, MAX_LINES);
        var events = new NearestInTime<Row>(focusTime, MAX_LINES);
        var problems = new NearestInTime<Row>(focusTime, MAX_LINES);
        var others = new NearestInTime<Row>(focusTime, MAX_LINES);
        MergedLog.forEachLine(
                run,
                line -> {
                    totalLines++;
                    if (citedEntries.contains(line.entryIndex())) {
                        quoted.addLazily(line.time(), () -> Row.of(line, highlightedValues));
                    } else if (line.level().isWarningOrError()) {
                        problems.addLazily(line.time(), () -> Row.of(line, highlightedValues));
                    } else if (line.source() == Source.EVENT) {
                        events.addLazily(line.time(), () -> Row.of(line, highlightedValues));
                    } else {
                        others.addLazily(line.time(), () -> Row.of(line, highlightedValues));
                    }
                });
        // No class of lines may crowd out the later ones, but each may use what they leave.
        addRows(quoted, budget, MAX_LINES);
        addRows(events, budget / 4, MAX_LINES / 4);
        addRows(problems, budget / 2, MAX_LINES / 2);
        Stream.of(others, problems, events).forEach(lines -> addRows(lines, budget, MAX_LINES));
    }

    private static Set<Integer> citedEntries(List<Evidence> evidence) {
        return evidence.stream()
                .flatMap(it ->
                        Stream.concat(
                                it.witness().stream(),
                                it.nonEmptySections().stream()
                                        .flatMap(section -> section.content().lines().stream())))
                .map(Line::entry)
                .collect(Collectors.toSet());
    }

    private void addRows(NearestInTime<Row> lines, int maxBytes, int maxRows) {
        for (var kept : lines.nearestFirst()) {
            var line = kept.line();
            if (rows.containsKey(line.entryIndex())) {
                continue;
            }
            var row = renderRow(line);
            int size = Excerpts.utf8Length(row);
            if (rows.size() >= maxRows || usedBytes + size > maxBytes) {
                return;
            }
            rows.put(line.entryIndex(), row);
            usedBytes += size;
            shortenedCount += kept.isShortened() ? 1 : 0;
        }
    }

    private String renderRow(LogLine line) {
        var html = Html.fragment();
        html.write(
                "<div id=\"l%s\" class=\"%s%s\"><time>%s</time><b>%s</b><span>",
                line.entryIndex(),
                Kind.name(line.level()),
                line.source() == Source.EVENT ? " event" : "",
                Timestamps.formatInstant(line.time()),
                line.host());
        var marked =
                highlightedValues.stream()
                        .filter(value ->
                                Mentions.isDistinctive(value)
                                        || citedEntries.contains(line.entryIndex()))
                        .toList();
        EvidenceHtml.writeHighlighted(line.text(), marked, html);
        html.appendRaw("</span></div>\n");
        return html.toString();
    }

    boolean containsEntry(int entry) {
        return rows.containsKey(entry);
    }

    void write(Html html) {
        html.appendRaw("<div class=\"controls\" hidden><select id=\"host\" aria-label=\"Host\">");
        html.appendRaw("<option value=\"\">All hosts</option>");
        run.hosts().forEach(host -> html.appendElement("option", host));
        html.appendRaw(
                """
                </select><select id="level" aria-label="Level"><option value="0">All levels\
                </option><option value="1">Info and above</option><option value="2">Warnings and\
                 errors</option><option value="3">Errors</option></select>\
                <input id="text" type="search" placeholder="Filter by text" aria-label="Text">\
                <span id="shown" role="status"></span></div>
                <div class="lines tall" id="log" tabindex="0" role="region" aria-label="Log">
                """);
        rows.values().forEach(html::appendRaw);
        html.appendRaw("</div>\n<p class=\"note\" id=\"omitted\">");
        if (rows.size() < totalLines) {
            html.write(
                    "Omitted: %s of %s. The report keeps the witness, then the events, warnings"
                            + " and other lines closest to %s. ",
                    Quantity.count(totalLines - rows.size()),
                    Quantity.count(totalLines, "line"),
                    Timestamps.formatInstant(focusTime));
        }
        if (shortenedCount > 0) {
            html.write(
                    "Shortened: %s of more than %s characters. ",
                    Quantity.count(shortenedCount, "line"), Excerpts.MAX_LINE_LENGTH);
        }
        html.appendRaw("Lines in italics are events, not program output.");
        html.appendRaw(" <code>faultline logs</code> prints and filters the full output.</p>\n");
    }
}
