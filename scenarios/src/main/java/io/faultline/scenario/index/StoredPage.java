package io.faultline.scenario.index;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.program.EvidenceHtml;
import io.faultline.report.program.SpanChart;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.estimate.SplittingLog;
import io.faultline.scenario.explain.ProgramExplanation;
import io.faultline.scenario.export.PerfettoExport;
import io.faultline.scenario.log.RecordedLog;
import io.faultline.scenario.store.StoredRuns;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The page of stored results, as far as their files allow. It reads only fields that every release
/// has written, or that it can do without.
record StoredPage(IndexEntry entry) {
    private static final int MAX_ROWS = 200;
    private static final int MAX_COLUMNS = 6;
    private static final int MAX_LOG_LINES = 2000;

    /// @throws DamagedResults if a file is not what Faultline wrote
    String render() throws IOException {
        try {
            if (entry.kind() == IndexEntry.Kind.ESTIMATE) {
                return SplittingLog.pageOf(entry.directory()).render(Optional.empty());
            }
            boolean isJson = entry.resultFile().toString().endsWith(".json");
            var fields = Fields.read(isJson ? Files.readString(entry.resultFile()) : "{}");
            var outcome = entry.readOutcome();
            var html = Html.fragment();
            writeBanner(outcome, fields, html);
            writeContent(fields, html);
            var page =
                    new Page(outcome.verdict() + ": " + outcome.scenario()).styledBy("program.css");
            return (fields.has("fingerprint") ? page.aboutRun(fields.text("fingerprint")) : page)
                    .render(it -> it.appendRaw(html.toString()));
        } catch (IllegalArgumentException
                | ClassCastException
                | ScenarioException
                | CharacterCodingException e) {
            throw new DamagedResults(
                    entry.resultFile(), "no report can be made of it: " + e.getMessage());
        }
    }

    private void writeBanner(IndexEntry.Outcome outcome, Fields fields, Html html) {
        var lines =
                new ArrayList<>(
                        outcome.details().stream()
                                .map(it -> Html.withFullStop(Html.capitalise(it)))
                                .toList());
        var violated = fields.has("violated") ? List.<String>of() : violatedChecks();
        if (!violated.isEmpty()) {
            lines.addFirst("Violated: " + String.join(", ", violated) + ".");
        }
        boolean isSweep = entry.kind() == IndexEntry.Kind.SWEEP && !violated.isEmpty();
        if (fields.has("mechanism")) {
            fields.list("mechanism").forEach(it -> lines.add(it.toString()));
        }
        var sentence =
                "This report was made from the stored files"
                        + (fields.has("version")
                                ? " of version "
                                        + fields.text("version")
                                        + ". A seed repeats only within one version."
                                : ".");
        var seeds = outcome.seeds().matches("-?\\d+") ? ", seed " : ", seeds ";
        new Banner(
                        isSweep ? "violated" : outcome.verdictStyle(),
                        '≡',
                        Kind.name(entry.kind())
                                + (outcome.seeds().isEmpty() ? "" : seeds + outcome.seeds()),
                        isSweep ? "Violations" : Html.capitalise(outcome.verdict()),
                        outcome.scenario(),
                        lines.isEmpty() ? sentence : lines.getFirst())
                .write(
                        lines.isEmpty()
                                ? lines
                                : Stream.concat(lines.stream().skip(1), Stream.of(sentence))
                                        .toList(),
                        html);
        if (fields.has("replay") && entry.kind() != IndexEntry.Kind.SEARCH) {
            html.writeCommand(
                    "Run",
                    Files.exists(entry.directory().resolve("scenario.yaml"))
                            ? Launcher.runBesidePage("scenario.yaml", fields.text("replay"))
                            : fields.text("replay"));
        }
    }

    /// Earlier releases name them only in each run.
    private List<String> violatedChecks() {
        if (!EnumSet.of(IndexEntry.Kind.RUN, IndexEntry.Kind.SEARCH, IndexEntry.Kind.SWEEP)
                        .contains(entry.kind())
                || entry.kind() == IndexEntry.Kind.SEARCH
                        && Files.notExists(entry.directory().resolve("runs.ndjson"))) {
            return List.of();
        }
        return StoredRuns.read(entry.directory(), List.of(), _ -> false).cells().stream()
                .flatMap(it -> it.rows().stream())
                .filter(it -> it.answer() == Answer.VIOLATED)
                .flatMap(it -> it.findings().sequencedKeySet().stream().limit(1))
                .distinct()
                .toList();
    }

    private void writeContent(Fields fields, Html html) throws IOException {
        var directory = entry.directory();
        switch (entry.kind()) {
            case RUN -> writeRun(fields, html);
            case SEARCH -> {
                writeGroups(fields, html);
                html.folded(() -> writeMetrics(fields, html));
            }
            case SWEEP, TUNE -> writeCells(fields, html);
            case SHRINK -> {
                writeText("shrunk.txt", html);
                writeText("shrunk.yaml", html);
            }
            case EXPLANATION -> writeText("explain.txt", html);
            default ->
                    writeTable(
                            "Runs that did not hold",
                            List.of("Seed", "Failure"),
                            StoredRuns.read(directory, List.of(), _ -> false).cells().stream()
                                    .flatMap(it -> it.rows().stream())
                                    .filter(it -> !it.signature().isEmpty())
                                    .map(it ->
                                            List.of(
                                                    Long.toString(it.seed()),
                                                    Signature.inWords(it.signature())))
                                    .toList(),
                            html);
        }
    }

    private void writeText(String name, Html html) throws IOException {
        if (Files.exists(entry.directory().resolve(name))) {
            html.writeCopyableText(name, Files.readString(entry.directory().resolve(name)));
        }
    }

    private void writeRun(Fields result, Html html) throws IOException {
        var checks =
                result.objects("judgements").stream()
                        .sorted(Comparator.comparing(it -> it.flag("passed")));
        writeTable(
                "Expectations",
                List.of("Expectation", "Result", "Finding"),
                checks.map(it -> List.of(it.text("name"), it.text("answer"), it.text("finding")))
                        .toList(),
                html);

        var timeline = new SpanChart();
        var log = new ArrayList<String>();
        var events = RecordedLog.in(entry.directory());
        if (events.isPresent()) {
            PerfettoExport.forEachSpan(entry.directory(), timeline::add);
            events.get()
                    .forEachLine(it -> {
                        if (log.size() < MAX_LOG_LINES) {
                            log.add(it.toString());
                        }
                    });
        }
        var evidence = ProgramExplanation.readFrom(entry.resultFile());
        html.folded(() -> {
            writeTable(
                    "Findings",
                    List.of("Finding", "From", "To", "Details"),
                    result.objects("findings").stream()
                            .map(it ->
                                    List.of(
                                            it.text("diagnosis"),
                                            Quantity.instant(it.number("from")),
                                            Quantity.instant(it.number("to")),
                                            it.text("sentence")))
                            .toList(),
                    html);
            evidence.ifPresent(it -> {
                html.section("Witness");
                EvidenceHtml.write(it.evidence(), html);
            });
            timeline.write(new SimTime(result.fields("run").number("virtualTime")), html);
            if (!log.isEmpty()) {
                html.section(
                        "log",
                        log.size() < MAX_LOG_LINES
                                ? "Log"
                                : "The first "
                                        + Quantity.count(MAX_LOG_LINES)
                                        + " lines of the log");
                html.writeCopyableText("Log", String.join("\n", log));
            }
            writeMetrics(result, html);
        });
    }

    private static void writeGroups(Fields summary, Html html) {
        for (var group : summary.objects("groups")) {
            html.write(
                    "<div class=\"card\"><h3>%s: <code>%s</code></h3>",
                    Quantity.count(group.number("count"), "run"),
                    Signature.inWords(group.text("signature")));
            group.fields("findings").values().values().stream()
                    .limit(1)
                    .forEach(it ->
                            html.write(
                                    "<p>Seed %s: %s</p>",
                                    group.number("firstSeed"),
                                    Quantity.inMilliseconds(it.toString())));
            if (group.has("seeds")) {
                html.write("<p>Seeds: %s</p>", group.text("seeds").replace(",", ", "));
            }
            html.writeCommand("Run", group.text("replay"));
            html.appendRaw("</div>\n");
        }
    }

    private static void writeMetrics(Fields result, Html html) {
        var rows = new ArrayList<List<String>>();
        result.fields("metrics")
                .map(Fields.class::cast)
                .forEach((name, metric) -> {
                    if (metric.values().get("value") instanceof Number value) {
                        rows.add(
                                List.of(
                                        name,
                                        new ComparedMetric(name).formatValue(value.doubleValue())));
                    } else if (metric.values().get("p50") instanceof Long) {
                        rows.add(
                                List.of(
                                        name,
                                        "n %s, p50 %s, p99 %s, max %s"
                                                .formatted(
                                                        Quantity.count(metric.number("n")),
                                                        Quantity.time(metric.number("p50")),
                                                        Quantity.time(metric.number("p99")),
                                                        Quantity.time(metric.number("max")))));
                    }
                });
        writeTable("Metrics", List.of("Metric", "Value"), rows, html);
    }

    /// With the first metrics whose means differ between the cells.
    private static void writeCells(Fields result, Html html) {
        var cells = result.objects("cells").stream().filter(it -> it.has("numbers")).toList();
        var metrics =
                cells.stream()
                        .flatMap(it -> it.fields("numbers").values().keySet().stream())
                        .distinct()
                        .filter(name ->
                                result.has("goals")
                                        || cells.stream()
                                                        .map(it -> mean(it, name))
                                                        .distinct()
                                                        .count()
                                                > 1)
                        .limit(MAX_COLUMNS)
                        .toList();
        var columns = new ArrayList<>(List.of("Settings", "Runs"));
        columns.addAll(metrics);
        var rows = new ArrayList<List<String>>();
        for (var cell : cells) {
            boolean isBest = result.has("best") && result.number("best") == cell.number("cell");
            var runs =
                    cell.has("answers")
                            ? join(cell.fields("answers"), "%2$s %1$s")
                            : Quantity.count(cell.number("runs"));
            rows.add(
                    Stream.concat(
                                    Stream.of(
                                            join(cell.fields("values"), "%s=%s")
                                                    + (isBest ? " (best)" : ""),
                                            runs),
                                    metrics.stream().map(it -> mean(cell, it)))
                            .toList());
        }
        writeTable("Cells", columns, rows, html);
    }

    private static String join(Fields fields, String format) {
        return fields.values().entrySet().stream()
                .map(it -> format.formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining(", "));
    }

    /// A sweep stores statistics of each number, and a tuning only its value.
    private static String mean(Fields cell, String name) {
        var stored = cell.fields("numbers").values().get(name);
        var value = stored instanceof Fields statistics ? statistics.values().get("mean") : stored;
        return value instanceof Number number
                ? new ComparedMetric(name).unit().format(number.doubleValue())
                : "–";
    }

    private static void writeTable(
            String title, List<String> columns, List<List<String>> rows, Html html) {
        if (!rows.isEmpty()) {
            html.section(title);
            CampaignHtml.writeTable(columns, rows, MAX_ROWS, html);
        }
    }
}
