package io.faultline.scenario.estimate;

import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.html.Html;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.Confidence;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.stream.IntStream;

/// Renders `estimate.html`, the report of a rare-event [RareEventEstimate]: the probability, its
/// confidence interval, and the number of runs that reached each splitting level.
///
/// @param scenario the name of the scenario
/// @param found the estimate so far; empty if no repetition is complete
/// @param isComplete whether all repetitions are complete
/// @param command the command that reproduces the estimate
/// @param version the Faultline versions that executed the runs
public record EstimatePage(
        String scenario,
        Optional<RareEventEstimate> found,
        boolean isComplete,
        String command,
        String version) {

    public static final String NAME = "estimate.html";

    /// Renders the report.
    ///
    /// @param howFar the progress text, if the estimate is still running
    public String html(Optional<String> howFar) {
        return CampaignHtml.page("estimate: " + scenario, howFar, html -> writeBody(howFar, html));
    }

    private void writeBody(Optional<String> howFar, Html html) {
        howFar.map(words -> Banner.inProgress("estimate", scenario, words))
                .orElseGet(this::banner)
                .write(new LinkedHashMap<>(), html);
        found.ifPresentOrElse(
                it -> {
                    writeSummary(it, html);
                    writeLevels(it, html);
                },
                () -> html.raw("<p class=\"note\">No repetition is complete yet.</p>\n"));
        CampaignHtml.writeSectionHeading("Reproduce the estimate", html);
        html.raw("<div class=\"card\">");
        CampaignHtml.writeCommand("Estimate", command, html);
        html.raw("</div>\n");
    }

    private Banner banner() {
        if (!isComplete) {
            return new Banner(
                    "inconclusive",
                    '?',
                    "estimate",
                    "Interrupted",
                    scenario,
                    "The results so far are below; continue with --resume.");
        }
        var estimate = found.orElseThrow();
        boolean isSeen = estimate.probability() > 0;
        return new Banner(
                isSeen ? "neutral" : "inconclusive",
                isSeen ? '%' : '?',
                "estimate",
                isSeen ? Quantity.share(estimate.probability()) : "Not seen",
                (isSeen ? "of the runs of " + scenario + " reach " : scenario + ": ")
                        + estimate.event().name(),
                estimate.interval()
                        .map(Confidence::percent)
                        .map(ends ->
                                "Between %s and %s, at 95 %% confidence."
                                        .formatted(ends.getFirst(), ends.getLast()))
                        .orElse("A confidence interval requires more than one repetition."));
    }

    private void writeSummary(RareEventEstimate estimate, Html html) {
        var facts = new LinkedHashMap<String, String>();
        facts.put("Event", estimate.event().name());
        if (!isComplete) {
            facts.put("Probability", Quantity.share(estimate.probability()));
        }
        facts.put("Runs", Quantity.count(estimate.runs()) + describeEquivalentRuns(estimate));
        facts.put("Version", version);
        CampaignHtml.writeFacts(facts, html);
    }

    private static String describeEquivalentRuns(RareEventEstimate estimate) {
        return estimate.equivalentRuns()
                .filter(_ -> !estimate.isPlainMonteCarlo())
                .map(worth -> ", equivalent to " + Quantity.count(worth) + " independent runs")
                .orElse("");
    }

    private static void writeLevels(RareEventEstimate estimate, Html html) {
        CampaignHtml.writeSectionHeading("Steps towards the event", html);
        html.raw("<div class=\"card\">");
        var indices = IntStream.range(0, estimate.levels().size()).boxed().toList();
        var table = html.table("numbers steps", indices).textColumns("Step");
        table.numberColumns("Runs", "Reached").textColumns("Fraction");
        table.writeRows(i -> {
            var step = estimate.levels().get(i);
            var event = estimate.event();
            html.element(
                    "td", estimate.isPlainMonteCarlo() ? event.name() : event.levelLabel(i + 1));
            html.numberCell("Runs", Quantity.count(step.runs()));
            html.numberCell("Reached", Quantity.count(step.reached()));
            html.cell(() -> CampaignHtml.writeBar(step.fractionReached(), html));
        });
        html.raw("\n<p class=\"note\">");
        html.text(
                estimate.isPlainMonteCarlo()
                        ? "All runs are independent."
                        : "Runs that reach a step are continued with different random numbers. The"
                                + " probability is the product of the fractions.");
        html.raw("</p></div>\n");
    }
}
