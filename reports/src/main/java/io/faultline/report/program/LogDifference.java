package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.html.Html;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogTemplate;

import java.util.Comparator;
import java.util.List;

/// Compares the logs of a run with and without one fault, and holds the lines that appear only with
/// it. Lines count as the same if they have the same [LogTemplate], whichever host prints them.
///
/// @param faultDescription a description, such as `faultDescription 0: pause of db`
/// @param lines the first line of each template
public record LogDifference(String faultDescription, Lines lines) {

    private static final int MAX_SHOWN_LINES = 50;

    /// Compares a run with the same run without a fault that began in it.
    ///
    /// @param fault its position in the scenario
    public static LogDifference of(int fault, ProgramRun with, ProgramRun without) {
        var first =
                with.faults().stream()
                        .filter(it -> it.scenarioPosition() == fault)
                        .findFirst()
                        .orElseThrow();
        var only =
                digestLogAfter(with, first.entryIndex()).entriesNotIn(digestLogAfter(without, -1));
        var shown =
                only.stream()
                        .sorted(Comparator.comparing(it -> !it.level().isWarningOrError()))
                        .limit(MAX_SHOWN_LINES)
                        .map(LogDigest.Entry::firstLineWithCount)
                        .sorted(Comparator.comparingInt(Line::entry))
                        .toList();
        return new LogDifference(first.toString(), new Lines(shown, only.size() - shown.size()));
    }

    private static LogDigest digestLogAfter(ProgramRun run, int after) {
        var digest = new LogDigest();
        MergedLog.forEachLine(
                run,
                line -> {
                    if (line.entryIndex() > after && isRelevant(line)) {
                        digest.add(line);
                    }
                });
        return digest;
    }

    /// Stack frames add nothing to their exception, and most events only restate the fault.
    private static boolean isRelevant(LogLine line) {
        return line.source() == Source.OUTPUT
                || line.beginsWarningOrError()
                || line.text().startsWith("Caused by: ");
    }

    private String title() {
        return (lines.lines().isEmpty() ? "No log line appears" : "Log lines that appear")
                + " only with "
                + faultDescription;
    }

    /// Lines for a terminal.
    ///
    /// @param limit the maximum number of log lines; the earliest are shown
    public List<String> terminalLines(int limit) {
        return EvidenceText.formatSection(title(), lines, SimTime.ZERO, limit);
    }

    /// Writes a card. It needs the style sheet `program.css`.
    public void writeCard(Html html) {
        html.appendRaw("<div class=\"card evidence\">");
        EvidenceHtml.writeSection(title(), lines, html);
        html.appendRaw("</div>\n");
    }
}
