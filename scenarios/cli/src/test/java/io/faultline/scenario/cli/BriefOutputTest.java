package io.faultline.scenario.cli;

import static io.faultline.report.PageOrder.inOrder;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.stream.Stream;

class BriefOutputTest {

    @TempDir private Path results;

    private String print(String... arguments) {
        var command =
                Cli.run(
                        Stream.concat(Stream.of(arguments), Stream.of("--out=" + results))
                                .toArray(String[]::new));
        return command.out() + command.err();
    }

    @Test
    void theFirstCommandOfTheReadmeAnswersInAtMost150Words() {
        var text = print("run", "failures/load-transfer");

        assertThat(text.split("\\s+")).hasSizeLessThanOrEqualTo(150);
        assertThat(text)
                .containsSubsequence(
                        "VIOLATED",
                        "taking over the data of the crashed P2",
                        "longest outage",
                        "violated     never cascade",
                        "3 other findings; see --verbose",
                        "explain failures/load-transfer --seed 1")
                .doesNotContain("standstill");
        assertThat(print("run", "failures/load-transfer", "--verbose"))
                .contains("taking over the data of the crashed P2", "not required", "standstill");
    }

    @Test
    void harmToDataIsPrintedBesideAnotherViolation() {
        var text =
                print(
                        "run",
                        "failures/second-primary",
                        "--set=expect={}",
                        "--set=thresholds={failures: [=0]}");

        assertThat(text).startsWith("VIOLATED").contains("  found  ");
    }

    @Test
    @Tag("extended")
    void explainPrintsWhatStopsAFailureAndKeepsItsAnalysesForThePage() {
        var text = print("explain", "failures/zone-outage");

        assertThat(text)
                .containsSubsequence("Why", "What stops it", "--set topology.zones=3")
                .doesNotContain("Causes and effects");
        assertThat(results.resolve("explain.html"))
                .content()
                .containsPattern(
                        inOrder("What stops it", "topology.zones=3", "Causes and effects"));
        assertThat(results.resolve("explain.json"))
                .content()
                .contains("\"counterfactual\"", "\"mechanism\"", "\"proposals\"");
    }
}
