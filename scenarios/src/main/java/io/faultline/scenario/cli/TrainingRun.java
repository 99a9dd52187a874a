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

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The commands that a JVM runs while it records the [StartCache].
final class TrainingRun {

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

    /// Enough for brief seeds, and for most kinds of fault.
    private static final String ENTITY_SEEDS = "--seeds=1..40";

    private TrainingRun() {}

    /// The JVM options that turn a start of Faultline into a training run.
    ///
    /// @param withWorkers whether it also runs programs, and builds the [WorkerImage]
    static List<String> options(boolean withWorkers) {
        return List.of(
                "-D" + TRAINING_PROPERTY + "=true",
                "-D" + WITH_WORKERS_PROPERTY + "=" + withWorkers);
    }

    /// Whether this process only runs to fill the cache.
    static boolean isThisProcess() {
        return Boolean.getBoolean(TRAINING_PROPERTY);
    }

    /// Performs the training run: runs, checks and searches a scenario in a temporary directory.
    static int run() {
        try {
            var folder = Files.createTempDirectory("faultline-");
            try {
                var scenario = Catalogue.load().find(BUNDLED_SCENARIO_NAME).text();
                var file =
                        Files.writeString(
                                folder.resolve(BUNDLED_SCENARIO_NAME + ".yaml"), scenario);
                var results = folder.resolve(BUNDLED_SCENARIO_NAME).toString();
                int code = runSilently("run", file.toString(), "--out", results);
                runSilently("check", BUNDLED_SCENARIO_NAME);
                var search = folder.resolve("search").toString();
                runSilently("search", BUNDLED_SCENARIO_NAME, "--seeds=1..2", "--out", search);
                var programs =
                        Files.writeString(folder.resolve("programs.yaml"), PROGRAMS_SCENARIO);
                runSilently("check", programs.toString());
                trainOnEntities(folder);
                new ResultsIndex(folder).write();
                if (Boolean.getBoolean(WITH_WORKERS_PROPERTY)) {
                    trainOnPrograms(Files.createDirectory(folder.resolve("training")));
                }
                return code;
            } finally {
                CacheEntry.deleteRecursively(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int runSilently(String... arguments) {
        var nowhere = new PrintWriter(new StringWriter());
        return Main.run(nowhere, nowhere, arguments);
    }

    /// Compiles the templates of `init`, and searches them as they are and with a defect.
    private static void trainOnEntities(Path folder) {
        var register = folder.resolve("register");
        runSilently("init", "--entities", register.toString());
        var file = register.resolve("my-protocol.yaml").toString();
        var broken = register.resolve("broken").toString();
        runSilently("search", file, ENTITY_SEEDS, "--set=sync=false", "--out", broken);
        runSilently("search", file, ENTITY_SEEDS, "--out", register.resolve("correct").toString());
    }

    private static void trainOnPrograms(Path folder) throws IOException {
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
        runSilently("run", file.toString(), "--out", out);
        WorkerBypass.allowNextRun();
        runSilently(
                "run", Files.writeString(file, NATIVE_TRAINING_SCENARIO).toString(), "--out", out);
    }
}
