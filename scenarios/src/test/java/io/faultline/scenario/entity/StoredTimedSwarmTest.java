package io.faultline.scenario.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;
import io.faultline.scenario.cli.Main;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The campaigns of c731e0f had only timed faults for entities, and keep them.
@Tag("extended")
class StoredTimedSwarmTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/c731e0f/entities");

    @TempDir private Path directory;

    @BeforeEach
    void copyTheStoredSearch() throws IOException {
        Files.createDirectory(directory.resolve("search"));
        for (var file :
                List.of(
                        "Echo.java",
                        "echo.yaml",
                        "search/scenario.resolved.yaml",
                        "search/runs.ndjson")) {
            Files.copy(RELEASED.resolve(file), directory.resolve(file));
        }
    }

    private static String run(Object... arguments) {
        var text = new StringWriter();
        var output = new PrintWriter(text);
        int code =
                Main.run(
                        output,
                        output,
                        Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        assertThat(code).as(text.toString()).isZero();
        return text.toString();
    }

    @Test
    void aStoredSeedIsRerunAsOneOfAnotherVersion() {
        assertThat(run("replay", directory.resolve("search"), "--seed=2"))
                .contains("come from faultline 0.1.0-SNAPSHOT+c731e0f92070")
                .contains("the result was held, and is now held")
                .doesNotContain("diverge");
    }

    @Test
    void aResumedSearchGivesItsNewSeedsTimedFaults() {
        var stored = directory.resolve("search");
        run(
                "search",
                directory.resolve("echo.yaml"),
                "--seeds=1..3",
                "--resume",
                stored,
                "--mix-versions");

        var scenario = Sketch.of(Source.of(directory.resolve("echo.yaml")));
        assertThat(run("replay", stored, "--seed=3"))
                .contains(
                        scenario.with("swarm.steps", false).run(3).result().fingerprint(),
                        "as recorded")
                .doesNotContain(scenario.run(3).result().fingerprint());
    }
}
