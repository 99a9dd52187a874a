package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// No test opens a browser: what would be opened is written down.
class OpenCommandTest {

    @TempDir private Path folder;
    private final List<Path> openedPages = new ArrayList<>();

    private Cli open(Path place, boolean hasBrowser) {
        var out = new StringWriter();
        var err = new StringWriter();
        var command =
                new CommandLine(
                        new OpenCommand(page -> {
                            openedPages.add(Path.of(page));
                            return hasBrowser;
                        }));
        command.setOut(new PrintWriter(out)).setErr(new PrintWriter(err, true));
        int code = command.execute(place.toString());
        command.getOut().flush();
        return new Cli(code, out.toString(), err.toString());
    }

    private Path writePage(String name, int minute) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "page");
        return Files.setLastModifiedTime(file, FileTime.fromMillis(60_000L * minute));
    }

    @Test
    void theNewestReportIsOpenedAndTheIndexIsIgnored() throws IOException {
        writePage("one/search/summary.html", 1);
        var newest = writePage("two/abc/report.html", 3);
        writePage("one/sweep/sweep.html", 2);
        writePage("index.html", 4);
        var run = open(folder, true);
        assertThat(run).isEqualTo(new Cli(0, newest + System.lineSeparator(), ""));
        assertThat(openedPages).containsExactly(newest);
    }

    @Test
    void theReportOfADirectoryIsPreferredToReportsInItsSubdirectories() throws IOException {
        var search = writePage("search/summary.html", 1);
        var shrunk = writePage("search/shrunk/seed-3/shrunk.html", 2);
        open(folder.resolve("search"), true);
        open(shrunk, true);
        assertThat(openedPages).containsExactly(search, shrunk);
    }

    @Test
    void whereThereIsNoBrowserThePathIsPrinted() throws IOException {
        var page = writePage("run/report.html", 1);
        var run = open(folder, false);
        assertThat(run.code()).isZero();
        assertThat(run.out()).isEqualTo(page + System.lineSeparator());
        assertThat(run.err()).contains("cannot start a browser");
    }

    @Test
    void withoutAReportTheErrorExplainsHowToCreateOne() {
        for (var place : List.of(folder, folder.resolve("nowhere"))) {
            var run = open(place, true);
            assertThat(run.code()).isEqualTo(Exit.MISSING_SCENARIO);
            assertThat(run.err())
                    .contains(
                            place
                                    + (place.equals(folder) ? "" : " does not exist")
                                    + "; to create a report: ./faultline run");
        }
        assertThat(openedPages).isEmpty();
    }

    @Test
    void eachOperatingSystemHasItsOwnBrowserCommand() {
        var page = "a b.html";
        assertThat(browserCommand("Mac OS X", Map.of())).containsExactly("open", "a b.html");
        assertThat(browserCommand("Windows 11", Map.of()))
                .startsWith("rundll32")
                .endsWith("a b.html");
        assertThat(browserCommand("Linux", Map.of("DISPLAY", ":0")))
                .containsExactly("xdg-open", "a b.html");
        assertThat(browserCommand("Linux", Map.of())).isEmpty();
        assertThat(new Browser.OfSystem("Linux", Map.of()).open(page)).isFalse();
    }

    private static List<String> browserCommand(String system, Map<String, String> environment) {
        return new Browser.OfSystem(system, environment).openCommand("a b.html");
    }

    @Test
    void theResultsOfTheFirstReleaseBecomePagesAndStayAsTheyAre() throws IOException {
        var released = Path.of("src/test/resources/released/2e2f852");
        List<Path> files;
        try (var all = Files.walk(released)) {
            files = all.filter(Files::isRegularFile).map(released::relativize).toList();
        }
        for (var file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.copy(released.resolve(file), folder.resolve(file));
        }

        assertThat(open(folder, true).err()).isEmpty();

        assertThat(folder.resolve("run/report.html"))
                .content()
                .contains("Violated: never quorum-loss{permanent}", "faultline run ");
        assertThat(folder.resolve("search/summary.html"))
                .content()
                .contains("Unfinished", "no-false-failure");
        assertThat(files)
                .allSatisfy(it ->
                        assertThat(folder.resolve(it))
                                .hasSameBinaryContentAs(released.resolve(it)));
    }
}
