package io.faultline.scenario.search;

import io.faultline.model.Kind;
import io.faultline.model.effect.Difference;
import io.faultline.report.Conclusion;
import io.faultline.report.chart.CoverageCurve;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.page.AttemptHistogram;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.campaign.BaselineFailure;
import io.faultline.scenario.campaign.Coverage;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.definition.ClientSection;
import io.faultline.scenario.definition.ComparedEffects;
import io.faultline.scenario.shrink.Shrink;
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
import java.util.stream.StreamSupport;

/// Renders `summary.html`, the HTML report of a seed search. Shows whether any run failed, the
/// distinct failures, the metric distributions, the untested fault combinations, and whether more
/// seeds are likely to find more.
///
/// @param report the results of the search
/// @param folder the search's output directory, if known; used to link to the timelines of failures
/// @param progress a description of the progress, if the search is still running
public record SearchPage(SearchReport report, Optional<Path> folder, Optional<String> progress) {

    public static final String NAME = "summary.html";

    private static final int OPEN_GROUPS = 5;
    private static final int MAX_GROUPS = 50;
    private static final int MAX_SEED_COMMANDS = 100;
    private static final int MAX_DISCOVERIES = 200;

    public String html() {
        var headline = new SearchHeadline(report);
        return new Page(capitalise(headline.status()) + ": " + headline.subject())
                .reloading(progress.isPresent())
                .render(this::writeBody);
    }

    private void writeBody(Html html) {
        progress.ifPresentOrElse(
                words ->
                        Banner.inProgress("search", report.plan().scenario().name(), words)
                                .write(runCountsByOutcome(), html),
                () -> writeBanner(html));
        report.baseline().ifPresent(it -> writeBaseline(it, html));
        writeGroups(html);
        writeHints(html);

        // Without a failure, the question is what was tested.
        html.foldedUnless(
                !report.hasFailures(),
                () -> {
                    report.guided().ifPresent(it -> it.calls().write(progress.isEmpty(), html));
                    writeUnexercised(html);
                    writeAssertions(html);
                    writeOtherFindings(html);
                    if (report.guided().isEmpty()) {
                        writeCoverage(html);
                    }
                });
        html.folded(() -> {
            report.summary()
                    .metrics()
                    .impact()
                    .toTable(report.summary().runCount())
                    .ifPresent(table -> table.write(html));
            writeComposeNotes(html);
            var tables = new DistributionTables(report.summary());
            tables.write(html);
            AttemptHistogram.writeAll(
                    report.summary().metrics().totals(),
                    report.plan()
                            .scenario()
                            .clients()
                            .map(ClientSection::attemptTimeouts)
                            .orElse(Map.of()),
                    tables.describeScope(ProgramMetrics.ATTEMPT_LATENCY.key()),
                    html);
            report.guided().ifPresentOrElse(it -> writeFeatures(it, html), () -> writeGrowth(html));
            if (progress.isEmpty()) {
                writeFacts(html);
            }
        });
        writePartialMetrics(html);
    }

    private void writePartialMetrics(Html html) {
        var metrics = report.summary().metrics();
        report.describeUnmeasuredRuns()
                .ifPresent(it -> html.appendElement("p", "The metrics " + it + "."));
        long measured = report.summary().runCount() - metrics.unmeasuredRuns();
        long sampled = metrics.partial().values().stream().min(Long::compare).orElse(measured);
        if (sampled < measured) {
            html.write(
                    "<p class=\"note\">The metrics of clients, detection, recovery, measure and"
                            + " thresholds cover %s. The others cover a sample of %s; search with"
                            + " <code>--samples</code> to measure and diagnose every run.</p>\n",
                    Quantity.count(measured, "run"), Quantity.count(sampled));
        }
    }

    private LinkedHashMap<String, Long> runCountsByOutcome() {
        var summary = report.summary();
        var counts = new LinkedHashMap<String, Long>();
        counts.put("✗ failed", summary.failureCount());
        counts.put("? inconclusive", summary.runCount(2));
        counts.put("✓ clean", summary.runCount(0));
        return counts;
    }

    private void writeBanner(Html html) {
        var headline = new SearchHeadline(report);
        var tone = report.hasFailures() ? Answer.VIOLATED : report.conclusion().status().tone();
        var share = report.triedShare();
        // Green would promise what the search has not tried yet.
        boolean isPartial = tone == Answer.HELD && share.filter(TriedShare::isOpen).isPresent();
        new Banner(
                        isPartial ? "neutral" : Kind.name(tone),
                        isPartial ? '…' : tone.mark(),
                        "search",
                        capitalise(headline.status()),
                        headline.subject()
                                + (isPartial ? ", " + share.orElseThrow().describe() : ""),
                        interpretation()
                                + share.map(it ->
                                                " "
                                                        + (isPartial
                                                                ? Html.capitalise(it.describeRest())
                                                                : it.describeWithRest())
                                                        + ".")
                                        .orElse(""))
                .write(
                        runCountsByOutcome(),
                        report.hasFailures() && !headline.violatedChecks().isEmpty()
                                ? List.of(
                                        "Violated: "
                                                + String.join(", ", headline.violatedChecks())
                                                + ".")
                                : List.of(),
                        html);
    }

    /// A sentence that interprets the counts, and warns if the search proves nothing.
    private String interpretation() {
        var summary = report.summary();
        long runs = summary.runCount();
        var conclusion = report.conclusion();
        if (conclusion.reason().isPresent()
                || !report.uncounted().isEmpty()
                || conclusion.status() == Conclusion.Status.FINDINGS
                || conclusion.status() == Conclusion.Status.VACUOUS) {
            return Html.withFullStop(
                    Html.capitalise(new SearchHeadline(report).reason().orElseThrow()));
        }

        if (summary.failureCount() == 0 && report.hasFailures()) {
            return "No seed failed, but a run without faults did.";
        }
        if (runs == 0) {
            return "No run was counted: this search proves nothing.";
        }
        if (summary.failureCount() > 0) {
            return "%s of %s failed, with %s."
                    .formatted(
                            Quantity.count(summary.failureCount()),
                            Quantity.count(runs, "run"),
                            Quantity.count(
                                    report.failureGroups().stream()
                                            .filter(group -> group.getValue().exitCode() != 2)
                                            .count(),
                                    "distinct failure"));
        }
        if (summary.runCount(2) == runs) {
            return "No run was conclusive (%s in total): this search proves nothing."
                    .formatted(Quantity.count(runs, "run"));
        }
        return summary.runCount(2) > 0
                ? "No run failed, but the verdict was inconclusive for %s of %s."
                        .formatted(Quantity.count(summary.runCount(2)), Quantity.count(runs, "run"))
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
        html.section("About this search");
        var facts = new LinkedHashMap<String, String>();
        facts.put("Seeds", report.describeSeeds());
        facts.put("Failure rate", capitalise(report.describeFailureProbability()));
        long different = summary.runCount(RunRecord.NOT_REPEATABLE);
        facts.put(
                "Determinism",
                different == 0
                        ? "%s of %s rerun, 0 diverged"
                                .formatted(
                                        Quantity.count(summary.twice()),
                                        Quantity.count(summary.runCount(), "run"))
                        : Quantity.count(different, "run") + " diverged when rerun");
        facts.put("Version", report.version());
        report.servers()
                .forEach(it ->
                        facts.put("Server " + it.program(), it.product() + " " + it.version()));
        CampaignHtml.writeFacts(facts, html);
    }

    private void writeGroups(Html html) {
        var groups = report.failureGroups();
        if (groups.isEmpty()) {
            return;
        }
        html.section("Failures");
        groups.stream().limit(OPEN_GROUPS).forEach(group -> writeGroup(group, html));
        if (groups.size() > OPEN_GROUPS) {
            html.write(
                    "<details><summary>%s</summary>",
                    Quantity.count(groups.size() - OPEN_GROUPS, "more group"));
            groups.stream()
                    .limit(MAX_GROUPS)
                    .skip(OPEN_GROUPS)
                    .forEach(group -> writeGroup(group, html));
            if (groups.size() > MAX_GROUPS) {
                html.appendElement(
                        "p",
                        "… and "
                                + Quantity.count(groups.size() - MAX_GROUPS)
                                + " more; see summary.json.");
            }
            html.appendRaw("</details>\n");
        }
    }

    private void writeHints(Html html) {
        if (!report.hints().isEmpty()) {
            html.section("Hints");
        }
        for (var seen : report.hints()) {
            html.write(
                    "<div class=\"card\"><h3><span class=\"badge inconclusive\">%s</span> %s</h3>\n"
                            + "<p>First seen with seed <b>%s</b>: %s</p>\n"
                            + "<p>To fail on it, expect <code>%s</code></p>\n",
                    Quantity.count(seen.count(), "run"),
                    seen.first().name(),
                    seen.seed(),
                    Quantity.inMilliseconds(seen.first().sentence()),
                    seen.first().check());
            html.writeCommand("Reproduce", report.replayCommand(seen.seed()));
            html.appendRaw("</div>\n");
        }
    }

    private void writeUnexercised(Html html) {
        if (!report.unreachedHandlers().isEmpty()) {
            html.section("Handlers that never ran");
            html.write(
                    "<div class=\"card\"><p>No seed reached %s, so the verdict says nothing about"
                            + " that code.</p></div>\n",
                    String.join(", ", report.unreachedHandlers()));
        }
        if (!report.undrawnFaults().isEmpty()) {
            html.section("Faults that no seed can draw");
            html.appendRaw("<div class=\"card\">");
            report.undrawnFaults().forEach(it -> html.write("<p>%s</p>", it));
            html.appendRaw("</div>\n");
        }
        if (!report.unexercisedFaultKinds().isEmpty()) {
            html.section("Faults that no seed exercised");
            html.write(
                    "<div class=\"card\"><p>%s. These took effect in no run; search more seeds, or"
                            + " name them in <code>swarm.kinds</code>.</p></div>\n",
                    String.join(", ", report.unexercisedFaultKinds()));
        }
    }

    private void writeComposeNotes(Html html) {
        var notes = report.composeNotes();
        if (!notes.isEmpty()) {
            html.section("Differences from Docker Compose");
            html.write("<div class=\"card\">");
            notes.forEach(it -> html.write("<p>%s</p>", it));
            html.write("</div>\n");
        }
    }

    private void writeAssertions(Html html) {
        var runs = report.summary().assertions().runs();
        if (runs.isEmpty()) {
            return;
        }
        html.section("Assertions");
        html.appendRaw(
                "<div class=\"card\"><p>At least one run must satisfy each assertion, or the search"
                        + " is");
        html.appendRaw(" inconclusive.</p>");
        var table =
                html.startTable("", runs.keySet())
                        .keyboardScrollable()
                        .numberColumns("Runs")
                        .textColumns("Assertion");
        table.writeBody(
                "",
                name -> {
                    html.appendRaw("<tr>");
                    html.numberCell(
                            "Runs", runs.get(name) == 0 ? "none" : Quantity.count(runs.get(name)));
                    html.write("<td><code>%s</code></td></tr>", name);
                });
        html.appendRaw("</div>\n");
    }

    /// Writes the findings that did not fail a run.
    private void writeOtherFindings(Html html) {
        if (report.summary().found().isEmpty()) {
            return;
        }
        html.section("Other findings");
        html.appendRaw("<div class=\"card\">");
        var table =
                html.startTable("", report.unexpectedFindings())
                        .keyboardScrollable()
                        .numberColumns("Runs");
        table.textColumns("Finding", "First occurrence");
        table.writeBody(
                "",
                seen -> {
                    var first = seen.getValue();
                    var sentence = Html.withFullStop(Quantity.inMilliseconds(first.sentence()));
                    html.appendRaw("<tr>");
                    html.numberCell("Runs", Quantity.count(first.count()));
                    html.write("<td><code>%s</code></td>", seen.getKey());
                    html.write("<td>Seed %s: %s", first.seed(), sentence);
                    if (Difference.isLabel(seen.getKey())) {
                        html.write(
                                " To accept it: <code>%s</code>",
                                ComparedEffects.yamlToTolerate(seen.getKey()));
                    }
                    html.appendRaw("<details><summary>Command</summary>");
                    html.writeCommand("Reproduce", report.replayCommand(first.seed()));
                    html.appendRaw("</details></td></tr>\n");
                });
        html.appendRaw("\n<p class=\"note\">No expectation covers these findings, so ");
        html.appendRaw(
                "they did not fail the runs. Use <code>--strict</code> to fail on"
                        + " them.</p></div>\n");
    }

    private void writeBaseline(BaselineFailure baseline, Html html) {
        html.appendRaw("<div class=\"card\"><h3>Fails without faults</h3>\n<p>");
        html.appendText(Quantity.inMilliseconds(baseline.finding()));
        html.appendRaw("</p>\n");
        html.writeCommand(
                "Reproduce",
                Launcher.runBesidePage(BaselineFailure.SCENARIO_FILE, report.plan().replay()));
        html.appendRaw("</div>\n");
    }

    private void writeGroup(Map.Entry<String, SearchSummary.Group> entry, Html html) {
        var group = entry.getValue();
        boolean isOpen = group.exitCode() == 2;
        html.appendRaw("<div class=\"card\"><h3><span class=\"badge ");
        html.appendRaw(isOpen ? "inconclusive" : "violated");
        html.appendRaw("\">");
        html.appendText(Quantity.count(group.count(), "run"));
        html.appendRaw("</span> ");
        html.appendElement("code", Signature.inWords(entry.getKey()));
        html.appendRaw("</h3>\n");
        var findings = new ArrayList<>(group.findings().entrySet());
        html.appendRaw("<p>First seen with seed <b>" + group.seed() + "</b>");
        html.appendText(
                findings.isEmpty()
                        ? "."
                        : ": " + Quantity.inMilliseconds(findings.getFirst().getValue()));
        html.appendRaw("</p>\n");
        report.guided()
                .ifPresent(it ->
                        it.struckCallsOf(group.seed())
                                .forEach(call -> html.write("<p><b>%s</b></p>\n", call)));
        Optional.ofNullable(report.causes().get(entry.getKey()))
                .flatMap(SearchReport.Cause::line)
                .ifPresent(line ->
                        html.write(
                                "<p>Their common log line is %s:</p>\n<pre>%s</pre>\n",
                                line.describeRarity(), line.text()));

        if (findings.size() > 1) {
            html.appendRaw("<details><summary>");
            html.appendText(Quantity.count(findings.size() - 1, "more finding") + " in that run");
            html.appendRaw("</summary><ul>");
            for (var finding : findings.subList(1, findings.size())) {
                html.appendRaw("<li>");
                html.appendElement("code", finding.getKey());
                html.appendText(": " + Quantity.inMilliseconds(finding.getValue()));
                html.appendRaw("</li>");
            }
            html.appendRaw("</ul></details>\n");
        }
        var page = FirstFailureReports.reportPath(group.seed());
        if (folder.filter(it -> Files.exists(it.resolve(page))).isPresent()) {
            html.appendRaw(
                    "<p><a href=\"" + page + "\">Report of seed " + group.seed() + "</a></p>\n");
        }
        var run = command(group.seed());
        html.writeCommand("Reproduce", run);
        if (!isOpen) {
            Launcher.withCommand("explain", run)
                    .ifPresent(it ->
                            html.writeCommand("Explain", it + Shrink.argumentsFor(group.check())));
        }
        var shrunk = report.shrunk().get(entry.getKey());
        if (shrunk != null) {
            html.appendRaw("<p>The smallest scenario with the same failure needs ");
            html.appendText(shrunk.line());
            html.appendRaw(": <a href=\"");
            html.appendRaw(SearchReport.shrunkDirectory(group) + "/" + ShrinkPage.NAME);
            html.appendRaw("\">see what was removed</a>.</p>\n");
        } else if (report.firstFailingSeeds().containsKey(entry.getKey())) {
            Launcher.withCommand("shrink", run)
                    .ifPresent(it ->
                            html.writeCommand("Shrink", it + Shrink.argumentsFor(group.check())));
        }
        if (group.count() > 1) {
            writeSeeds(entry.getKey(), html);
        }
        html.appendRaw("</div>\n");
    }

    private void writeSeeds(String group, Html html) {
        var seeds = report.failingSeeds().get(group);
        html.write(
                "<details><summary>Seeds: %s</summary>",
                report.formatSeeds(group).replace(",", ", "));
        StreamSupport.stream(seeds.spliterator(), false)
                .limit(MAX_SEED_COMMANDS)
                .forEach(it -> html.writeCommand("Seed " + it, command(it)));
        if (seeds.count() > MAX_SEED_COMMANDS) {
            html.appendElement("p", "The commands of the other seeds differ only in that number.");
        }
        html.appendRaw("</details>\n");
    }

    /// A guided search has saved the scenario of each failure by its end.
    private String command(long seed) {
        return report.guided().isPresent() && progress.isEmpty()
                ? Launcher.runBesidePage(GuidedScenarios.file(seed), report.plan().replay())
                : report.replayCommand(seed);
    }

    private void writeFeatures(GuidedResults guided, Html html) {
        long runs = report.summary().runCount();
        var features = new TreeMap<Long, Long>();
        guided.growth().forEach(step -> features.put(step.runs(), step.features()));
        html.section("Coverage by number of runs");
        html.appendRaw("<figure class=\"card\"><figcaption>");
        html.appendElement("p", capitalise(guided.describeCoverage(runs)) + ".");
        html.appendRaw("</figcaption><div class=\"scroll\" tabindex=\"0\">");
        html.appendRaw(new CoverageCurve(features, runs).toSvg() + "</div>");
        html.appendRaw(
                "<p class=\"note\">A feature is a kind of log line, file operation or connection,");
        html.appendRaw(
                " or two of these in succession. While the curve rises, more runs are likely to");
        html.appendRaw(" reach new behaviour.</p></figure>\n");
    }

    private void writeCoverage(Html html) {
        var coverage = report.summary().coverage();
        var never = report.uncoveredPhasesByFault();
        var kinds = new TreeSet<>(coverage.runs().keySet());
        kinds.addAll(never.keySet());
        if (report.plan().scenario().topology().partitions() == 0) {
            writeEffectiveFaults(html);
            return;
        }
        html.section("Fault coverage by recovery phase");
        html.appendRaw("<div class=\"card\">");
        if (kinds.isEmpty()) {
            html.appendRaw("<p>No faults were planned, so none overlapped a recovery.</p></div>\n");
            return;
        }
        html.appendRaw(
                "<p class=\"look\"><b>What to look for.</b> Each cell counts the runs in which a"
                        + " kind of fault ");
        html.appendRaw("was active during a recovery phase. A pair marked <b>never</b> was not ");
        html.appendRaw("tested.</p>\n");
        var table = html.matrix(kinds).cornerCell().matrixColumns(Coverage.phases());
        table.writeRows(kind -> {
            html.appendRowHeading(kind);
            for (var phase : Coverage.phases()) {
                long runs =
                        coverage.runs().getOrDefault(kind, new TreeMap<>()).getOrDefault(phase, 0L);
                double share = (double) runs / Math.max(1, report.summary().runCount());
                var shade = runs == 0 ? "no" : CampaignHtml.shadeClass(share);
                html.appendCell(shade, runs == 0 ? "never" : Quantity.count(runs));
            }
        });
        html.appendRaw("</div>\n");
    }

    /// Only a model of shards has phases of recovery.
    private void writeEffectiveFaults(Html html) {
        var runs = report.summary().coverage().runs();
        if (runs.isEmpty()) {
            return;
        }
        html.section("Faults that took effect");
        html.appendRaw("<div class=\"card\">");
        html.matrix(runs.keySet())
                .cornerCell()
                .matrixColumns(List.of("runs"))
                .writeRows(kind -> {
                    long count = runs.get(kind).getOrDefault(Coverage.CALM, 0L);
                    html.appendRowHeading(kind);
                    html.appendCell(
                            CampaignHtml.shadeClass((double) count / report.summary().runCount()),
                            Quantity.count(count));
                });
        html.appendRaw("</div>\n");
    }

    private void writeGrowth(Html html) {
        html.section("New findings by seed");
        html.appendRaw("<div class=\"card\">");
        html.appendElement("p", describeValueOfMoreSeeds());
        var news = report.news();
        if (news.isEmpty()) {
            html.appendRaw("</div>\n");
            return;
        }
        long ways = signatureCount(Long.MAX_VALUE);
        long meetings = overlapCount(Long.MAX_VALUE);
        long known = -1;
        var shown = new ArrayList<Long>();
        for (long runs : runCountMilestones(report.summary().runCount())) {
            if (signatureCount(runs) + overlapCount(runs) != known
                    || runs >= report.summary().runCount()) {
                shown.add(runs); // It has a new finding, or is the last row.
            }
            known = signatureCount(runs) + overlapCount(runs);
        }
        var table =
                html.startTable("numbers growth", shown)
                        .numberColumns("Seeds", "Distinct failures");
        table.textColumns("").numberColumns("Fault–phase pairs").textColumns("");
        table.writeRows(runs -> {
            html.numberCell("Seeds", Quantity.count(runs));
            writeGrowthCells("Distinct failures", signatureCount(runs), ways, html);
            writeGrowthCells("Fault–phase pairs", overlapCount(runs), meetings, html);
        });
        html.appendRaw("\n<details><summary>All new findings</summary>");
        var first = news.subList(0, Math.min(MAX_DISCOVERIES, news.size()));
        var findings = html.startTable("numbers", first).numberColumns("Seed").textColumns("New");
        findings.writeRows(one -> {
            html.numberCell("Seed", Long.toString(one.seed()));
            var all = new ArrayList<>(one.meetings());
            if (!one.signature().isEmpty()) {
                all.addFirst(Signature.inWords(one.signature()));
            }
            html.appendElement("td", String.join("; ", all));
        });
        if (news.size() > MAX_DISCOVERIES) {
            html.appendElement(
                    "p", "… and " + Quantity.count(news.size() - MAX_DISCOVERIES) + " more.");
        }
        html.appendRaw("</details></div>\n");
    }

    private static void writeGrowthCells(String column, long number, long all, Html html) {
        html.numberCell(column, Quantity.count(number));
        html.appendCell(() -> CampaignHtml.writeBar(all == 0 ? 0 : (double) number / all, html));
    }

    private String describeValueOfMoreSeeds() {
        var news = report.news();
        long runs = report.summary().runCount();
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
    private static List<Long> runCountMilestones(long last) {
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
