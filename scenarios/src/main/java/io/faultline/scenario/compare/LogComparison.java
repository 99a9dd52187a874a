package io.faultline.scenario.compare;

import io.faultline.kernel.SimTime;
import io.faultline.report.html.Html;
import io.faultline.report.json.JsonObject;
import io.faultline.report.program.HostLine;
import io.faultline.report.program.LogDigest;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.log.RecordedLog;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Diffs the program logs of two runs, and lists the lines that occur in only one of them.
///
/// Two releases or configurations diverge at once in timing and numbers, so lines are compared by
/// their templates. A template that a run has before its first fault shows how that side starts,
/// not how it reacts; such templates are listed only if nothing else differs.
///
/// @param differingLines the earliest differences and the earliest warnings, in order of time
/// @param omittedLines the number of other differences
record LogComparison(List<Line> differingLines, int omittedLines) {

    private static final String TITLE = "Log lines of only one run";
    private static final int MAX_EARLIEST_LINES = 5;
    private static final int MAX_WARNINGS = 10;

    /// @param side `base` or `new`
    /// @param host empty for a fault
    record Line(String side, SimTime time, String host, String text, boolean isWarning) {}

    /// Empty unless both results have the log of programs.
    static Optional<LogComparison> of(Path base, Path changed) throws IOException {
        var before = Log.in(base);
        var after = Log.in(changed);
        if (!before.hasPrograms || !after.hasPrograms) {
            return Optional.empty();
        }
        var all = findDifferingLines(before, after, false);
        all = all.isEmpty() ? findDifferingLines(before, after, true) : all;
        var shown =
                Stream.concat(
                                all.stream().limit(MAX_EARLIEST_LINES),
                                all.stream()
                                        .skip(MAX_EARLIEST_LINES)
                                        .filter(Line::isWarning)
                                        .limit(MAX_WARNINGS))
                        .toList();
        return Optional.of(new LogComparison(shown, all.size() - shown.size()));
    }

    private static List<Line> findDifferingLines(Log before, Log after, boolean includesStart) {
        return Stream.concat(
                        before.linesNotIn(after, "base", includesStart),
                        after.linesNotIn(before, "new", includesStart))
                .sorted(Comparator.comparing(Line::time))
                .toList();
    }

    private static final class Log implements Consumer<HostLine> {
        private final LogDigest digest = new LogDigest();
        private SimTime firstFault;
        private boolean hasPrograms;

        static Log in(Path results) throws IOException {
            var log = new Log();
            var recorded =
                    RecordedLog.in(
                            results.endsWith("result.json") ? results.resolveSibling("") : results);
            if (recorded.isPresent()) {
                recorded.get().forEachLine(log);
            }
            return log;
        }

        @Override
        public void accept(HostLine line) {
            hasPrograms |= line.start() > 0;
            if (firstFault == null && line.host().isEmpty()) {
                firstFault = line.time();
            }
            digest.add(line.time(), line.host(), line.text());
        }

        Stream<Line> linesNotIn(Log other, String side, boolean includesStart) {
            return digest.entriesNotIn(other.digest).stream()
                    .filter(it ->
                            includesStart
                                    || firstFault != null
                                            && !it.first().time().isBefore(firstFault))
                    .map(it ->
                            new Line(
                                    side,
                                    it.first().time(),
                                    it.first().host(),
                                    it.firstLineWithCount().text(),
                                    it.level().isWarningOrError()));
        }
    }

    private String caption() {
        return differingLines.isEmpty()
                ? "none: the logs differ at most in numbers, order and repetitions"
                : "the first few, then warnings; words with digits are ignored";
    }

    List<String> toTextLines() {
        var text = new ArrayList<String>();
        text.add("  " + TITLE + " (" + caption() + ")");
        int width = differingLines.stream().mapToInt(it -> it.host.length()).max().orElse(0) + 1;
        for (var line : differingLines) {
            text.add(
                    ("    %-4s %9s  %-" + width + "s %s")
                            .formatted(line.side, formatTime(line), line.host, line.text));
        }
        if (omittedLines > 0) {
            text.add("    … and " + Quantity.count(omittedLines) + " more");
        }
        return text;
    }

    private static String formatTime(Line line) {
        return Quantity.inMilliseconds(line.time.toString());
    }

    JsonObject toJson() {
        return new JsonObject().with("lines", differingLines).with("omitted", omittedLines);
    }

    void writeHtml(Html html) {
        html.section(TITLE);
        html.write("<div class=\"card\"><p class=\"note\">%s.</p>\n", Html.capitalise(caption()));
        if (!differingLines.isEmpty()) {
            var table =
                    html.startTable("", differingLines)
                            .keyboardScrollable()
                            .textColumns("Run")
                            .numberColumns("Time");
            table.textColumns("Host", "Line");
            table.writeRows(line -> {
                html.write("<td>%s</td>", line.side);
                html.numberCell("Time", formatTime(line));
                html.write("<td>%s</td><td><code>%s</code></td>", line.host, line.text);
            });
            html.appendRaw("\n");
        }
        if (omittedLines > 0) {
            html.appendElement("p", "… and " + Quantity.count(omittedLines) + " more.");
        }
        html.appendRaw("</div>\n");
    }
}
