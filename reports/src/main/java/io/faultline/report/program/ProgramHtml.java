package io.faultline.report.program;

import io.faultline.report.html.Html;
import io.faultline.report.timeline.Culprits;
import io.faultline.report.verdict.Verdict;

import java.util.List;
import java.util.Optional;

/// Writes the sections of the HTML report that are specific to runs of real programs: the timeline,
/// the merged log and the evidence for violations. They need `program.css` and `program.js`.
public final class ProgramHtml {

    /// Allows for the attributes that [Html#renderPage] adds to each mark, and for links to the
    /// log.
    private static final double SIZE_OVERHEAD_FACTOR = 1.25;

    private static final int MAX_LOG_BYTES = 2_500_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final List<Evidence> evidence;
    private final Html timeline = Html.fragment();
    private final LogHtml log;

    /// @param budget the number of bytes that the sections may add to a document
    public ProgramHtml(
            ProgramRun run,
            Verdict verdict,
            List<FindingBar> findings,
            Culprits culprits,
            int budget) {
        evidence = run.evidence(verdict);
        new TimelineHtml(run, evidence, timeline).write(findings, culprits);
        var unlinked = Html.fragment();
        EvidenceHtml.write(evidence, unlinked);
        int used =
                (int) (SIZE_OVERHEAD_FACTOR * Excerpts.utf8Length(timeline.toString() + unlinked));
        log = new LogHtml(run, evidence, Math.min(MAX_LOG_BYTES, budget - used));
    }

    public void writeTimeline(Html html) {
        html.section("when", "Timeline");
        html.appendRaw(timeline.toString());
    }

    public void writeLog(Html html) {
        html.section("output", "Log");
        log.write(html);
    }

    /// @param replay the command that replays the run, if a debugger can attach to it
    public void writeWitness(Optional<String> replay, Html html) {
        if (evidence.isEmpty()) {
            return;
        }
        html.section("witness", "Witness");
        EvidenceHtml.write(evidence, log::containsEntry, html);
        // The debugger stops before the first operation of the witness, or else before its focus.
        var first = evidence.getFirst();
        long nanos =
                first.operations().stream()
                        .map(Evidence.Operation::from)
                        .findFirst()
                        .orElse(first.focus())
                        .nanos();
        replay.ifPresent(it ->
                html.writeCommand(
                        "Debug",
                        "%s --debug --at %ss"
                                .formatted(
                                        it,
                                        Timestamps.formatSeconds(
                                                nanos / NANOS_PER_MILLI * NANOS_PER_MILLI))));
    }
}
