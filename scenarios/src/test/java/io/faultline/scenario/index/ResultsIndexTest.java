package io.faultline.scenario.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.regex.Pattern;

/// What the list of all results says of them.
class ResultsIndexTest {

    private static final Pattern TABLE_ROW =
            Pattern.compile(
                    "<tr><td class=\"verdict\"><span class=\"badge"
                        + " (\\S+)\">(.*?)</span></td><td>(.*?)</td><td><a"
                        + " href=\"(.*?)\">(.*?)</a>(.*?)</td><td>(.*?)</td><td>(.*?)</td><td>(.*?)</td><td"
                        + " [^>]*>(.*?)</td></tr>");

    @TempDir private Path folder;
    private int lastModifiedMinute;

    private void writeResults(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setLastModifiedTime(file, FileTime.fromMillis(60_000L * ++lastModifiedMinute));
    }

    private String writeIndexAndReadRows() throws IOException {
        var page =
                Files.readString(new ResultsIndex(folder).write())
                        .replaceAll("</?div>| data-column=\"Seeds\"", "");
        return TABLE_ROW
                .matcher(page)
                .results()
                .map(row ->
                        "%s %s|%s|%s|%s%s|%s|%s|%s|%s"
                                .formatted(
                                        row.group(1),
                                        row.group(2),
                                        row.group(3),
                                        row.group(4),
                                        row.group(5),
                                        row.group(6),
                                        row.group(7),
                                        row.group(8),
                                        row.group(9),
                                        row.group(10)))
                .reduce("", (one, other) -> one + other + "\n");
    }

    @Test
    void everyKindOfResultIsListedNewestFirst() throws IOException {
        writeResults("a/1/report.html", "page");
        writeResults(
                "a/1/result.json",
                "{\"scenario\": \"a\", \"seedText\": \"7\", \"verdict\": \"violated\","
                        + " \"replay\": \"./faultline run a --set 'b=1 2' --seed 7\","
                        + " \"grave\": [\"split-brain\", \"cascade\"], \"run\": {");
        writeResults(
                "a/search/summary.json",
                "{\"scenario\": \"a\", \"seeds\": \"1..9\", \"ended\": \"all\", \"exitCode\": 2,"
                        + " \"runs\": {\"all\": 9, \"failed\": 0, \"inconclusive\": 9}, \"groups\":"
                        + " [{\"replay\": \"./faultline run a --set c=3 --seed 1\"}]}");
        writeResults(
                "a/sweep/sweep.json",
                "{\"scenario\": \"a\", \"seeds\": \"1..2\", \"ended\": \"interrupted\", \"cells\"");
        writeResults("a/shrunk/shrunk.txt", "a, seed 7\nviolated <b>\n");
        writeResults("a/killed/runs.ndjson", "{}\n");
        writeResults("a/torn/result.json", "{\"schemaVer");
        assertThat(writeIndexAndReadRows())
                .isEqualTo(
                        """
                        inconclusive damaged|run|./a/torn/result.json|a/torn||the results file cannot be read|a/torn|1970-01-01 00:07
                        inconclusive unfinished|unfinished|./a/killed/runs.ndjson|a/killed||still running, or can be continued with --resume|a/killed|1970-01-01 00:06
                        neutral shrunk|shrink|./a/shrunk/shrunk.txt|a|7|violated &lt;b&gt;|a/shrunk|1970-01-01 00:05
                        inconclusive interrupted|sweep|./a/sweep/sweep.json|a|1..2||a/sweep|1970-01-01 00:04
                        inconclusive inconclusive|search|./a/search/summary.json|a<br><code>--set c=3</code>|1..9|0 of 9 runs failed, 9 inconclusive|a/search|1970-01-01 00:03
                        violated violated|run|./a/1/report.html|a<br><code>--set b=1 2</code>|7|severe findings at the end: split-brain, cascade|a/1|1970-01-01 00:02
                        """);
    }

    @Test
    void theLatestFailureIsTheNewestViolatedRunOrTheFirstFailureOfASearch() throws IOException {
        var index = new ResultsIndex(folder);
        writeResults("a/1/result.json", "{\"scenario\": \"a\", \"verdict\": \"held\"}");
        assertThat(index.latestFailure()).isEmpty();

        writeResults("a/2/result.json", "{\"scenario\": \"a\", \"verdict\": \"violated\"}");
        writeResults("a/3/result.json", "{\"scenario\": \"a\", \"verdict\": \"held\"}");
        assertThat(index.latestFailure()).contains(folder.resolve("a/2"));

        writeResults("b/search/failures/seed-10/report.html", "page");
        writeResults("b/search/failures/seed-9/report.html", "page");
        writeResults("b/search/summary.json", "{\"scenario\": \"b\", \"runs\": {\"failed\": 2}}");
        assertThat(index.latestFailure()).contains(folder.resolve("b/search/failures/seed-9"));
    }

    @Test
    void directoryNamesAreEscapedInTextAndEncodedInLinks() throws IOException {
        writeResults("50% <b>#1?/result.json", "{}");
        assertThat(writeIndexAndReadRows())
                .contains("|./50%25%20%3Cb%3E%231%3F/result.json|50% &lt;b&gt;#1?|");
    }

    @Test
    void anUnfinishedCampaignLinksToItsInterimReport() throws IOException {
        writeResults("on/runs.ndjson", "{}\n");
        writeResults("on/sweep.html", "page");
        assertThat(writeIndexAndReadRows()).contains("unfinished|./on/sweep.html|on|");
    }

    @Test
    void aPageOfTheUserIsKeptAndTheIndexGetsAnotherName() throws IOException {
        var site = Files.writeString(folder.resolve("index.html"), "<h1>my site</h1>");
        new ResultsIndex(folder).write();
        var index = new ResultsIndex(folder).write();
        assertThat(site).hasContent("<h1>my site</h1>");
        assertThat(index).hasFileName("index.faultline.html").content().contains("No results");

        Files.delete(site);
        assertThat(new ResultsIndex(folder).write()).isEqualTo(site);
        assertThat(index).doesNotExist();
    }

    @Test
    void anEmptyDirectoryGetsAnIndexWithoutRows() throws IOException {
        assertThat(writeIndexAndReadRows()).isEmpty();
        assertThat(folder.resolve("index.html")).content().contains("No results yet.");
    }

    @Test
    void resultsOutsideTheDefaultDirectoryCreateNoIndex() throws IOException {
        var before = Files.exists(ResultsIndex.DEFAULT_DIRECTORY);
        Site.add(folder.resolve("out"), Optional.empty());
        assertThat(folder.resolve("index.html")).doesNotExist();
        assertThat(Files.exists(ResultsIndex.DEFAULT_DIRECTORY)).isEqualTo(before);
    }
}
