package io.faultline.report.page;

import io.faultline.model.RecordCopier;
import io.faultline.report.Result;
import io.faultline.report.belief.BeliefHistory;
import io.faultline.report.chart.SilenceHistogram;
import io.faultline.report.chart.TimelineData;
import io.faultline.report.diagnosis.FailureChain;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.metric.Samples;
import io.faultline.report.program.Excerpts;
import io.faultline.report.program.FindingBar;
import io.faultline.report.program.ProgramHtml;
import io.faultline.report.program.ProgramRun;
import io.faultline.report.sequence.CallDiagram;
import io.faultline.report.sequence.SequenceDiagram;
import io.faultline.report.text.Launcher;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Assembles the [HtmlReport] for a run of real programs, truncating excerpts and stack traces to
/// keep the file under 5 MB.
final class ProgramReport {

    /// Leaves room for styles and scripts.
    private static final int MAX_CONTENT_BYTES = 4_700_000;

    /// A longer trace has no room for the data that `compare` reads.
    private static final int MAX_COMPARABLE_ENTRIES = 200_000;

    private ProgramReport() {}

    static String render(Page page, Result whole, ProgramRun run) {
        var result = withTruncatedSentences(whole);
        boolean isOfSafety = HtmlReport.violatesSafety(result);
        var sequence = result.messageSequence();
        boolean showsSteps =
                isOfSafety || result.mechanism().filter(it -> !it.entries().isEmpty()).isPresent();

        var above = Html.fragment();
        RunBanner.write(result, above);
        if (isOfSafety) {
            sequence.ifPresent(it -> SequenceDiagram.write(it, above));
        } else {
            FigureCard.writeOverview(result, above);
        }

        var below = Html.fragment();
        if (!isOfSafety) {
            below.foldedUnless(
                    showsSteps, () -> sequence.ifPresent(it -> SequenceDiagram.write(it, below)));
        }
        // A verdict that held says what it covers.
        below.foldedUnless(
                result.reason().isEmpty(), () -> CheckSections.expectations(result, below));
        below.folded(() -> writeDetails(result, run, below));

        var middle =
                new ProgramHtml(
                        run,
                        result.verdict(),
                        findingBars(result.findings()),
                        result.culprits(),
                        MAX_CONTENT_BYTES
                                - Excerpts.utf8Length(above)
                                - Excerpts.utf8Length(below));
        var content = Html.fragment();
        content.appendRaw(above.toString());
        var debugger =
                Launcher.withCommand("replay", result.replay()).filter(_ -> sequence.isEmpty());
        boolean leadsWithWitness = isOfSafety && sequence.isEmpty();
        if (leadsWithWitness) {
            middle.writeWitness(debugger, content);
        }
        middle.writeTimeline(content);

        content.appendRaw(below.toString());
        content.folded(() -> {
            if (!leadsWithWitness) {
                middle.writeWitness(debugger, content);
            }
            middle.writeLog(content);
            RunBanner.writeFacts(result, content);
        });

        // The marks of the timeline grow by their fill attributes.
        long room = MAX_CONTENT_BYTES - Excerpts.utf8Length(content) * 5L / 4;
        return page.styledBy("program.css")
                .withScript(Html.readResource("program.js"))
                .withData(
                        Optional.of(result)
                                .filter(_ -> result.trace().size() <= MAX_COMPARABLE_ENTRIES)
                                .map(TimelineData::toJson)
                                .filter(data -> Excerpts.utf8Length(data) <= room))
                .render(html -> html.appendRaw(content.toString()));
    }

    private static void writeDetails(Result result, ProgramRun run, Html html) {
        CheckSections.findings(result, html);
        CallDiagram.write(result.trace(), result.timeline(), html);
        run.impactTable().ifPresent(table -> table.write(html));
        StackTraceSection.write(result, html);
        MetricsSection.writeForPrograms(result, html);
        writeSilences(run.beliefs(), html);
        AttemptHistogram.writeOfEntities(result.parts(), html);
        AttemptHistogram.writeAll(result.measurements(), timeouts(result), "", html);
    }

    /// A cascade is followed by a bar for each of its hosts.
    private static List<FindingBar> findingBars(List<Finding> findings) {
        var bars = new ArrayList<FindingBar>();
        for (var finding : findings) {
            var label = (finding.isCertain() ? "" : "suspected ") + finding.label();
            bars.add(
                    new FindingBar(
                            finding.from(),
                            finding.to(),
                            label,
                            label + ": " + finding.sentence()));
            if (finding.certificate() instanceof FailureChain.Chain chain) {
                chain.failures().stream()
                        .filter(it -> it.symptom() != FailureChain.Symptom.DECLARED)
                        .forEach(it ->
                                bars.add(
                                        new FindingBar(
                                                it.from(),
                                                finding.to(),
                                                it.toString(),
                                                it + " at " + it.from())));
            }
        }
        return bars;
    }

    private static void writeSilences(BeliefHistory beliefs, Html html) {
        var silences = Samples.of(beliefs.silences());
        if (!silences.isEmpty()) {
            var timeouts = new LinkedHashMap<String, Long>();
            beliefs.timeout().ifPresent(it -> timeouts.put("timeout", it));
            html.section("silences", "Silences");
            new SilenceHistogram(silences, timeouts).write(html);
        }
    }

    private static Map<String, Duration> timeouts(Result result) {
        var timeouts = new HashMap<String, Duration>(); // looked up, never iterated
        for (var traffic : result.clientHistory().requests().dependencies()) {
            traffic.timeout().ifPresent(it -> timeouts.put(traffic.caller(), it));
        }
        return timeouts;
    }

    /// A sentence may quote the message of an exception, which has any length.
    private static Result withTruncatedSentences(Result result) {
        var checks =
                result.verdict().judgements().stream()
                        .map(it -> it.withFinding(Excerpts.truncateSentence(it.finding())))
                        .toList();
        var found =
                result.found().stream()
                        .map(it ->
                                RecordCopier.in(
                                        it, "sentence", Excerpts.truncateSentence(it.sentence())))
                        .toList();
        return RecordCopier.in(
                result,
                "verdict",
                result.verdict().with(checks, result.verdict().notes()),
                "found",
                found);
    }
}
