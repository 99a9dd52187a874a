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
/// @param progress a description of the progress, if the search is still running
public record SearchPage(SearchReport report, Optional<Path> folder, Optional<String> progress) {

    public static final String NAME = "summary.html";

    private static final int MAX_GROUPS = 50;
    private static final int MAX_DISCOVERIES = 200;

    public String html() {
        var headline = report.headline();
        return CampaignHtml.page(
                capitalise(headline.status()) + ": " + headline.details(),
                progress,
                this::writeBody);
    }

    private void writeBody(Html html) {
        progress.ifPresentOrElse(
                words ->
                        Banner.inProgress("search", report.plan().scenario().name(), words)
                                .write(counts(), html),
                () -> writeBanner(html));
        report.summary()
                .impact()
                .table(report.summary().runs())
                .ifPresent(table -> table.write(html));
        if (progress.isEmpty()) {
            writeFacts(html);
        }
        report.baseline().ifPresent(it -> writeBaseline(it, html));
        writeGroups(html);
        writeAssertions(html);
        writeUnexercised(html);
        writeOtherFindings(html);
        new DistributionTables(report.summary()).write(html);
        AttemptHistogram.writeAll(
                report.summary().measurements(),
                report.plan().scenario().clients().map(Clients::timeouts).orElse(Map.of()),
                html);
        report.guided()
                .ifPresentOrElse(
                        it -> writeFeatures(it, html),
                        () -> {
                            writeCoverage(html);
                            writeGrowth(html);
                        });
        if (progress.isEmpty()) {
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

    private void writeBanner(Html html) {
        var headline = report.headline();
        boolean isOver = report.ending() != Campaign.Ending.INTERRUPTED;
        boolean isClean = report.exitCode() == 0 && isOver;
        boolean hasFailures = report.hasFailures();
        new Banner(
                        hasFailures ? "violated" : isClean ? "held" : "inconclusive",
                        hasFailures ? '✗' : isClean ? '✓' : '?',
                        "search",
                        capitalise(headline.status()),
                        headline.details(),
                        interpretation())
                .write(counts(), html);
    }

    /// A sentence that interprets the counts, and warns if the search proves nothing.
    private String interpretation() {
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
                                summary.areRunsIdentical()
                                        ? "No run failed, but all seeds produced the same run."
                                        : "No run failed.");
    }

    private void writeFacts(Html html) {
        var summary = report.summary();
        var facts = new LinkedHashMap<String, String>();
        facts.put("Seeds", report.describeSeeds());
        facts.put("Failure rate", capitalise(report.describeFailureProbability()));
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
        CampaignHtml.writeFacts(facts, html);
    }

    private void writeGroups(Html html) {
        var groups = report.groups();
        CampaignHtml.writeSectionHeading("Failures", html);
        if (groups.isEmpty()) {
            html.raw("<div class=\"card\">");
            html.element("p", report.summary().runs() == 0 ? "Nothing was run." : "None.");
            html.raw("</div>\n");
        }
        groups.stream().limit(MAX_GROUPS).forEach(group -> writeGroup(group, html));
        if (groups.size() > MAX_GROUPS) {
            html.element(
                    "p",
                    "… and "
                            + Quantity.count(groups.size() - MAX_GROUPS)
                            + " more; see summary.json.");
        }
    }

    private void writeUnexercised(Html html) {
        if (!report.unexercisedKinds().isEmpty()) {
            CampaignHtml.writeSectionHeading("Faults that no seed exercised", html);
            html.write(
                    "<div class=\"card\"><p>%s. These took effect in no run; search more seeds, or"
                            + " name them in <code>swarm.kinds</code>.</p></div>\n",
                    String.join(", ", report.unexercisedKinds()));
        }
    }

    private void writeAssertions(Html html) {
        var runs = report.summary().assertions().runs();
        if (runs.isEmpty()) {
            return;
        }
        CampaignHtml.writeSectionHeading("Assertions", html);
        html.raw(
                "<div class=\"card\"><p>At least one run must satisfy each assertion, or the search"
                        + " is");
        html.raw(" inconclusive.</p>");
        var table =
                html.table("", runs.keySet())
                        .focusable()
                        .numberColumns("Runs")
                        .textColumns("Assertion");
        table.writeBody(
                "",
                name -> {
                    html.raw("<tr>");
                    html.numberCell(
                            "Runs", runs.get(name) == 0 ? "none" : Quantity.count(runs.get(name)));
                    html.write("<td><code>%s</code></td></tr>", name);
                });
        html.raw("</div>\n");
    }

    /// Writes the findings that did not fail a run.
    private void writeOtherFindings(Html html) {
        if (report.summary().found().isEmpty()) {
            return;
        }
        CampaignHtml.writeSectionHeading("Other findings", html);
        html.raw("<div class=\"card\">");
        var table = html.table("", report.unexpectedFindings()).focusable().numberColumns("Runs");
        table.textColumns("Finding", "First occurrence");
        table.writeBody(
                "",
                seen -> {
                    var first = seen.getValue();
                    var sentence = Html.withFullStop(Quantity.inMilliseconds(first.sentence()));
                    html.raw("<tr>");
                    html.numberCell("Runs", Quantity.count(first.count()));
                    html.write("<td><code>%s</code></td>", seen.getKey());
                    html.write("<td>Seed %s: %s</td></tr>\n", first.seed(), sentence);
                });
        html.raw("\n<p class=\"note\">No expectation covers these findings, so ");
        html.raw(
                "they did not fail the runs. Use <code>--strict</code> to fail on"
                        + " them.</p></div>\n");
    }

    private static void writeBaseline(BaselineFailure baseline, Html html) {
        html.raw("<div class=\"card\"><h3>Fails without faults</h3>\n<p>");
        html.text(Quantity.inMilliseconds(baseline.finding()));
        html.raw("</p>\n<p>To reproduce it, run ");
        html.element("code", BaselineFailure.SCENARIO_FILE);
        html.raw(" in this directory.</p></div>\n");
    }

    private void writeGroup(Map.Entry<String, SearchSummary.Group> entry, Html html) {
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
                                line.describeRarity(), line.text()));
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
        var page = FirstFailureReports.reportPath(group.seed());
        if (folder.filter(it -> Files.exists(it.resolve(page))).isPresent()) {
            html.raw("<p><a href=\"" + page + "\">Timeline of seed " + group.seed() + "</a></p>\n");
        }
        var run = report.replayCommand(group.seed());
        boolean hasFile = report.guided().isPresent() && progress.isEmpty();
        if (hasFile) {
            var file = GuidedScenarios.file(group.seed());
            html.raw(
                    "<p>To reproduce or shrink it, pass <a href=\"" + file + "\">" + file + "</a>");
            html.raw(" to <code>faultline run</code> or <code>faultline shrink</code>.</p>\n");
        } else {
            CampaignHtml.writeCommand("Reproduce", run, html);
        }
        var shrunk = report.shrunk().get(entry.getKey());
        if (shrunk != null) {
            html.raw("<p>The smallest scenario with the same failure needs ");
            html.text(shrunk.line());
            html.raw(": <a href=\"");
            html.raw(SearchReport.shrunkDirectory(group.seed()) + "/" + ShrinkPage.NAME);
            html.raw("\">see what was removed</a>.</p>\n");
            CampaignHtml.writeCopyableText("Smallest scenario", shrunk.yaml(), html);
        } else if (!hasFile && report.firstFailures().containsKey(entry.getKey())) {
            CampaignHtml.writeCommand("Shrink", replaceCommand(run, "shrink"), html);
        }
        html.raw("</div>\n");
    }

    /// Rewrites a `run` command line to use another command.
    private static String replaceCommand(String run, String command) {
        return run.replaceFirst("^(\\S+) run ", "$1 " + command + " ");
    }

    private void writeFeatures(GuidedResults guided, Html html) {
        long runs = report.summary().runs();
        var features = new TreeMap<Long, Long>();
        guided.growth().forEach(step -> features.put(step.runs(), step.features()));
        CampaignHtml.writeSectionHeading("Coverage by number of runs", html);
        html.raw("<figure class=\"card\"><figcaption>");
        html.element("p", capitalise(guided.describeCoverage(runs)) + ".");
        html.raw("</figcaption><div class=\"scroll\" tabindex=\"0\">");
        html.raw(new CoverageCurve(features, runs).svg() + "</div>");
        html.raw(
                "<p class=\"note\">A feature is a kind of log line, file operation or connection,");
        html.raw(" or two of these in succession. While the curve rises, more runs are likely to");
        html.raw(" reach new behaviour.</p></figure>\n");
    }

    private void writeCoverage(Html html) {
        var coverage = report.summary().coverage();
        var never = report.uncoveredPhasesByFault();
        var kinds = new TreeSet<>(coverage.runs().keySet());
        kinds.addAll(never.keySet());
        CampaignHtml.writeSectionHeading("Fault coverage by recovery phase", html);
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
        var table = html.matrix(kinds).cornerCell().columns(Coverage.phases());
        table.writeRows(kind -> {
            html.rowHeading(kind);
            for (var phase : Coverage.phases()) {
                long runs =
                        coverage.runs().getOrDefault(kind, new TreeMap<>()).getOrDefault(phase, 0L);
                double share = (double) runs / Math.max(1, report.summary().runs());
                var shade = runs == 0 ? "no" : CampaignHtml.shadeClass(share);
                html.cell(shade, runs == 0 ? "never" : Quantity.count(runs));
            }
        });
        html.raw("</div>\n");
    }

    private void writeGrowth(Html html) {
        CampaignHtml.writeSectionHeading("New findings by seed", html);
        html.raw("<div class=\"card\">");
        html.element("p", outlook());
        var news = report.news();
        if (news.isEmpty()) {
            html.raw("</div>\n");
            return;
        }
        long ways = signatureCount(Long.MAX_VALUE);
        long meetings = overlapCount(Long.MAX_VALUE);
        long known = -1;
        var shown = new ArrayList<Long>();
        for (long runs : milestones(report.summary().runs())) {
            if (signatureCount(runs) + overlapCount(runs) != known
                    || runs >= report.summary().runs()) {
                shown.add(runs); // It has a new finding, or is the last row.
            }
            known = signatureCount(runs) + overlapCount(runs);
        }
        var table = html.table("numbers growth", shown).numberColumns("Seeds", "Distinct failures");
        table.textColumns("").numberColumns("Fault–phase pairs").textColumns("");
        table.writeRows(runs -> {
            html.numberCell("Seeds", Quantity.count(runs));
            writeGrowthCells("Distinct failures", signatureCount(runs), ways, html);
            writeGrowthCells("Fault–phase pairs", overlapCount(runs), meetings, html);
        });
        html.raw("\n<details><summary>All new findings</summary>");
        var first = news.subList(0, Math.min(MAX_DISCOVERIES, news.size()));
        var findings = html.table("numbers", first).numberColumns("Seed").textColumns("New");
        findings.writeRows(one -> {
            html.numberCell("Seed", Long.toString(one.seed()));
            var all = new ArrayList<>(one.meetings());
            if (!one.signature().isEmpty()) {
                all.addFirst(one.signature());
            }
            html.element("td", String.join("; ", all));
        });
        if (news.size() > MAX_DISCOVERIES) {
            html.element("p", "… and " + Quantity.count(news.size() - MAX_DISCOVERIES) + " more.");
        }
        html.raw("</details></div>\n");
    }

    private static void writeGrowthCells(String column, long number, long all, Html html) {
        html.numberCell(column, Quantity.count(number));
        html.cell(() -> CampaignHtml.writeBar(all == 0 ? 0 : (double) number / all, html));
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

    private long signatureCount(long runs) {
        return discoveries(runs).stream().filter(one -> !one.signature().isEmpty()).count();
    }

    private long overlapCount(long runs) {
        return discoveries(runs).stream().mapToLong(one -> one.meetings().size()).sum();
    }

    /// The new findings within the given number of runs.
    private List<SearchDiscovery> discoveries(long runs) {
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

    private static String capitalise(String text) {
        var lower =
                text.equals(text.toUpperCase(Locale.ROOT)) ? text.toLowerCase(Locale.ROOT) : text;
        return lower.substring(0, 1).toUpperCase(Locale.ROOT) + lower.substring(1);
    }
}
