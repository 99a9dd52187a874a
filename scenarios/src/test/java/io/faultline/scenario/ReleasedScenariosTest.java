package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Scenarios of `faultline/v1` go on giving the answer that they gave: every scenario that a
/// release came with is here as it was then, with its verdict, exit code and number of events. All
/// are run with the system property `validation`, else the short ones.
///
/// Only a corrected wrong result may change an answer. `-Dgolden=write` writes those anew that are
/// run.
@Tag("compatibility")
@Tag("extended")
class ReleasedScenariosTest {

    private static final Path RELEASES_DIRECTORY = Path.of("src/test/resources/released");
    private static final Path RECORDED_RESULTS_FILE = RELEASES_DIRECTORY.resolve("answers.txt");
    private static final boolean RUNS_ALL = Boolean.getBoolean("validation");
    private static final long SHORT_RUN_EVENTS = 2_000;

    @Test
    void releasedScenariosStillGiveTheirRecordedResults() throws IOException {
        var expected = new TreeMap<String, String>();
        Files.readAllLines(RECORDED_RESULTS_FILE)
                .forEach(line -> expected.put(line.substring(0, line.indexOf(' ')), line));
        var run = new TreeMap<>(expected);
        run.values().removeIf(line -> !RUNS_ALL && parseEventCount(line) > SHORT_RUN_EVENTS);
        var answers = new TreeMap<String, String>();
        run.keySet().forEach(name -> answers.put(name, runAndFormatResult(name)));
        if (Golden.isWriting()) {
            expected.putAll(answers);
            Golden.write(RECORDED_RESULTS_FILE, joinLines(expected));
        }
        assertThat(joinLines(answers)).isEqualTo(joinLines(run));
        assertThat(run).hasSizeGreaterThan(50);
    }

    private static long parseEventCount(String line) {
        return Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
    }

    private static String joinLines(Map<String, String> lines) {
        return lines.values().stream().collect(Collectors.joining("\n", "", "\n"));
    }

    /// @param name release, a colon and the name in its catalogue
    private static String runAndFormatResult(String name) {
        int colon = name.indexOf(':');
        var file =
                RELEASES_DIRECTORY
                        .resolve(name.substring(0, colon))
                        .resolve("scenarios")
                        .resolve(name.substring(colon + 1) + ".yaml");
        var result =
                Run.of(
                                new ScenarioParser(Judge.VOCABULARY)
                                        .parse(Source.of(file), Map.of()),
                                "replay",
                                "test")
                        .result();
        return String.join(
                " ",
                name,
                result.verdict().answer().toString(),
                "" + result.verdict().exitCode(),
                "" + result.outcome().events());
    }

    /// Prints the answers of the scenarios whose names are given.
    public static void main(String[] names) {
        for (var name : names) {
            System.out.println(runAndFormatResult(name));
        }
    }
}
