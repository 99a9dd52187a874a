package io.faultline.report.page;

import io.faultline.model.Kind;
import io.faultline.model.observation.CallObserved.CallSent;
import io.faultline.report.Alert;
import io.faultline.report.Report;
import io.faultline.report.Result;
import io.faultline.report.WholeFile;
import io.faultline.report.chart.ClusterCard;
import io.faultline.report.chart.ClusterMap;
import io.faultline.report.chart.HealthMap;
import io.faultline.report.chart.LatencyPercentiles;
import io.faultline.report.chart.RecoveryGantt;
import io.faultline.report.chart.TimelineData;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.html.SynchronizedTimelines;
import io.faultline.report.html.TimestampFormat;
import io.faultline.report.impact.ImpactWording;
import io.faultline.report.sequence.SequenceDiagram;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Concern;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// `report.html`: a run on one page, in the order of its reader's questions: what failed, why, what
/// to change, and how to see it again. The failure decides which picture comes first, and the rest
/// is folded away.
public record HtmlReport() implements Report {

    @Override
    public Path write(Result result, Path folder) throws IOException {
        return WholeFile.write(folder.resolve("report.html"), page(result));
    }

    private static String page(Result result) {
        var page =
                new Page(result.conclusion().status().word() + ": " + result.scenario())
                        .aboutRun(result.fingerprint());
        if (result.entityDetails().isPresent() || result.trace().has(CallSent.class)) {
            page = page.styledBy("sequence.css").withScript(Html.readResource("sequence.js"));
        }
        var programs = result.programs();
        if (programs.isPresent()) {
            return ProgramReport.render(page, result, programs.get());
        }
        var cluster = ClusterMap.of(result);
        return SynchronizedTimelines.withTimeline(page)
                .withData(Optional.of(TimelineData.toJson(result, cluster)))
                .render(html -> fill(result, cluster, html));
    }

    /// Whether data was wrong or an invariant broke, so that single steps say more than curves.
    static boolean violatesSafety(Result result) {
        return result.reason()
                .filter(it -> it.answer() == Answer.VIOLATED && it.concern() == Concern.SAFETY)
                .isPresent();
    }

    private static void fill(Result result, Optional<ClusterMap> cluster, Html html) {
        RunBanner.write(result, html);
        var sequence = result.messageSequence();
        sequence.filter(_ -> violatesSafety(result))
                .ifPresent(it -> SequenceDiagram.write(it, html));
        FigureCard.writeOverview(result, html);

        html.section("when", "Timeline");
        // The script fills it, and closes what shows the same without one.
        html.appendRaw("<div class=\"card live\" id=\"live\" hidden></div>\n");
        html.appendRaw("<details id=\"fixed\" open><summary>Static timeline</summary>\n");
        FigureCard.write(new HealthMap(), result, html);
        html.appendRaw("</details>\n");

        // A verdict that held says what it covers.
        html.foldedUnless(
                result.reason().isEmpty(), () -> CheckSections.expectations(result, html));
        html.folded(() -> {
            CheckSections.findings(result, html);
            result.impact().ifPresent(impact -> ImpactWording.table(impact).write(html));
            StackTraceSection.write(result, html);
            sequence.filter(_ -> !violatesSafety(result))
                    .ifPresent(it -> SequenceDiagram.write(it, html));
            cluster.ifPresent(map -> {
                html.section("where", "Cluster");
                new ClusterCard(map, RunBanner.times(result)).write(html);
            });
            alerts(Alert.of(result.trace()), RunBanner.times(result), html);
            html.section("why", result.hasPartitions() ? "Recoveries and metrics" : "Metrics");
            if (result.hasPartitions()) {
                FigureCard.write(new RecoveryGantt(), result, html);
            }
            FigureCard.write(new LatencyPercentiles(), result, html);
            MetricsSection.write(result, html);
            EventSection.write(result, html);
            RunBanner.writeFacts(result, html);
        });
    }

    private static void alerts(List<Alert> alerts, TimestampFormat times, Html html) {
        if (alerts.isEmpty()) {
            return;
        }
        html.section("alerts", "Monitor alerts");
        html.appendRaw("<div class=\"card\">");
        var table =
                html.startTable("numbers", alerts)
                        .textColumns("Alert", "Reading")
                        .numberColumns("Raised", "Cleared");
        table.writeRows(alert -> {
            html.write(
                    "<td><code>%s</code></td><td>%s</td>",
                    Kind.name(alert.rule()), alert.reading());
            html.numberCell("Raised", times.format(alert.from()));
            html.numberCell("Cleared", alert.until().map(times::format).orElse("–"));
        });
        html.appendRaw("</div>\n");
    }
}
