package io.faultline.scenario.cli;

import static io.faultline.report.PageOrder.inOrder;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.campaign.Fields;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Where commands show what faults cost.
class ImpactOutputTest {

    private static final String SCENARIO =
            """
            apiVersion: faultline/v2
            name: dark
            params: { lasts: 20s }
            topology: { partitions: 6, zones: 3 }
            phases: { chaos: 100s }
            faults: [{ at: 10s, for: $lasts, zone-outage: { zones: [z1] } }]
            """;

    @TempDir private Path folder;

    private String run(String line) throws IOException {
        Files.writeString(folder.resolve("dark.yaml"), SCENARIO);
        return Cli.run(line.replace("DIR", folder.toString()).split(" ")).out();
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    @Test
    @Tag("extended")
    void aRunShowsTheImpactDirectlyBelowTheVerdict() throws IOException {
        assertThat(run("run DIR/dark.yaml --out DIR/run").lines().skip(3).findFirst())
                .contains("  zone-outage z1 for 20s  no        when fault ends  2 of 6  20s");
        assertThat(read("run/report.html")).containsPattern(inOrder("</header>", "zone-outage z1"));
        assertThat(Fields.read(read("run/result.json")).fields("impact").number("longestOutage"))
                .isEqualTo(20_000_000_000L);
    }

    @Test
    void searchAndCompareShowTheSameImpactRows() throws IOException {
        assertThat(run("search DIR/dark.yaml --seeds 1..3 --out DIR/a"))
                .contains("  zone-outage z1  no        when fault ends  2       20s\n");
        assertThat(read("a/summary.html")).contains("zone-outage z1");
        run("search DIR/dark.yaml --seeds 1..3 --set lasts=40s --out DIR/b");
        assertThat(run("compare DIR/a DIR/b"))
                .contains(
                        """
                          base: zone-outage z1  no        when fault ends  2       20s
                          new:  zone-outage z1  no        when fault ends  2       40s
                        """);
    }

    @Test
    void aSearchWithoutImpactDataCanBeResumed() throws IOException {
        run("search DIR/dark.yaml --seeds 1..3 --out DIR/a");
        Files.writeString(
                folder.resolve("a/runs.ndjson"),
                read("a/runs.ndjson").replaceAll(",\"impact\":.*", "}"));
        assertThat(run("search DIR/dark.yaml --seeds 1..5 --resume DIR/a"))
                .contains("the 2 of 5 runs with impact data");
    }
}
