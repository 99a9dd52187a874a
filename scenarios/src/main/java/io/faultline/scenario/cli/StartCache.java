package io.faultline.scenario.cli;

import io.faultline.scenario.Catalogue;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;
import io.faultline.scenario.execution.WorkerBypass;
import io.faultline.scenario.execution.WorkerImage;
import io.faultline.scenario.index.ResultsIndex;
import io.faultline.supervisor.Supervisor;
import io.faultline.toolchain.BundledClasses;
import io.faultline.toolchain.CacheEntry;
import io.faultline.training.TrainingServer;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Manages the JVM's ahead-of-time (AOT) cache, which speeds up later starts of Faultline by
/// storing the classes that a run needs, already loaded and linked.
///
/// A background process creates it with a training run after the first run or search, so that no
/// run waits for it. The launcher script names the file after the build and passes it to the JVM,
/// which ignores a cache from another JVM. After the first run of native programs it is created
/// again, with a training run of programs that also builds the [WorkerImage].
///
/// @param file the cache file
/// @param jar Faultline's jar
record StartCache(Path file, Path jar) {

    private static final String CACHE_FILE_PROPERTY = "faultline.cache";
    private static final String TRAINING_PROPERTY = "faultline.rehearsal";
    private static final String BUNDLED_SCENARIO_NAME = "three-regions";

    /// Only validated, so that the training run needs no worker JVM.
    private static final String PROGRAMS_SCENARIO =
            """
            apiVersion: faultline/v2
            name: programs
            programs: { server: { main: %s, files: { id: 1 } } }
            roles: { leader: { listensOn: 80 } }
            phases: { chaos: 1s }
            swarm: { faults: 1 }
            expect: { always: [no-acknowledged-write-lost] }
            """
                    .formatted(Main.class.getName());

    private static final String WITH_WORKERS_PROPERTY = "faultline.rehearsal.workers";

    private static final String TRAINING_SCENARIO =
            """
            apiVersion: faultline/v2
            name: training
            programs:
              server: { main: %s, classPath: classes, restartAfter: 1s }
              %s
            clients:
              client:
                http: { hosts: server, port: 8080, timeout: 1s }
                write: { post: /, json: { id: $id } }
                list: { get: /, ids: "$[*].id" }
            phases: { chaos: 10s, quiet: 5s, verify: 5s }
            faults:
              - { at: 1s, for: 1s, crash: { nodes: [server] } }
              - { at: 5s, for: 2s, pause: { nodes: [server] } }
            swarm: { faults: 4 }
            expect: { always: [at-least-once] }
            """;

    private static final String NATIVE_PROGRAM_YAML =
            "shell: { command: [bash, -c, 'while sleep 1; do date | tee -a log"
                    + " >/dev/tcp/server/8080; sync log; done'], restartAfter: 1s }";

    private static final String NATIVE_TRAINING_SCENARIO =
            """
            apiVersion: faultline/v2
            name: training
            programs:
              %s
            phases: { chaos: 5s }
            faults: [{ at: 2s, for: 1s, crash: { nodes: [shell] } }]
            expect: { observed: [{ program-started: {} }] }
            """
                    .formatted(NATIVE_PROGRAM_YAML);

    /// Returns the configured cache, if any. CI gets none, since it would not survive the job.
    static Optional<StartCache> configured() {
        var file = System.getProperty(CACHE_FILE_PROPERTY, "");
        var jar = System.getProperty("java.class.path");
        return file.isEmpty() || Terminal.CURRENT.isCi() || jar.contains(File.pathSeparator)
                ? Optional.empty()
                : Optional.of(new StartCache(Path.of(file), Path.of(jar)));
    }

    /// Whether this process only runs to fill the cache.
    static boolean isTrainingRun() {
        return Boolean.getBoolean(TRAINING_PROPERTY);
    }

    /// Performs the training run: runs, checks and searches a scenario in a temporary directory.
    static int runTraining() {
        try {
            var folder = Files.createTempDirectory("faultline-");
            try {
                var scenario = Catalogue.load().find(BUNDLED_SCENARIO_NAME).text();
                var file =
                        Files.writeString(
                                folder.resolve(BUNDLED_SCENARIO_NAME + ".yaml"), scenario);
                var nowhere = new PrintWriter(new StringWriter());
                var results = folder.resolve(BUNDLED_SCENARIO_NAME).toString();
                int code = Main.run(nowhere, nowhere, "run", file.toString(), "--out", results);
                Main.run(nowhere, nowhere, "check", BUNDLED_SCENARIO_NAME);
                var search = folder.resolve("search").toString();
                Main.run(
                        nowhere,
                        nowhere,
                        "search",
                        BUNDLED_SCENARIO_NAME,
                        "--seeds=1..2",
                        "--out",
                        search);
                var programs =
                        Files.writeString(folder.resolve("programs.yaml"), PROGRAMS_SCENARIO);
                Main.run(nowhere, nowhere, "check", programs.toString());
                new ResultsIndex(folder).write();
                if (Boolean.getBoolean(WITH_WORKERS_PROPERTY)) {
                    trainOnPrograms(Files.createDirectory(folder.resolve("training")), nowhere);
                }
                return code;
            } finally {
                CacheEntry.deleteRecursively(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void trainOnPrograms(Path folder, PrintWriter nowhere) throws IOException {
        var server = TrainingServer.class;
        Files.createSymbolicLink(
                folder.resolve("classes"),
                BundledClasses.extractPackage(server, server.getPackageName()));
        var text =
                TRAINING_SCENARIO.formatted(
                        server.getName(),
                        Supervisor.unsupportedReason().isEmpty() ? NATIVE_PROGRAM_YAML : "");
        var file = Files.writeString(folder.resolve("training.yaml"), text);
        WorkerImage.forCurrentBuild().orElseThrow().build(Sketch.of(Source.of(file)).scenario());
        var out = folder.resolve("out").toString();
        Main.run(nowhere, nowhere, "run", file.toString(), "--out", out);
        WorkerBypass.allowNextRun();
        Main.run(
                nowhere,
                nowhere,
                "run",
                Files.writeString(file, NATIVE_TRAINING_SCENARIO).toString(),
                "--out",
                out);
    }

    /// Starts creating the cache, unless that was already tried with the same JVM and jar. Errors
    /// are ignored, because the cache is optional.
    ///
    /// @return the process that creates it
    Optional<Process> rebuildIfStale() {
        try {
            var made = file.resolveSibling(file.getFileName() + ".for");
            var now = cacheKey();
            boolean withWorkers =
                    WorkerImage.forCurrentBuild()
                            .filter(WorkerImage::tryReserveForBuild)
                            .isPresent();
            if (!withWorkers && Files.exists(made) && Files.readString(made).equals(now)) {
                return Optional.empty();
            }
            deleteEarlierCaches();
            Files.writeString(made, now);
            return Optional.of(trainingProcess(withWorkers).start());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Every build has its own cache of tens of megabytes, so they must not accumulate.
    private void deleteEarlierCaches() throws IOException {
        var directory = file.toAbsolutePath().getParent();
        try (var caches = Files.newDirectoryStream(directory, "faultline*.{aot,aot.for}")) {
            for (var cache : caches) {
                cache.toFile().delete(); // Windows refuses while another JVM has it mapped.
            }
        }
    }

    private String cacheKey() throws IOException {
        return String.join(
                "\n",
                System.getProperty("java.home"),
                System.getProperty("java.vm.version"),
                jar.toRealPath().toString(),
                Files.getLastModifiedTime(jar).toString());
    }

    /// The cache also records which methods were compiled at which tier, and a later JVM compiles
    /// them at that tier at once. Tier 2 keeps invocation counters, so C2 can still recompile hot
    /// methods in a long run; at tier 1 they would stay slow permanently.
    private ProcessBuilder trainingProcess(boolean withWorkers) {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        List.of(
                                java,
                                "-XX:+UseParallelGC",
                                "-XX:TieredStopAtLevel=2",
                                "-XX:Tier3BackEdgeThreshold=3000",
                                "-Djdk.reflect.useNativeAccessorOnly=true",
                                "-XX:AOTCacheOutput=" + file,
                                "-Djava.awt.headless=true",
                                "-D" + TRAINING_PROPERTY + "=true",
                                "-D" + WITH_WORKERS_PROPERTY + "=" + withWorkers,
                                "-jar",
                                jar.toString(),
                                "run"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
    }
}
