package io.faultline.scenario.search;

import io.faultline.report.AttemptHistogram;
import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.chart.CoverageCurve;
import io.faultline.report.html.Html;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.BaselineFailure;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.Coverage;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.shrink.ShrinkPage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Renders `summary.html`, the HTML report of a seed search. Shows whether any run failed, the
/// distinct failures, the metric distributions, the untested fault combinations, and whether more
/// seeds are likely to find more.
///
/// @param report the results of the search
/// @param folder the search's output directory, if known; used to link to the timelines of failures
/// @param howFar a description of the progress, if the search is still running
public record SearchPage(SearchReport report, Optional<Path> folder, Optional<String> howFar) {

    public static final String NAME = "summary.html";

    private static final int MOST_GROUPS = 50;
    private static final int MOST_NEWS = 200;

    public String html() {
        var headline = report.headline();
        return CampaignHtml.page(
                capital(headline.word()) + ": " + headline.rest(), howFar, this::fill);
    }

    private void fill(Html html) {
        howFar.ifPresentOrElse(
                words ->
                        Banner.unfinished("search", report.plan().scenario().name(), words)
                                .write(counts(), html),
                () -> banner(html));
        report.summary()
                .impact()
                .table(report.summary().runs())
                .ifPresent(table -> table.write(html));
        if (howFar.isEmpty()) {
            facts(html);
        }
        report.baseline().ifPresent(it -> baseline(it, html));
        groups(html);
        assertions(html);
        unexercised(html);
        found(html);
        new DistributionTables(report.summary()).write(html);
        AttemptHistogram.writeAll(
                report.summary().measurements(),
                report.plan().scenario().clients().map(Clients::timeouts).orElse(Map.of()),
                html);
        report.guided()
                .ifPresentOrElse(
                        it -> features(it, html),
                        () -> {
                            coverage(html);
                            growth(html);
                        });
        if (howFar.isEmpty()) {
            html.raw("<p class=\"note\">In this directory, <code>summary.json</code> contains ");
            html.raw("all results and <code>runs.ndjson</code> one record per run.</p>\n");
        }
    }

    private LinkedHashMap<String, Long> counts() {
        var summary = report.summary();
        var counts = new LinkedHashMap<String, Long>();
        counts.put("✗ failed", summary.failures());
        counts.put("? inconclusive", summary.runs(2));
        counts.put("✓ clean", summary.runs(0));
        return counts;
    }

    private void banner(Html html) {
        var headline = report.headline();
        boolean isOver = report.ending() != Campaign.Ending.INTERRUPTED;
        boolean isClean = report.exitCode() == 0 && isOver;
        boolean hasFailures = report.hasFailures();
        new Banner(
                        hasFailures ? "violated" : isClean ? "held" : "inconclusive",
                        hasFailures ? '✗' : isClean ? '✓' : '?',
                        "search",
                        capital(headline.word()),
                        headline.rest(),
                        meaning())
                .write(counts(), html);
    }

    /// A sentence that interprets the counts, and warns if the search proves nothing.
    private String meaning() {
        var summary = report.summary();
        long runs = summary.runs();
        if (summary.failures() == 0 && report.hasFailures()) {
            return "No seed failed, but a run without faults did.";
        }
        if (runs == 0) {
            return "No run was counted: this search proves nothing.";
        }
        if (summary.failures() > 0) {
            return "%s of %s failed, with %s."
                    .formatted(
                            Quantity.count(summary.failures()),
                            Quantity.count(runs, "run"),
                            Quantity.count(
                                    report.groups().stream()
                                            .filter(group -> group.getValue().exitCode() != 2)
                                            .count(),
                                    "distinct failure"));
        }
        if (summary.runs(2) == runs) {
            return "No run was conclusive (%s in total): this search proves nothing."
                    .formatted(Quantity.count(runs, "run"));
        }
        return summary.runs(2) > 0
                ? "No run failed, but the verdict was inconclusive for %s of %s."
                        .formatted(Quantity.count(summary.runs(2)), Quantity.count(runs, "run"))
                : report.failureProbability()
                        .map(share ->
                                "No run failed: fewer than %s of all seeds fail, at 95 %% confidence."
                                        .formatted(share.percent().getLast()))
                        .orElse(
                                summary.isOneRun()
                                        ? "No run failed, but all seeds produced the same run."
                                        : "No run failed.");
    }

    private void facts(Html html) {
        var summary = report.summary();
        var facts = new LinkedHashMap<String, String>();
        facts.put("Seeds", report.seeds());
        facts.put("Failure rate", capital(report.probability()));
        long different = summary.runs(RunRecord.NOT_REPEATABLE);
        facts.put(
                "Determinism",
                different == 0
                        ? "%s of %s rerun, 0 diverged"
                                .formatted(
                                        Quantity.count(summary.twice()),
                                        Quantity.count(summary.runs(), "run"))
                        : Quantity.count(different, "run") + " diverged when rerun");
        facts.put("Version", report.version());
        CampaignHtml.facts(facts, html);
    }

    private void groups(Html html) {
        var groups = report.groups();
        CampaignHtml.section("Failures", html);
        if (groups.isEmpty()) {
            html.raw("<div class=\"card\">");
            html.element("p", report.summary().runs() == 0 ? "Nothing was run." : "None.");
            html.raw("</div>\n");
        }
        groups.stream().limit(MOST_GROUPS).forEach(group -> group(group, html));
        if (groups.size() > MOST_GROUPS) {
            html.element(
                    "p",
                    "… and "
                            + Quantity.count(groups.size() - MOST_GROUPS)
                            + " more; see summary.json.");
        }
    }

    private void unexercised(Html html) {
        if (!report.unexercisedKinds().isEmpty()) {
            CampaignHtml.section("Faults that no seed exercised", html);
            html.write(
                    "<div class=\"card\"><p>%s. These took effect in no run; search more seeds, or"
                            + " name them in <code>swarm.kinds</code>.</p></div>\n",
                    String.join(", ", report.unexercisedKinds()));
        }
    }

    private void assertions(Html html) {
        var runs = report.summary().assertions().runs();
        if (runs.isEmpty()) {
            return;
        }
        CampaignHtml.section("Assertions", html);
        html.raw(
                "<div class=\"card\"><p>At least one run must satisfy each assertion, or the search"
                        + " is");
        html.raw(" inconclusive.</p>");
        var table = html.table("", runs.keySet()).focusable().numbers("Runs").text("Assertion");
        table.body(
                "",
                name -> {
                    html.raw("<tr>");
                    html.number(
                            "Runs", runs.get(name) == 0 ? "none" : Quantity.count(runs.get(name)));
                    html.write("<td><code>%s</code></td></tr>", name);
                });
        html.raw("</div>\n");
    }

    /// Writes the findings that did not fail a run.
    private void found(Html html) {
        if (report.summary().found().isEmpty()) {
            return;
        }
        CampaignHtml.section("Other findings", html);
        html.raw("<div class=\"card\">");
        var table = html.table("", report.found()).focusable().numbers("Runs");
        table.text("Finding", "First occurrence");
        table.body(
                "",
                seen -> {
                    var first = seen.getValue();
                    var sentence = Html.stopped(Quantity.inMilliseconds(first.sentence()));
                    html.raw("<tr>");
                    html.number("Runs", Quantity.count(first.count()));
                    html.write("<td><code>%s</code></td>", seen.getKey());
                    html.write("<td>Seed %s: %s</td></tr>\n", first.seed(), sentence);
                });
        html.raw("\n<p class=\"note\">No expectation covers these findings, so ");
        html.raw(
                "they did not fail the runs. Use <code>--strict</code> to fail on"
                        + " them.</p></div>\n");
    }

    private static void baseline(BaselineFailure baseline, Html html) {
        html.raw("<div class=\"card\"><h3>Fails without faults</h3>\n<p>");
        html.text(Quantity.inMilliseconds(baseline.finding()));
        html.raw("</p>\n<p>To reproduce it, run ");
        html.element("code", BaselineFailure.FILE);
        html.raw(" in this directory.</p></div>\n");
    }

    private void group(Map.Entry<String, SearchSummary.Group> entry, Html html) {
        var group = entry.getValue();
        boolean isOpen = group.exitCode() == 2;
        html.raw("<div class=\"card\"><h3><span class=\"badge ");
        html.raw(isOpen ? "inconclusive" : "violated");
        html.raw("\">");
        html.text(Quantity.count(group.count(), "run"));
        html.raw("</span> ");
        html.element("code", entry.getKey());
        html.raw("</h3>\n");
        var findings = new ArrayList<>(group.findings().entrySet());
        html.raw("<p>First seen with seed <b>" + group.seed() + "</b>");
        html.text(
                findings.isEmpty()
                        ? "."
                        : ": " + Quantity.inMilliseconds(findings.getFirst().getValue()));
        html.raw("</p>\n");
        Optional.ofNullable(report.causes().get(entry.getKey()))
                .flatMap(SearchReport.Cause::line)
                .ifPresent(line ->
                        html.write(
                                "<p>Their common log line is %s:</p>\n<pre>%s</pre>\n",
                                line.rarity(), line.text()));
        if (group.count() > 1) {
            html.raw("<p>Seeds: ");
            html.text(report.seedList(entry.getKey()).replace(",", ", "));
            html.raw("</p>\n");
        }
        if (findings.size() > 1) {
            html.raw("<details><summary>");
            html.text(Quantity.count(findings.size() - 1, "more finding") + " in that run");
            html.raw("</summary><ul>");
            for (var finding : findings.subList(1, findings.size())) {
                html.raw("<li>");
                html.element("code", finding.getKey());
                html.text(": " + Quantity.inMilliseconds(finding.getValue()));
                html.raw("</li>");
            }
            html.raw("</ul></details>\n");
        }
        var page = FirstFailureReports.page(group.seed());
        if (folder.filter(it -> Files.exists(it.resolve(page))).isPresent()) {
            html.raw("<p><a href=\"" + page + "\">Timeline of seed " + group.seed() + "</a></p>\n");
        }
        var run = report.replay(group.seed());
        boolean hasFile = report.guided().isPresent() && howFar.isEmpty();
        if (hasFile) {
            var file = GuidedScenarios.file(group.seed());
            html.raw(
                    "<p>To reproduce or shrink it, pass <a href=\"" + file + "\">" + file + "</a>");
            html.raw(" to <code>faultline run</code> or <code>faultline shrink</code>.</p>\n");
        } else {
            CampaignHtml.command("Reproduce", run, html);
        }
        var shrunk = report.shrunk().get(entry.getKey());
        if (shrunk != null) {
            html.raw("<p>The smallest scenario with the same failure needs ");
            html.text(shrunk.line());
            html.raw(": <a href=\"");
            html.raw(SearchReport.folder(group.seed()) + "/" + ShrinkPage.NAME);
            html.raw("\">see what was removed</a>.</p>\n");
            CampaignHtml.text("Smallest scenario", shrunk.yaml(), html);
        } else if (!hasFile && report.firstFailures().containsKey(entry.getKey())) {
            CampaignHtml.command("Shrink", instead(run, "shrink"), html);
        }
        html.raw("</div>\n");
    }

    /// Rewrites a `run` command line to use another command.
    private static String instead(String run, String command) {
        return run.replaceFirst("^(\\S+) run ", "$1 " + command + " ");
    }

    private void features(GuidedResults guided, Html html) {
        long runs = report.summary().runs();
        var features = new TreeMap<Long, Long>();
        guided.growth().forEach(step -> features.put(step.runs(), step.features()));
        CampaignHtml.section("Coverage by number of runs", html);
        html.raw("<figure class=\"card\"><figcaption>");
        html.element("p", capital(guided.sentence(runs)) + ".");
        html.raw("</figcaption><div class=\"scroll\" tabindex=\"0\">");
        html.raw(new CoverageCurve(features, runs).svg() + "</div>");
        html.raw(
                "<p class=\"note\">A feature is a kind of log line, file operation or connection,");
        html.raw(" or two of these in succession. While the curve rises, more runs are likely to");
        html.raw(" reach new behaviour.</p></figure>\n");
    }

    private void coverage(Html html) {
        var coverage = report.summary().coverage();
        var never = report.neverHitTogether();
        var kinds = new TreeSet<>(coverage.runs().keySet());
        kinds.addAll(never.keySet());
        CampaignHtml.section("Fault coverage by recovery phase", html);
        html.raw("<div class=\"card\">");
        if (kinds.isEmpty()) {
            html.raw("<p>No faults were planned, so none overlapped a recovery.</p></div>\n");
            return;
        }
        html.raw(
                "<p class=\"look\"><b>What to look for.</b> Each cell counts the runs in which a"
                        + " kind of fault ");
        html.raw("was active during a recovery phase. A pair marked <b>never</b> was not ");
        html.raw("tested.</p>\n");
        var table = html.matrix(kinds).corner().columns(Coverage.phases());
        table.rows(kind -> {
            html.rowHeading(kind);
            for (var phase : Coverage.phases()) {
                long runs =
                        coverage.runs().getOrDefault(kind, new TreeMap<>()).getOrDefault(phase, 0L);
                double share = (double) runs / Math.max(1, report.summary().runs());
                var shade = runs == 0 ? "no" : CampaignHtml.shade(share);
                html.cell(shade, runs == 0 ? "never" : Quantity.count(runs));
            }
        });
        html.raw("</div>\n");
    }

    private void growth(Html html) {
        CampaignHtml.section("New findings by seed", html);
        html.raw("<div class=\"card\">");
        html.element("p", outlook());
        var news = report.news();
        if (news.isEmpty()) {
            html.raw("</div>\n");
            return;
        }
        long ways = ways(Long.MAX_VALUE);
        long meetings = meetings(Long.MAX_VALUE);
        long known = -1;
        var shown = new ArrayList<Long>();
        for (long runs : milestones(report.summary().runs())) {
            if (ways(runs) + meetings(runs) != known || runs >= report.summary().runs()) {
                shown.add(runs); // It has a new finding, or is the last row.
            }
            known = ways(runs) + meetings(runs);
        }
        var table = html.table("numbers growth", shown).numbers("Seeds", "Distinct failures");
        table.text("").numbers("Fault–phase pairs").text("");
        table.rows(runs -> {
            html.number("Seeds", Quantity.count(runs));
            grown("Distinct failures", ways(runs), ways, html);
            grown("Fault–phase pairs", meetings(runs), meetings, html);
        });
        html.raw("\n<details><summary>All new findings</summary>");
        var first = news.subList(0, Math.min(MOST_NEWS, news.size()));
        var findings = html.table("numbers", first).numbers("Seed").text("New");
        findings.rows(one -> {
            html.number("Seed", Long.toString(one.seed()));
            var all = new ArrayList<>(one.meetings());
            if (!one.signature().isEmpty()) {
                all.addFirst(one.signature());
            }
            html.element("td", String.join("; ", all));
        });
        if (news.size() > MOST_NEWS) {
            html.element("p", "… and " + Quantity.count(news.size() - MOST_NEWS) + " more.");
        }
        html.raw("</details></div>\n");
    }

    private static void grown(String column, long number, long all, Html html) {
        html.number(column, Quantity.count(number));
        html.cell(() -> CampaignHtml.bar(all == 0 ? 0 : (double) number / all, html));
    }

    private String outlook() {
        var news = report.news();
        long runs = report.summary().runs();
        if (news.isEmpty()) {
            return runs == 0 ? "Nothing was run." : "No seed found anything new.";
        }
        long since = runs - news.getLast().runs();
        var last = "Seed " + news.getLast().seed() + " was the last to find something new";
        return since == 0
                ? last + ". It was also the last seed run, so more seeds may find more."
                : last + ". " + Quantity.count(since, "seed") + " after it found nothing new.";
    }

    private long ways(long runs) {
        return news(runs).stream().filter(one -> !one.signature().isEmpty()).count();
    }

    private long meetings(long runs) {
        return news(runs).stream().mapToLong(one -> one.meetings().size()).sum();
    }

    /// The new findings within the given number of runs.
    private List<SearchDiscovery> news(long runs) {
        return report.news().stream().takeWhile(one -> one.runs() <= runs).toList();
    }

    /// 1, 2, 5, 10, 20, … and the last.
    private static List<Long> milestones(long last) {
        var milestones = new ArrayList<Long>();
        for (long power = 1; power < last; power *= 10) {
            for (long digit : new long[] {1, 2, 5}) {
                if (digit * power < last) {
                    milestones.add(digit * power);
                }
            }
        }
        milestones.add(last);
        return milestones;
    }

    private static String capital(String text) {
        var lower =
                text.equals(text.toUpperCase(Locale.ROOT)) ? text.toLowerCase(Locale.ROOT) : text;
        return lower.substring(0, 1).toUpperCase(Locale.ROOT) + lower.substring(1);
    }
}
