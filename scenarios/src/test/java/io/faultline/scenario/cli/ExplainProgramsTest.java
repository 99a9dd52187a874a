package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// `faultline explain` for programs.
class ExplainProgramsTest {

    private static final String SCENARIO =
            """
            apiVersion: faultline/v2
            name: tickets
            programs: { office: { main: Office.java } }
            phases: { chaos: 5s }
            faults: [{ at: 1s, for: 1s, kill: { nodes: [office] } }]
            expect: { observed: [{ printed: { line: /sold/ }, count: 1 }] }
            """;

    @TempDir private Path directory;

    private String at(String name) {
        return directory.resolve(name).toString();
    }

    @BeforeEach
    void writeProgram() throws IOException {
        Files.writeString(directory.resolve("tickets.yaml"), SCENARIO);
        Files.writeString(
                directory.resolve("Office.java"),
                """
                class Office {
                    static void main() throws Exception {
                        IO.println("sold seat-12");
                        Thread.sleep(9000);
                    }
                }
                """);
    }

    @Test
    void itReadsTheStoredEvidenceWithoutARerun() throws IOException {
        var run = Cli.run("run", at("tickets.yaml"), "--out", at("run"));
        assertThat(run.out()).contains("office printed \"sold seat-12\" at 2.000s");

        var stored = Cli.run("explain", at("run"), "--out", at("why"));
        assertThat(stored.code()).isZero();
        assertThat(stored.out())
                .containsSubsequence(
                        "Witness\n    2.000s  office  sold seat-12\n",
                        "Lines that mention seat-12\n    0.000s  office  sold seat-12\n",
                        "1.000s  fault 0: kill of office, until 2.000s\n")
                .doesNotContain("Causes and effects");
        assertThat(directory.resolve("why/explain.html")).content().contains("<mark>seat-12");

        // A rerun would not reproduce an edit of the result.
        var result = directory.resolve("run/result.json");
        Files.writeString(result, Files.readString(result).replace("sold seat", "kept seat"));
        assertThat(Cli.run("explain", at("run"), "--out", at("why")).out()).contains("kept seat");
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void aScenarioFileGetsCounterfactualsOnlyOnRequest() {
        assertThat(Cli.run("explain", at("tickets.yaml"), "--out", at("why")).out())
                .contains("Witness")
                .doesNotContain("Causes and effects");
        assertThat(
                        Cli.run(
                                        "explain",
                                        at("tickets.yaml"),
                                        "--counterfactual",
                                        "--out",
                                        at("why"))
                                .out())
                .contains("Causes and effects");
    }
}
