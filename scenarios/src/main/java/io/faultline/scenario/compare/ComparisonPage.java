package io.faultline.scenario.compare;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.html.Html;
import io.faultline.report.html.SynchronizedTimelines;
import io.faultline.report.html.SynchronizedTimelines.Told;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.compare.Comparison.Failures;
import io.faultline.scenario.compare.StoredTimeline.Event;
import io.faultline.scenario.store.StoredRuns;
import io.faultline.scenario.store.StoredRuns.Made;
import io.faultline.scenario.store.StoredRuns.Row;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Renders a [Comparison] of two results as `compare.html`: both verdicts and the settings, metrics
/// and failures that differ. For two single runs, it also shows the first divergence and both
/// timelines on a common time axis.
///
/// @param before the timeline of the base run, if single runs are compared and it has one
/// @param after the timeline of the new run
record ComparisonPage(
        Comparison comparison, Optional<StoredTimeline> before, Optional<StoredTimeline> after) {

    private static final int MOST_ROWS = 30;
    private static final int MOST_FINDINGS = 6;
    private static final List<String> COLUMNS =
            List.of("Metric", "Base", "New", "Change", "95 % interval");

    static ComparisonPage of(Comparison comparison) {
        boolean isRun = comparison.pairing().before().made() == Made.RUN;
        return new ComparisonPage(
                comparison,
                isRun
                        ? StoredTimeline.beside(comparison.pairing().before().path())
                        : Optional.empty(),
                isRun
                        ? StoredTimeline.beside(comparison.pairing().after().path())
                        : Optional.empty());
    }

    String html() {
        var title = "compare: " + comparison.pairing().after().name();
        if (before.isEmpty() || after.isEmpty()) {
            return CampaignHtml.page(title, html -> fill(Optional.empty(), html));
        }
        var both =
                new SynchronizedTimelines(
                        List.of(told("Base", before.get()), told("New", after.get())), alike());
        return both.page(title, html -> fill(Optional.of(both), html));
    }

    /// The shards whose timeline rows are equal in both reports.
    private List<String> alike() {
        var others = after.orElseThrow().partitions();
        return before.orElseThrow().partitions().entrySet().stream()
                .filter(it -> it.getValue().equals(others.get(it.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Told told(String name, StoredTimeline page) {
        return new Told(name, page.data(), page.end());
    }

    private void fill(Optional<SynchronizedTimelines> timelines, Html html) {
        banner(html);
        new ImpactComparison(comparison.pairing()).table().ifPresent(table -> table.write(html));
        html.raw("<div class=\"pair\">");
        side("Base", comparison.pairing().before(), html);
        side("New", comparison.pairing().after(), html);
        html.raw("</div>\n");
        comparison
                .leftOut()
                .forEach(remark -> {
                    html.write("<p class=\"note\">%s</p>", "Note: " + remark + ".");
                    html.raw("\n");
                });
        settings(html);
        comparison.logs().ifPresent(logs -> logs.write(html));
        if (timelines.isPresent()) {
            fork(FirstDivergence.of(before.orElseThrow(), after.orElseThrow()), html);
            CampaignHtml.section("Aligned timelines", html);
            timelines.get().write(html);
        } else if (comparison.pairing().before().made() == Made.RUN) {
            html.raw("<p class=\"note\">No timelines: report.html is missing from one of the");
            html.raw(" results, or comes from a Faultline version without timelines.</p>\n");
        }
        figures(html);
        failures("New failures", comparison.newFailures(), html);
        failures("Failures no longer seen", comparison.vanishedFailures(), html);
        conditions(html);
    }

    private void banner(Html html) {
        var outcome = comparison.outcome();
        var word = outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        var reason = new ComparisonText(comparison).reason(outcome);
        new Banner(
                        switch (outcome) {
                            case REGRESSION -> "violated";
                            case NOTHING_COMPARED -> "inconclusive";
                            case IDENTICAL -> "held";
                            case DIFFERENT, NO_DIFFERENCE_SHOWN -> "neutral";
                        },
                        switch (outcome) {
                            case REGRESSION -> '✗';
                            case NOTHING_COMPARED -> '?';
                            case IDENTICAL -> '=';
                            case DIFFERENT, NO_DIFFERENCE_SHOWN -> '≠';
                        },
                        "compare",
                        Html.capital(word),
                        comparison.pairing().after().name(),
                        Html.capital(Quantity.inMilliseconds(reason)) + ".")
                .write(new LinkedHashMap<>(), html);
    }

    private void side(String name, StoredRuns runs, Html html) {
        html.raw("<div class=\"card\"><h3>" + name + "</h3><p><code>");
        html.text(runs.path().toString());
        html.raw("</code></p>\n");
        var rows = runs.cells().stream().flatMap(cell -> cell.rows().stream()).toList();
        if (runs.made() == Made.RUN) {
            run(rows.getFirst(), html);
        } else {
            long failed = rows.stream().filter(Row::isFailure).count();
            html.element(
                    "p",
                    "%s of %s failed; seeds %s"
                            .formatted(
                                    Quantity.count(failed),
                                    Quantity.count(rows.size(), "run"),
                                    runs.seeds()));
        }
        html.raw("</div>\n");
    }

    private static void run(Row row, Html html) {
        var answer = Kind.name(row.answer());
        html.raw("<p><span class=\"badge " + answer + "\">" + row.answer().mark() + " " + answer);
        html.raw("</span> seed " + row.seed() + "</p>");
        if (!row.findings().isEmpty()) {
            html.raw("<ul>");
            row.findings().entrySet().stream()
                    .limit(MOST_FINDINGS)
                    .forEach(finding -> {
                        html.raw("<li><code>");
                        html.text(finding.getKey());
                        html.raw("</code>: ");
                        html.text(Quantity.inMilliseconds(finding.getValue()));
                        html.raw("</li>");
                    });
            html.raw("</ul>");
            if (row.findings().size() > MOST_FINDINGS) {
                html.element("p", "… and " + (row.findings().size() - MOST_FINDINGS) + " more");
            }
        }
    }

    private void settings(Html html) {
        var settings = comparison.settings();
        if (!settings.isEmpty()) {
            CampaignHtml.section("Settings that differ", html);
            table(
                    List.of("Setting", "Base", "New"),
                    settings.stream()
                            .map(it -> List.of(it.path(), orNone(it.before()), orNone(it.after())))
                            .toList(),
                    html);
        }
    }

    private static String orNone(String value) {
        return value.isEmpty() ? "–" : value;
    }

    private static void table(List<String> columns, List<List<String>> rows, Html html) {
        html.raw("<div class=\"card\">");
        var table = html.table("", rows.subList(0, Math.min(MOST_ROWS, rows.size()))).focusable();
        columns.forEach(table::text);
        table.rows(row -> {
            html.write("<td><code>%s</code></td>", row.getFirst());
            for (int i = 1; i < row.size(); i++) {
                html.write("<td data-column=\"%s\">%s</td>", columns.get(i), row.get(i));
            }
        });
        if (rows.size() > MOST_ROWS) {
            html.element("p", "… and " + (rows.size() - MOST_ROWS) + " more");
        }
        html.raw("</div>\n");
    }

    private static void fork(FirstDivergence fork, Html html) {
        CampaignHtml.section("First divergence", html);
        if (fork.isNone()) {
            html.element("p", "None: both reports show the same events.");
            return;
        }
        html.write(
                "<p class=\"look\">%s</p>",
                fork.alike() == 0
                        ? "The runs differ from the first event."
                        : "The runs diverge after %s:"
                                .formatted(Quantity.count(fork.alike(), "identical event")));
        html.raw("<div class=\"pair\">");
        events("Base", 1, fork.before(), html);
        events("New", 2, fork.after(), html);
        html.raw("</div>\n");
    }

    private static void events(String name, int side, List<Event> events, Html html) {
        html.raw("<div class=\"card\"><h3>" + name + "</h3><ol>");
        for (var event : events) {
            html.raw("<li><a href=\"#" + side + "-event-" + event.index() + "\">");
            html.text(Quantity.inMilliseconds(new SimTime(event.nanos()).toString()));
            html.raw("</a> ");
            html.text(event.text());
            html.raw("</li>");
        }
        html.raw(events.isEmpty() ? "<li>no more events</li>" : "");
        html.raw("</ol></div>");
    }

    private void figures(Html html) {
        var shown = comparison.shown();
        var table = shown.isEmpty() ? comparison.measured() : shown;
        if (table.isEmpty()) {
            return;
        }
        CampaignHtml.section(
                shown.isEmpty()
                        ? "Metrics that differ, possibly due to noise"
                        : "Metrics that differ significantly",
                html);
        table(
                COLUMNS,
                table.stream()
                        .map(it -> {
                            var row = new ArrayList<>(it.written());
                            row.addFirst(it.figure().name());
                            return List.copyOf(row);
                        })
                        .toList(),
                html);
        CampaignHtml.meanings(table.stream().map(it -> it.figure().name()).toList(), html);
    }

    private static void failures(String title, List<Failures> failures, Html html) {
        if (!failures.isEmpty()) {
            CampaignHtml.section(title, html);
            table(
                    List.of("Failure", "Runs", "Example seed"),
                    failures.stream()
                            .map(it ->
                                    List.of(
                                            it.signature(),
                                            Quantity.count(Math.max(it.before(), it.after())),
                                            Long.toString(it.example().seed())))
                            .toList(),
                    html);
        }
    }

    private void conditions(Html html) {
        if (!comparison.isDefault()) {
            CampaignHtml.section("Regression conditions", html);
            table(
                    List.of("Condition", "Result"),
                    comparison.conditions().entrySet().stream()
                            .map(it ->
                                    List.of(
                                            it.getKey().text(),
                                            Kind.name(it.getValue()).replace('-', ' ')))
                            .toList(),
                    html);
        }
    }
}
