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
        return CampaignHtml.page("estimate: " + scenario, howFar, html -> fill(howFar, html));
    }

    private void fill(Optional<String> howFar, Html html) {
        howFar.map(words -> Banner.unfinished("estimate", scenario, words))
                .orElseGet(this::banner)
                .write(new LinkedHashMap<>(), html);
        found.ifPresentOrElse(
                it -> {
                    facts(it, html);
                    steps(it, html);
                },
                () -> html.raw("<p class=\"note\">No repetition is complete yet.</p>\n"));
        CampaignHtml.section("Reproduce the estimate", html);
        html.raw("<div class=\"card\">");
        CampaignHtml.command("Estimate", command, html);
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
                        + estimate.peril().name(),
                estimate.interval()
                        .map(Confidence::percent)
                        .map(ends ->
                                "Between %s and %s, at 95 %% confidence."
                                        .formatted(ends.getFirst(), ends.getLast()))
                        .orElse("A confidence interval requires more than one repetition."));
    }

    private void facts(RareEventEstimate estimate, Html html) {
        var facts = new LinkedHashMap<String, String>();
        facts.put("Event", estimate.peril().name());
        if (!isComplete) {
            facts.put("Probability", Quantity.share(estimate.probability()));
        }
        facts.put("Runs", Quantity.count(estimate.runs()) + worth(estimate));
        facts.put("Version", version);
        CampaignHtml.facts(facts, html);
    }

    private static String worth(RareEventEstimate estimate) {
        return estimate.worth()
                .filter(_ -> !estimate.isPlain())
                .map(worth -> ", equivalent to " + Quantity.count(worth) + " independent runs")
                .orElse("");
    }

    private static void steps(RareEventEstimate estimate, Html html) {
        CampaignHtml.section("Steps towards the event", html);
        html.raw("<div class=\"card\">");
        var indices = IntStream.range(0, estimate.steps().size()).boxed().toList();
        var table = html.table("numbers steps", indices).text("Step");
        table.numbers("Runs", "Reached").text("Fraction");
        table.rows(i -> {
            var step = estimate.steps().get(i);
            var event = estimate.peril();
            html.element("td", estimate.isPlain() ? event.name() : event.step(i + 1));
            html.number("Runs", Quantity.count(step.runs()));
            html.number("Reached", Quantity.count(step.reached()));
            html.cell(() -> CampaignHtml.bar(step.share(), html));
        });
        html.raw("\n<p class=\"note\">");
        html.text(
                estimate.isPlain()
                        ? "All runs are independent."
                        : "Runs that reach a step are continued with different random numbers. The"
                                + " probability is the product of the fractions.");
        html.raw("</p></div>\n");
    }
}
