package io.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// What campaigns promise on two workers: JVMs of their own, which have nothing of Faultline but
/// what is sent to them.
class SparkTest {

    private static final String TWO_WORKERS = "local-cluster[2,1,1024]";
    private static final Path PROGRAM = Path.of("target/faultline-spark.jar").toAbsolutePath();
    private static final Path HOME = Path.of("target/spark").toAbsolutePath();
    private static final Path OWN_CODE =
            Path.of("../../docs/examples/extensions").toAbsolutePath().normalize();

    @TempDir private Path folder;

    /// What Spark's own archive has of this: its jars, and a script that starts programs.
    @BeforeAll
    static void install() throws IOException {
        var jars = Files.createDirectories(HOME.resolve("jars"));
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            var jar = Path.of(entry);
            var name = jar.getFileName().toString();
            if (name.endsWith(".jar") && !name.matches("(faultline|own-code).*")) {
                Files.deleteIfExists(jars.resolve(name));
                Files.createSymbolicLink(jars.resolve(name), jar);
            }
        }
        var script = Files.createDirectories(HOME.resolve("bin")).resolve("spark-submit");
        Files.writeString(
                script,
                """
                #!/bin/sh
                exec "$JAVA_HOME/bin/java" -cp "$SPARK_HOME/jars/*" org.apache.spark.deploy.SparkSubmit "$@"
                """);
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void aSearchThatLosesAWorkerMatchesALocalSearch() throws Exception {
        var search = List.of("search", "chaos/random-crash", "--seeds", "1..300");
        var there = start(search, "there", "--engine", "spark", "--master", TWO_WORKERS);
        waitForRuns(there, 40);
        workers(there).findFirst().orElseThrow().destroyForcibly();
        assertThat(there.waitFor()).isZero();
        assertThat(said("there")).contains("Lost executor");
        assertThat(start(search, "here").waitFor()).isZero();
        assertSame("summary.json", "summary.txt", "summary.html");
    }

    /// The folder does not say where its runs were made.
    @Test
    void aKilledSparkSearchResumesLocallyWithTheSameResults() throws Exception {
        var search = List.of("search", "chaos/random-crash", "--seeds", "1..200");
        var killed = start(search, "there", "--engine", "spark", "--master", TWO_WORKERS);
        waitForRuns(killed, 20);
        killed.descendants().forEach(ProcessHandle::destroyForcibly);
        assertThat(killed.waitFor()).isNotZero();
        assertThat(folder.resolve("there/summary.json")).doesNotExist();
        var resume = new ArrayList<>(search);
        resume.addAll(List.of("--resume", folder.resolve("there").toString()));
        assertThat(launch(resume, "resumed").waitFor()).isZero();
        assertThat(start(search, "here").waitFor()).isZero();
        assertSame("summary.json", "summary.txt", "summary.html");
    }

    @Test
    void aGuidedSearchOfProgramsMatchesALocalSearch() throws Exception {
        var scenario = OWN_CODE.resolveSibling("applications/my-service/my-service.yaml");
        var search =
                List.of(
                        "search",
                        scenario.toString(),
                        "--guided",
                        "--set=swarm={ nodes: [server], kinds: [kill, pause] }",
                        "--seeds",
                        "1..12");
        assertThat(start(search, "there", "--engine", "spark", "--master", TWO_WORKERS).waitFor())
                .as(said("there"))
                .isOne();
        assertThat(start(search, "here").waitFor()).isOne();
        assertSame("summary.json", "summary.txt");
    }

    @Test
    void aSearchOfNativeProgramsMatchesALocalSearch() throws Exception {
        var scenario = OWN_CODE.resolveSibling("applications/node/journal.yaml");
        var search = List.of("search", scenario.toString(), "--seeds", "1..8");
        assertThat(start(search, "there", "--engine", "spark", "--master", TWO_WORKERS).waitFor())
                .as(said("there"))
                .isOne();
        assertThat(start(search, "here").waitFor()).isOne();
        assertSame("summary.json", "summary.txt");
    }

    @Test
    void aSearchOfEntitiesInSourceFilesMatchesALocalSearch() throws Exception {
        var scenario = OWN_CODE.resolveSibling("protocols/raft/raft.yaml");
        var search =
                List.of("search", scenario.toString(), "--set=bug=local-read", "--seeds=110..129");
        assertThat(start(search, "there", "--engine", "spark", "--master", TWO_WORKERS).waitFor())
                .as(said("there"))
                .isOne();
        assertThat(start(search, "here").waitFor()).isOne();
        assertSame("summary.json", "summary.txt");
    }

    @Test
    void aSweepMatchesALocalSweep() throws Exception {
        var sweep = List.of("sweep", "three-regions", "--vary", "suspect=2s,4s", "--repeat", "8");
        assertThat(start(sweep, "there", "--engine", "spark", "--master", TWO_WORKERS).waitFor())
                .isZero();
        assertThat(start(sweep, "here").waitFor()).isZero();
        assertSame("sweep.json", "cells.csv", "runs.csv", "sweep.html");
    }

    @Test
    void tuningMatchesLocalTuning() throws Exception {
        var tune =
                List.of(
                        "tune",
                        "three-regions",
                        "--vary",
                        "suspect=2s,3s,4s",
                        "--repeat",
                        "6",
                        "--confirm",
                        "6");
        int there = start(tune, "there", "--engine", "spark", "--master", TWO_WORKERS).waitFor();
        assertThat(start(tune, "here").waitFor()).isEqualTo(there);
        assertSame("tune.json", "tune.html");
    }

    /// The other machines have neither the jar nor its folder.
    @Test
    void userClassesAreSentToTheWorkers() throws Exception {
        var jar = OWN_CODE.resolve("target/own-code.jar").toString();
        var search =
                List.of(
                        "search",
                        OWN_CODE.resolve("acme.yaml").toString(),
                        "--class-path",
                        jar,
                        "--seeds",
                        "1..20");
        int there = start(search, "there", "--engine", "spark", "--master", TWO_WORKERS).waitFor();
        assertThat(start(search, "here").waitFor()).isEqualTo(there);
        assertSame("summary.json", "summary.txt");
        assertThat(said("there")).doesNotContain("Exception");
    }

    private void assertSame(String... files) {
        for (var name : files) {
            assertThat(folder.resolve("there").resolve(name))
                    .hasSameBinaryContentAs(folder.resolve("here").resolve(name));
        }
    }

    private Process start(List<String> command, String name, String... further) throws IOException {
        var all = new ArrayList<>(command);
        all.addAll(List.of("--out", folder.resolve(name).toString()));
        all.addAll(List.of(further));
        return launch(all, name);
    }

    private Process launch(List<String> arguments, String name) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(List.of(java, "-jar", PROGRAM.toString()));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command);
        builder.environment()
                .putAll(
                        Map.of(
                                "SPARK_HOME", HOME.toString(),
                                "SPARK_SCALA_VERSION", "2.13",
                                "SPARK_LOCAL_IP", "localhost"));
        return builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".txt").toFile())
                .start();
    }

    private String said(String name) throws IOException {
        return Files.readString(folder.resolve(name + ".txt"));
    }

    private void waitForRuns(Process program, int count) throws Exception {
        var runs = folder.resolve("there/runs.ndjson");
        while (!Files.exists(runs) || lines(runs) < count) {
            assertThat(program.isAlive()).as(said("there")).isTrue();
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private static long lines(Path file) throws IOException {
        try (var lines = Files.lines(file)) {
            return lines.count();
        }
    }

    private static Stream<ProcessHandle> workers(Process program) {
        return program.descendants()
                .filter(it ->
                        it.info()
                                .commandLine()
                                .filter(line -> line.contains("CoarseGrainedExecutorBackend"))
                                .isPresent());
    }
}
