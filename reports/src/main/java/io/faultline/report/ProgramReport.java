package io.faultline.report;

import io.faultline.model.RecordCopier;
import io.faultline.report.chart.TimelineData;
import io.faultline.report.html.Html;
import io.faultline.report.program.Excerpts;
import io.faultline.report.program.ProgramHtml;
import io.faultline.report.program.ProgramRun;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Verdict;

import java.util.List;
import java.util.Optional;

/// Assembles the [HtmlReport] for a run of real programs, truncating excerpts and stack traces to
/// keep the file under 5 MB.
final class ProgramReport {

    /// Leaves room for styles and scripts.
    private static final int CONTENT_BYTES = 4_700_000;

    private static final int STACK_BYTES = 300_000;

    /// A longer trace has no room for the data that `compare` reads.
    private static final int COMPARABLE_ENTRIES = 200_000;

    private ProgramReport() {}

    static String page(String title, Result whole, ProgramRun run) {
        var result = withShortSentences(whole);
        var above = Html.part();
        HtmlReport.banner(result, above);
        run.impact().ifPresent(table -> table.write(above));
        var below = Html.part();
        HtmlReport.expectations(result, below);
        HtmlReport.findings(result, below);
        threadFailures(result, below);
        MetricsSection.writeForPrograms(result, below);
        HtmlReport.next(result, below);
        HtmlReport.facts(result, below);
        var middle = Html.part();
        ProgramHtml.write(
                run,
                result.verdict(),
                CONTENT_BYTES - Excerpts.bytes(above) - Excerpts.bytes(below),
                middle);
        var content = above.toString() + middle + below;
        // The marks of the timeline grow by their fill attributes.
        long room = CONTENT_BYTES - Excerpts.bytes(content) * 5L / 4;
        return Html.page(
                title,
                Html.resource("report.css") + Html.resource("program.css"),
                List.of(Html.resource("program.js"), Html.resource("report.js")),
                Optional.of(result)
                        .filter(_ -> result.trace().size() <= COMPARABLE_ENTRIES)
                        .map(TimelineData::data)
                        .filter(data -> Excerpts.bytes(data) <= room),
                html -> html.raw(content));
    }

    /// A sentence may quote the message of an exception, which has any length.
    private static Result withShortSentences(Result result) {
        var checks =
                result.verdict().judgements().stream()
                        .map(it -> it.withFinding(Excerpts.sentence(it.finding())))
                        .toList();
        var found =
                result.found().stream()
                        .map(it ->
                                RecordCopier.in(it, "sentence", Excerpts.sentence(it.sentence())))
                        .toList();
        return RecordCopier.in(
                result, "verdict", new Verdict(checks, result.verdict().notes()), "found", found);
    }

    private static void threadFailures(Result result, Html html) {
        var failures = ThreadFailure.in(result.trace());
        if (failures.isEmpty()) {
            return;
        }
        HtmlReport.section("threads", "Stack traces", html);
        int left = STACK_BYTES;
        int omitted = 0;
        for (var failure : failures) {
            var card = Html.part();
            failure.write(card);
            if (Excerpts.bytes(card) <= left) {
                left -= Excerpts.bytes(card);
                html.raw(card.toString());
            } else {
                omitted++;
            }
        }
        if (omitted > 0) {
            html.write(
                    "<p class=\"note\">Omitted: %s; see <code>result.json</code>.</p>\n",
                    Quantity.count(omitted, "stack trace"));
        }
    }
}
