package io.faultline.scenario.estimate;

import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.Confidence;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Renders `estimate.html`, the report of a rare-event [RareEventEstimate]: the probability, its
/// confidence interval, and the number of runs that reached each splitting level.
///
/// @param scenarioName the name of the scenario
/// @param estimateSoFar the estimate so far; empty if no repetition is complete
/// @param isComplete whether all repetitions are complete
/// @param replayCommand the command that reproduces the estimate; empty if it was not stored
/// @param version the Faultline versions that executed the runs
public record EstimatePage(
        String scenarioName,
        Optional<RareEventEstimate> estimateSoFar,
        boolean isComplete,
        String replayCommand,
        String version) {

    public static final String NAME = "estimate.html";

    /// Renders the report.
    ///
    /// @param howFar the progress text, if the estimate is still running
    public String render(Optional<String> howFar) {
        return new Page("estimate: " + scenarioName)
                .reloading(howFar.isPresent())
                .render(html -> writeBody(howFar, html));
    }

    private void writeBody(Optional<String> howFar, Html html) {
        howFar.map(words -> Banner.inProgress("estimate", scenarioName, words))
                .orElseGet(this::banner)
                .write(List.of(), html);
        estimateSoFar.ifPresentOrElse(
                it -> {
                    writeSummary(it, html);
                    writeLevels(it, html);
                },
                () -> html.appendRaw("<p class=\"note\">No repetition is complete yet.</p>\n"));
        if (!replayCommand.isEmpty()) {
            html.writeCommand("Reproduce", replayCommand);
        }
    }

    private Banner banner() {
        if (!isComplete) {
            return new Banner(
                    "inconclusive",
                    '?',
                    "estimate",
                    "Interrupted",
                    scenarioName,
                    "The results so far are below; continue with --resume.");
        }
        var estimate = estimateSoFar.orElseThrow();
        boolean isSeen = estimate.probability() > 0;
        return new Banner(
                isSeen ? "neutral" : "inconclusive",
                isSeen ? '%' : '?',
                "estimate",
                isSeen ? Quantity.share(estimate.probability()) : "Not seen",
                (isSeen ? "of the runs of " + scenarioName + " reach " : scenarioName + ": ")
                        + estimate.event().name(),
                estimate.confidenceInterval()
                        .map(Confidence::percent)
                        .map(ends ->
                                "Between %s and %s, at 95 %% confidence."
                                        .formatted(ends.getFirst(), ends.getLast()))
                        .orElse("A confidence interval requires repetitions that differ."));
    }

    private void writeSummary(RareEventEstimate estimate, Html html) {
        var facts = new LinkedHashMap<String, String>();
        facts.put("Event", estimate.event().name());
        if (!isComplete) {
            facts.put("Probability", Quantity.share(estimate.probability()));
        }
        facts.put("Runs", Quantity.count(estimate.totalRuns()) + describeEquivalentRuns(estimate));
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
        html.section("Steps towards the event");
        html.appendRaw("<div class=\"card\">");
        var indices = IntStream.range(0, estimate.levels().size()).boxed().toList();
        var table = html.startTable("numbers levels", indices).textColumns("Step");
        table.numberColumns("Runs", "Reached").textColumns("Fraction");
        table.writeRows(i -> {
            var step = estimate.levels().get(i);
            var event = estimate.event();
            html.appendElement(
                    "td", estimate.isPlainMonteCarlo() ? event.name() : event.levelLabel(i + 1));
            html.numberCell("Runs", Quantity.count(step.runs()));
            html.numberCell("Reached", Quantity.count(step.reached()));
            html.appendCell(() -> CampaignHtml.writeBar(step.fractionReached(), html));
        });
        html.write(
                "\n<p class=\"note\">%s</p></div>\n",
                estimate.isPlainMonteCarlo()
                        ? "All runs are independent."
                        : "Runs that reach a step are continued with different random numbers. The"
                                + " probability is the product of the fractions.");
    }
}
