package io.faultline.scenario.entity;

import static io.faultline.model.entity.Messages.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The directed test of the README is code that the build runs.
class ReadmeExampleTest {

    @Test
    void aSilentShardIsReplacedWhileItIsUp() throws IOException {
        var scenario = Path.of("../docs/examples/protocols/shards/shards.yaml");
        // begin example
        try (var run = Sketch.of(Source.of(scenario)).start()) {
            run.drop(call("heartbeat").from("shard3"));
            run.deliver(call("takeOver").where("failed", "shard3"));
            assertTrue(run.isRunning("shard3")); // It was replaced while up.
        } // The run goes on, and must be HELD.
        // end example
    }

    @Test
    void theReadmeShowsIt() throws IOException {
        var source =
                Files.readString(
                        Path.of(
                                "src/test/java/io/faultline/scenario/entity/ReadmeExampleTest.java"));
        var example = source.split("// (begin|end) example\n")[1].stripTrailing().stripIndent();

        assertThat(Files.readString(Path.of("../README.md")))
                .contains("```java\n" + example + "\n```");
    }
}
