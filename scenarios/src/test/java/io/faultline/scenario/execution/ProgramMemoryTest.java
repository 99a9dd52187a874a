package io.faultline.scenario.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.cli.Main;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Programs that fill a small heap, beside one that allocates more but keeps nothing.
class ProgramMemoryTest {

    private static final int INCONCLUSIVE = 2;

    private static final String SCENARIO =
            """
            apiVersion: faultline/v2
            name: memory
            programs:
              busy: { main: "%s", arguments: [churn] }
              culprit: { like: busy, arguments: [%s] }
            phases: { chaos: 1h }
            expect: { observed: [{ count: 0, printed: { line: /OutOfMemory/ } }] }
            """;

    @TempDir private Path folder;

    static class Service {

        public static void main(String[] args) throws InterruptedException {
            var kept = new ArrayList<byte[]>();
            while (true) {
                try {
                    switch (args[0]) {
                        case "leak" -> kept.add(new byte[1 << 16]);
                        case "log" -> System.out.println("request ".repeat(1000));
                        default -> kept = new ArrayList<>(List.of(new byte[1 << 17]));
                    }
                } catch (OutOfMemoryError e) {
                    System.out.println(e);
                }
                Thread.sleep(1);
            }
        }
    }

    /// Building the JDK patch needs more memory than these runs have.
    @BeforeAll
    static void cacheThePatch() {
        ForkedRunner.options("Linux");
    }

    @Test
    void aLeakIsInconclusiveAndNamesItsProgram() throws Exception {
        assertThat(run("leak"))
                .containsPattern(
                        "culprit is out of memory at .*: it holds \\d+ MB .*"
                                + " FAULTLINE_JAVA_OPTS=-Xmx");
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aLogFloodIsInconclusiveAndNamesItsProgram() throws Exception {
        assertThat(run("log"))
                .containsPattern("culprit printed .* lines .* FAULTLINE_JAVA_OPTS=-Xmx");
    }

    private String run(String behaviour) throws IOException, InterruptedException {
        var scenario = SCENARIO.formatted(Service.class.getName().replace("$", "$$"), behaviour);
        var file = Files.writeString(folder.resolve("memory.yaml"), scenario);
        var process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx192m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
                                "-Djava.awt.headless=true",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "run",
                                file.toString(),
                                "--out",
                                folder.resolve("out").toString())
                        .redirectErrorStream(true)
                        .start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(INCONCLUSIVE);
        assertThat(folder.resolve("out/report.html")).isNotEmptyFile();
        return said;
    }
}
