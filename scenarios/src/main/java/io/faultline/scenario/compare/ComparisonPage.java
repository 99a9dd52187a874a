package io.faultline.scenario.compare;

import io.faultline.model.Kind;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.html.SynchronizedTimelines;
import io.faultline.report.html.SynchronizedTimelines.Told;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.compare.Comparison.Failures;
import io.faultline.scenario.compare.StoredTimeline.Event;
import io.faultline.scenario.store.StoredRuns;
import io.faultline.scenario.store.StoredRuns.Made;
import io.faultline.scenario.store.StoredRuns.Row;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Renders a [Comparison] of two results as `compare.html`: both verdicts and the settings, metrics
/// and failures that differ. For two single runs, it also shows the first divergence and both
/// timelines on a common time axis.
///
/// @param baseTimeline the timeline of the base run, if single runs are compared and it has one
/// @param newTimeline the timeline of the new run
record ComparisonPage(
        Comparison comparison,
        Optional<StoredTimeline> baseTimeline,
        Optional<StoredTimeline> newTimeline) {

    private static final int MAX_ROWS = 30;
    private static final int MAX_FINDINGS = 6;
    private static final List<String> COLUMNS =
            List.of("Metric", "Base", "New", "Change", "95 % interval");

    static ComparisonPage of(Comparison comparison) {
        boolean isRun = comparison.pairing().before().kind() == Made.RUN;
        return new ComparisonPage(
                comparison,
                isRun
                        ? StoredTimeline.fromResults(comparison.pairing().before().path())
                        : Optional.empty(),
                isRun
                        ? StoredTimeline.fromResults(comparison.pairing().after().path())
                        : Optional.empty());
    }

    String render() {
        var title = "compare: " + comparison.pairing().after().scenarioName();
        if (baseTimeline.isEmpty() || newTimeline.isEmpty()) {
            return new Page(title).render(html -> writeBody(Optional.empty(), html));
        }
        var both =
                new SynchronizedTimelines(
                        List.of(
                                timelineData("Base", baseTimeline.get()),
                                timelineData("New", newTimeline.get())),
                        identicalShards());
        return both.renderPage(title, html -> writeBody(Optional.of(both), html));
    }

    /// The shards whose timeline rows are equal in both reports.
    private List<String> identicalShards() {
        var others = newTimeline.orElseThrow().barsByShard();
        return baseTimeline.orElseThrow().barsByShard().entrySet().stream()
                .filter(it -> it.getValue().equals(others.get(it.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Told timelineData(String name, StoredTimeline page) {
        return new Told(name, page.embeddedData(), page.endNanos());
    }

    private void writeBody(Optional<SynchronizedTimelines> timelines, Html html) {
        writeBanner(html);
        new ImpactComparison(comparison.pairing()).table().ifPresent(table -> table.write(html));
        html.appendRaw("<div class=\"pair\">");
        writeSide("Base", comparison.pairing().before(), html);
        writeSide("New", comparison.pairing().after(), html);
        html.appendRaw("</div>\n");
        comparison.caveats().forEach(it -> html.write("<p class=\"note\">Note: %s.</p>\n", it));
        writeSettings(html);
        comparison.logComparison().ifPresent(logs -> logs.writeHtml(html));
        if (timelines.isPresent()) {
            writeDivergence(
                    FirstDivergence.of(baseTimeline.orElseThrow(), newTimeline.orElseThrow()),
                    html);
            html.folded(() -> {
                html.section("Aligned timelines");
                timelines.get().write(html);
            });
        } else if (comparison.pairing().before().kind() == Made.RUN) {
            html.appendRaw(
                    "<p class=\"note\">No timelines: report.html is missing from one of the");
            html.appendRaw(" results, or comes from a Faultline version without timelines.</p>\n");
        }
        writeMetrics(html);
        writeFailures("New failures", comparison.newFailures(), html);
        writeFailures("Failures no longer seen", comparison.vanishedFailures(), html);
        writeConditions(html);
    }

    private void writeBanner(Html html) {
        var outcome = comparison.outcome();
        var word = outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        var reason = new ComparisonText(comparison).describeReason(outcome);
        new Banner(
                        switch (outcome) {
                            case REGRESSION -> "violated";
                            case NOTHING_COMPARED, INCONCLUSIVE -> "inconclusive";
                            case IDENTICAL -> "held";
                            case DIFFERENT, NO_DIFFERENCE_SHOWN -> "neutral";
                        },
                        switch (outcome) {
                            case REGRESSION -> '✗';
                            case NOTHING_COMPARED, INCONCLUSIVE -> '?';
                            case IDENTICAL -> '=';
                            case DIFFERENT, NO_DIFFERENCE_SHOWN -> '≠';
                        },
                        "compare",
                        Html.capitalise(word),
                        comparison.pairing().after().scenarioName(),
                        Html.capitalise(Quantity.inMilliseconds(reason)) + ".")
                .write(List.of(), html);
    }

    private void writeSide(String name, StoredRuns runs, Html html) {
        html.write("<div class=\"card\"><h3>%s</h3><p><code>%s</code></p>\n", name, runs.path());
        var rows = runs.cells().stream().flatMap(cell -> cell.rows().stream()).toList();
        if (runs.kind() == Made.RUN) {
            writeRun(rows.getFirst(), html);
        } else {
            long failed = rows.stream().filter(Row::isFailure).count();
            html.appendElement(
                    "p",
                    "%s of %s failed; seeds %s"
                            .formatted(
                                    Quantity.count(failed),
                                    Quantity.count(rows.size(), "run"),
                                    runs.seeds()));
        }
        html.appendRaw("</div>\n");
    }

    private static void writeRun(Row row, Html html) {
        var answer = Kind.name(row.answer());
        html.appendRaw(
                "<p><span class=\"badge " + answer + "\">" + row.answer().mark() + " " + answer);
        html.appendRaw("</span> seed " + row.seed() + "</p>");
        if (!row.findings().isEmpty()) {
            html.appendRaw("<ul>");
            for (var it : row.findings().entrySet().stream().limit(MAX_FINDINGS).toList()) {
                var finding = Quantity.inMilliseconds(it.getValue());
                html.write("<li><code>%s</code>: %s</li>", it.getKey(), finding);
            }
            html.appendRaw("</ul>");
            if (row.findings().size() > MAX_FINDINGS) {
                html.appendElement(
                        "p", "… and " + (row.findings().size() - MAX_FINDINGS) + " more");
            }
        }
    }

    private void writeSettings(Html html) {
        var settings = comparison.changedSettings();
        if (!settings.isEmpty()) {
            html.section("Settings that differ");
            writeTable(
                    List.of("Setting", "Base", "New"),
                    settings.stream()
                            .map(it ->
                                    List.of(
                                            it.path(),
                                            dashIfEmpty(it.before()),
                                            dashIfEmpty(it.after())))
                            .toList(),
                    html);
        }
    }

    private static String dashIfEmpty(String value) {
        return value.isEmpty() ? "–" : value;
    }

    private static void writeTable(List<String> columns, List<List<String>> rows, Html html) {
        CampaignHtml.writeTable(columns, rows, MAX_ROWS, html);
    }

    private static void writeDivergence(FirstDivergence fork, Html html) {
        html.section("First divergence");
        if (fork.isIdentical()) {
            html.appendElement("p", "None: both reports show the same events.");
            return;
        }
        html.write(
                "<p class=\"look\">%s</p><div class=\"pair\">",
                fork.commonPrefixLength() == 0
                        ? "The runs differ from the first event."
                        : "The runs diverge after %s:"
                                .formatted(
                                        Quantity.count(
                                                fork.commonPrefixLength(), "identical event")));
        writeEvents("Base", 1, fork.baseEvents(), html);
        writeEvents("New", 2, fork.newEvents(), html);
        html.appendRaw("</div>\n");
    }

    private static void writeEvents(String name, int side, List<Event> events, Html html) {
        html.appendRaw("<div class=\"card\"><h3>" + name + "</h3><ol>");
        for (var event : events) {
            html.write("<li><a href=\"#%s-event-%s\">", side, event.traceIndex());
            html.write("%s</a> %s</li>", Quantity.instant(event.timeNanos()), event.text());
        }
        html.appendRaw(events.isEmpty() ? "<li>no more events</li>" : "");
        html.appendRaw("</ol></div>");
    }

    private void writeMetrics(Html html) {
        var shown = comparison.significantChanges();
        var table = shown.isEmpty() ? comparison.nonzeroDifferences() : shown;
        if (table.isEmpty()) {
            return;
        }
        html.section(
                shown.isEmpty()
                        ? "Metrics that differ, possibly due to noise"
                        : "Metrics that differ significantly");
        writeTable(
                COLUMNS,
                table.stream()
                        .map(it -> {
                            var row = new ArrayList<>(it.tableCells());
                            row.addFirst(it.metric().name());
                            return List.copyOf(row);
                        })
                        .toList(),
                html);
        CampaignHtml.writeDefinitions(table.stream().map(it -> it.metric().name()).toList(), html);
    }

    private static void writeFailures(String title, List<Failures> failures, Html html) {
        if (!failures.isEmpty()) {
            html.section(title);
            writeTable(
                    List.of("Failure", "Runs", "Example seed"),
                    failures.stream()
                            .map(it ->
                                    List.of(
                                            Signature.inWords(it.signature()),
                                            Quantity.count(
                                                    Math.max(it.baseRunCount(), it.newRunCount())),
                                            Long.toString(it.exampleRun().seed())))
                            .toList(),
                    html);
        }
    }

    private void writeConditions(Html html) {
        if (!comparison.usesDefaultConditions()) {
            html.section("Regression conditions");
            writeTable(
                    List.of("Condition", "Result"),
                    comparison.answersByCondition().entrySet().stream()
                            .map(it ->
                                    List.of(
                                            it.getKey().text(),
                                            Kind.name(it.getValue()).replace('-', ' ')))
                            .toList(),
                    html);
        }
    }
}
