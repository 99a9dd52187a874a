package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.campaign.VersionStamp;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Results of another version, whose model may be another one.
class VersionGuardTest {

    private static final String SCENARIO =
            """
            apiVersion: faultline/v1
            name: crash
            topology: { partitions: 3 }
            protocol: { detector: { kind: heartbeat-timeout } }
            phases: { chaos: 10s }
            faults:
              - at: 2s
                crash: { partitions: [P1] }
            expect: { never: [partition-failed] }
            """;

    @TempDir private Path folder;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(folder.resolve("crash.yaml"), SCENARIO);
    }

    private Cli run(String line) {
        return Cli.run(line.replace("DIR", folder.toString()).split(" +"));
    }

    /// Has a plan say that another version made the runs.
    private void fakePlanVersion(String plan, String version) throws IOException {
        var file = folder.resolve(plan);
        Files.writeString(file, new VersionStamp(List.of(version)).applyTo(Files.readString(file)));
    }

    private List<String> listFiles(String results) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(results))) {
            return files.map(Path::toString).sorted().toList();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    search DIR/crash.yaml --seeds 1..  | scenario.resolved.yaml | summary.json
                    sweep DIR/crash.yaml --vary protocol.detector.suspect=1s,2s --repeat | plan.ndjson | sweep.json
                    tune DIR/crash.yaml --vary protocol.detector.suspect=1s,2s --confirm 2 --repeat | plan.ndjson | tune.json
                    estimate DIR/crash.yaml --event 1-down --runs 2 --repeat | ascents.ndjson |
                    """)
    @Tag("extended")
    void runsOfTwoVersionsAreMixedOnlyOnRequest(String command, String plan, String results)
            throws IOException {
        var line = command.endsWith("..") ? command : command + " ";
        run(line + "2 --out DIR/old");
        fakePlanVersion("old/" + plan, "1+aaaaaaaaaaaa");
        var before = listFiles("old");
        var refused = run(line + "4 --resume DIR/old");
        assertThat(refused.code()).isEqualTo(64);
        assertThat(refused.err())
                .contains("come from faultline 1+aaaaaaaaaaaa, but this is faultline development")
                .contains("--mix-versions");
        assertThat(listFiles("old")).isEqualTo(before);

        var mixed = run(line + "4 --resume DIR/old --mix-versions");
        assertThat(mixed.code()).isLessThan(64);
        assertThat(mixed.err()).contains("fixes between these versions may affect the results");
        assertThat(VersionStamp.in(Files.readString(folder.resolve("old/" + plan))).versions())
                .containsExactly("1+aaaaaaaaaaaa", "development");
        if (results != null) {
            assertThat(
                            Fields.read(Files.readString(folder.resolve("old/" + results)))
                                    .text("version"))
                    .isEqualTo("1+aaaaaaaaaaaa, development");
        }
        assertThat(run(line + "5 --resume DIR/old").code()).isLessThan(64);
    }

    /// The first releases do not say of which commit they are, and their campaigns went on.
    @Test
    void resultsOfAVersionWithoutACommitAreResumedWithAWarning() throws IOException {
        run("search DIR/crash.yaml --seeds 1..2 --out DIR/old");
        fakePlanVersion("old/scenario.resolved.yaml", "0.1.0-SNAPSHOT");
        var more = run("search DIR/crash.yaml --seeds 1..4 --resume DIR/old");
        assertThat(more.code()).isEqualTo(1);
        assertThat(more.err()).contains("come from faultline 0.1.0-SNAPSHOT, but this is");
    }

    @Test
    void mergingTwoVersionsIsRefusedByDefaultAndKeepsExistingResults() throws IOException {
        run("search DIR/crash.yaml --seeds 1..2 --out DIR/part");
        run("search DIR/crash.yaml --seeds 3..4 --out DIR/all");
        fakePlanVersion("part/scenario.resolved.yaml", "1+aaaaaaaaaaaa");
        var before = Files.readString(folder.resolve("all/runs.ndjson"));
        var merge = "search DIR/crash.yaml --seeds 1..4 --merge DIR/part --out DIR/all";
        assertThat(run(merge).code()).isEqualTo(64);
        assertThat(folder.resolve("all/runs.ndjson")).hasContent(before);
        assertThat(run(merge + " --mix-versions").code()).isEqualTo(1);
        assertThat(Files.readString(folder.resolve("all/summary.json")))
                .contains("\"version\": \"development, 1+aaaaaaaaaaaa\"");
    }

    /// A run that this version made has to go as it did; one of another version is explained as it
    /// runs today.
    @Test
    @Tag("extended")
    void explainRerunsAnOldRunInTheCurrentVersionAndReportsTheDivergence() throws IOException {
        run("run DIR/crash.yaml --out DIR/run");
        var result = folder.resolve("run/result.json");
        Files.writeString(
                result,
                Files.readString(result)
                        .replaceFirst("(\"fingerprint\": \")[0-9a-f]{4}", "$10000")
                        .replace("\"development\"", "\"0.1.0-SNAPSHOT\"")
                        .replaceFirst("\"verdict\": \"violated\"", "\"verdict\": \"held\""));
        var explain = run("explain DIR/run --no-return --out DIR/explained");
        assertThat(explain.code()).isZero();
        assertThat(explain.out()).startsWith("crash, seed 1: never partition-failed");
        assertThat(explain.err())
                .contains("come from faultline 0.1.0-SNAPSHOT, but this is development")
                .contains(
                        "diverges in this version: its verdict is violated, and was held with"
                                + " faultline 0.1.0");
    }

    @Test
    void compareNamesTheVersions() throws IOException {
        run("search DIR/crash.yaml --seeds 1..2 --out DIR/one");
        run("search DIR/crash.yaml --seeds 1..2 --out DIR/two");
        fakePlanVersion("one/scenario.resolved.yaml", "1+aaaaaaaaaaaa");
        assertThat(run("compare DIR/one DIR/two").out())
                .contains("base was produced by Faultline 1+aaaaaaaaaaaa and new by development");
    }
}
