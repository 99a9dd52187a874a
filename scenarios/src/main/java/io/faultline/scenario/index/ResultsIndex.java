package io.faultline.scenario.index;

import io.faultline.report.WholeFile;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.OwnFile;
import io.faultline.scenario.search.FirstFailureReports;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.StreamSupport;

/// Writes `out/index.html`, which lists all runs, searches and sweeps whose results are below a
/// directory, newest first.
///
/// Unlike results, the index is not deterministic: it shows file times, and changes with each
/// command.
public record ResultsIndex(Path directory) {

    /// The names of the page. The second is for a directory in which the first is the user's, as
    /// when a static site generator exports to `out`.
    public static final List<String> NAMES = List.of("index.html", "index.faultline.html");

    /// The default results directory.
    public static final Path DEFAULT_DIRECTORY = Path.of("out");

    private static final int MAX_DEPTH = 4;
    static final int MAX_ROWS = 200;
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Writes the page.
    ///
    /// @return the page
    public Path write() throws IOException {
        var page = directory.resolve(NAMES.getFirst());
        var other = directory.resolve(NAMES.getLast());
        if (Files.exists(page, LinkOption.NOFOLLOW_LINKS) && !OwnFile.isOwn(page)) {
            page = other;
            OwnFile.checkReplaceable(page);
        } else if (OwnFile.isOwn(other)) {
            Files.deleteIfExists(other);
        }
        return WholeFile.write(page, render());
    }

    /// The results of the run that failed last. For a search, this is its failure with the lowest
    /// seed.
    public Optional<Path> latestFailure() throws IOException {
        for (var entry : newestFirst()) {
            var outcome = entry.readOutcome();
            boolean isExplainable =
                    entry.kind() == IndexEntry.Kind.SEARCH || "violated".equals(outcome.verdict());
            if (isExplainable && "violated".equals(outcome.verdictStyle())) {
                var run =
                        entry.kind() == IndexEntry.Kind.SEARCH
                                ? FirstFailureReports.first(entry.directory())
                                : Optional.of(entry.directory());
                if (run.isPresent()) {
                    return run;
                }
            }
        }
        return Optional.empty();
    }

    List<IndexEntry> newestFirst() {
        var all = new ArrayList<IndexEntry>();
        collectEntries(directory, 0, all);
        all.sort(
                Comparator.comparing(IndexEntry::lastModified)
                        .reversed()
                        .thenComparing(IndexEntry::directory));
        return all;
    }

    String render() throws IOException {
        var all = newestFirst();
        var rows = new ArrayList<Row>();
        for (var entry : all.subList(0, Math.min(MAX_ROWS, all.size()))) {
            rows.add(new Row(entry, entry.readOutcome()));
        }
        return new Page("results").render(html -> writeBody(rows, all.size(), html));
    }

    private record Row(IndexEntry entry, IndexEntry.Outcome outcome) {}

    /// Skips directories that are unreadable or deleted concurrently.
    private static void collectEntries(Path folder, int level, List<IndexEntry> found) {
        var below = new TreeMap<String, Path>();
        try (var files = Files.newDirectoryStream(folder)) {
            StreamSupport.stream(files.spliterator(), false)
                    .forEach(file -> below.put(file.getFileName().toString(), file));
            var kind = IndexEntry.Kind.of(below.keySet());
            if (kind.isPresent()) {
                found.add(IndexEntry.of(folder, kind.get()));
                if (level > 0) {
                    return;
                }
            }
        } catch (IOException | DirectoryIteratorException _) {
            return;
        }
        if (level < MAX_DEPTH) {
            below.values().stream()
                    .filter(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
                    .forEach(file -> collectEntries(file, level + 1, found));
        }
    }

    private void writeBody(List<Row> rows, int all, Html html) {
        new Banner(
                        "neutral",
                        '≡',
                        "results",
                        "Results",
                        "of runs, searches and sweeps",
                        all == 0
                                ? "No results yet."
                                : Quantity.count(all, "result") + ", newest first.")
                .write(List.of(), html);
        if (rows.isEmpty()) {
            return;
        }
        html.appendRaw("<div class=\"card\">");
        var table =
                html.startTable("results", rows)
                        .textColumns("Verdict", "Kind", "Scenario", "Seeds", "Result");
        table.textColumns("Directory")
                .numberColumns("Finished (UTC)")
                .writeRows(row -> writeRow(row, html));
        html.appendRaw("\n");
        if (all > rows.size()) {
            html.appendElement(
                    "p", "… and " + Quantity.count(all - rows.size(), "older result") + ".");
        }
        html.appendRaw("</div>\n");
    }

    private void writeRow(Row row, Html html) {
        var outcome = row.outcome();
        var entry = row.entry();
        html.write("<td class=\"verdict\"><span class=\"badge %s\">", outcome.verdictStyle());
        html.write("%s</span></td>", outcome.verdict());
        html.appendElement("td", entry.kind().name().toLowerCase(Locale.ROOT));
        html.write("<td><a href=\"%s\">", Links.url(directory, entry.linkTarget()));
        html.appendText(
                outcome.scenario().isEmpty()
                        ? directory.relativize(entry.directory()).toString()
                        : outcome.scenario());
        html.appendRaw("</a>");
        outcome.overrides().forEach(set -> html.write("<br><code>--set %s</code>", set));
        html.write(
                outcome.seeds().isEmpty()
                        ? "</td><td>%s</td><td>"
                        : "</td><td data-column=\"Seeds\">%s</td><td>",
                outcome.seeds());
        outcome.details().forEach(it -> html.appendElement("div", it));
        html.appendRaw("</td>");
        html.appendElement("td", directory.relativize(entry.directory()).toString());
        html.numberCell("Finished (UTC)", TIME_FORMAT.format(entry.lastModified().toInstant()));
    }
}
