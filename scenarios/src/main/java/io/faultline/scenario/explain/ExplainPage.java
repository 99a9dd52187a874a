package io.faultline.scenario.explain;

import io.faultline.report.chart.Figure.Drawing;
import io.faultline.report.chart.Likelihood;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.FigureCard;
import io.faultline.report.program.EvidenceHtml;
import io.faultline.report.text.Quantity;

import java.util.List;

/// `explain.html`: an explanation on one page.
///
/// @param report the explanation
public record ExplainPage(ExplainReport report) {

    private static final String LOOK_FOR =
            "For each point, the run is replayed up to that time and then continued with different"
                + " random numbers. The curve shows the fraction of these reruns that have the same"
                + " failure. A jump marks the point of no return. If the curve is at 100 % from the"
                + " start, the failure does not depend on the seed.";

    private static final String LOOK_FOR_CAUSES =
            "An arrow leads from a cause to its effect: the effect does not occur in a run without"
                + " the cause. Dashed arrows mark causes that matter only in combination. Rounded"
                + " boxes are planned faults and actions.%s The thick border marks the failure"
                + " being explained. Hover over a box for details.";

    private static final String LOOK_FOR_DAMAGE =
            " Grey boxes are collateral damage: shards that no fault targeted but that failed and"
                + " became unavailable, or only became unavailable (dotted border). White boxes are"
                + " other failures.";

    /// The page.
    public String html() {
        var run = report.explanation().run();
        return new Page("why: " + run.scenario())
                .aboutRun(run.fingerprint())
                .styledBy("program.css")
                .render(this::fill);
    }

    private void fill(Html html) {
        var explanation = report.explanation();
        var run = explanation.run();
        var subject = explanation.subject();
        report.advice()
                .write(
                        Advice.banner(
                                run.scenario(),
                                run.seed(),
                                subject.name(),
                                run.verdict().answer(),
                                subject.finding()),
                        report.replay(),
                        html);

        // The evidence stands in for an unknown mechanism.
        html.foldedUnless(
                report.advice().mechanism().isEmpty(),
                () -> {
                    var witness = report.witness();
                    witness.ifPresent(evidence -> {
                        html.section("Witness");
                        EvidenceHtml.write(List.of(evidence), html);
                    });
                    if (witness.isEmpty() || report.hasCompleteChain()) {
                        html.section("Causal chain");
                        html.write(
                                "<div class=\"card\"><pre>%s</pre></div>\n",
                                Quantity.inMilliseconds(String.join("\n", report.chain())));
                    }
                });
        html.folded(() -> {
            explanation
                    .consequences()
                    .ifPresent(consequences -> {
                        html.section("Causes and effects");
                        tree(consequences, html);
                        html.appendRaw("<div class=\"card\">");
                        report.numbers(consequences)
                                .forEach(it ->
                                        html.appendElement(
                                                "p",
                                                Html.withFullStop(
                                                        Html.capitalise(
                                                                Quantity.inMilliseconds(it)))));
                        consequences.earlyDivergences().forEach(it -> html.appendElement("p", it));
                        html.appendRaw("</div>\n");
                        consequences.logsOfCauses().forEach(log -> log.writeCard(html));
                    });
            explanation
                    .noReturn()
                    .ifPresent(noReturn -> {
                        html.section("Point of no return");
                        figure(noReturn, html);
                    });
        });
    }

    private void tree(Consequences consequences, Html html) {
        html.write(
                "<figure class=\"card\">\n<p class=\"look\"><b>What to look for.</b> %s</p>\n",
                LOOK_FOR_CAUSES.formatted(
                        report.explanation().isOfPartitions() ? LOOK_FOR_DAMAGE : ""));
        html.appendRaw("<div class=\"scroll\">" + new ConsequencesDrawing(consequences).svg());
        html.write(
                "</div>\n"
                        + "<details><summary>As text</summary><div"
                        + " class=\"scroll\"><pre>%s</pre></div></details></figure>\n",
                String.join("\n", consequences.tree()));
    }

    private void figure(NoReturn noReturn, Html html) {
        var drawing = drawing(noReturn);
        if (!drawing.isEmpty()) {
            FigureCard.write(
                    "likelihood",
                    "Fraction of reruns with the same outcome",
                    drawing,
                    "likelihood.csv",
                    html);
        }
        html.appendRaw("<div class=\"card\">");
        report.decided(noReturn)
                .forEach(it ->
                        html.appendElement(
                                "p",
                                Html.withFullStop(Html.capitalise(Quantity.inMilliseconds(it)))));
        html.appendRaw("</div>\n");
    }

    private static Drawing drawing(NoReturn noReturn) {
        var points =
                noReturn.points().stream()
                        .map(point ->
                                new Likelihood.Point(
                                        point.at().nanos() / 1e9,
                                        point.share(),
                                        point.confidence().low(),
                                        point.confidence().high()))
                        .toList();
        return new Likelihood("Fraction of reruns with the same outcome", points).draw(LOOK_FOR);
    }
}
