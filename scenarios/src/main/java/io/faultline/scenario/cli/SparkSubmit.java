package io.faultline.scenario.cli;

import io.faultline.report.text.Launcher;
import io.faultline.scenario.Catalogue;
import io.faultline.scenario.worker.Signals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Has Apache Spark start this program anew, with the classes, the settings and the options that
/// Spark needs.
///
/// @param master the address of the cluster; that of Spark's settings if left out
record SparkSubmit(Optional<String> master) {

    /// What it is called on the command line.
    static final String ENGINE = "spark";

    /// This program with the engine, but without Spark.
    private static final String JAR = "faultline-spark.jar";

    private static final int MEGABYTE = 1 << 20;

    /// Whether it has started this program, so that Spark's classes are there.
    static boolean isOver() {
        return SparkSubmit.class.getClassLoader().getResource("org/apache/spark/SparkContext.class")
                != null;
    }

    /// Runs a command of this program. What it prints is seen as if this program printed it.
    ///
    /// @return its exit code
    /// @throws IllegalArgumentException if something is missing for that
    int run(List<String> arguments) throws IOException {
        var command = command(jar());
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            return exitCode(builder.start());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "--engine spark requires Apache Spark 4.2 or later: set SPARK_HOME to its"
                            + " directory; expected to find "
                            + command.getFirst(),
                    e);
        }
    }

    /// Who presses Ctrl-C at a terminal interrupts both programs. The other one writes what there
    /// is then, and this one waits for it.
    private static int exitCode(Process process) {
        Signals.handle("INT", () -> {});
        Signals.handle("TERM", process::destroy);
        while (true) {
            try {
                return process.waitFor();
            } catch (InterruptedException _) {
                process.destroy();
            }
        }
    }

    private List<String> command(Path jar) {
        var script = File.separatorChar == '\\' ? "spark-submit.cmd" : "spark-submit";
        var home = System.getenv("SPARK_HOME");
        var command = new ArrayList<String>();
        command.add(home == null ? script : Path.of(home, "bin", script).toString());
        master.ifPresent(it -> command.addAll(List.of("--master", it)));
        command.addAll(
                List.of(
                        "--driver-memory",
                        Runtime.getRuntime().maxMemory() / MEGABYTE + "m",
                        "--driver-java-options",
                        options(),
                        jar.toString()));
        return command;
    }

    /// What the start script has found out, and what the manifest of the program has otherwise.
    private static String options() {
        return Stream.concat(
                        Stream.of(
                                "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
                                "-Djava.awt.headless=true"),
                        Stream.of(Launcher.HOME, Launcher.COMMAND, Terminal.PROPERTY)
                                .filter(name -> System.getProperty(name) != null)
                                .map(name -> "\"-D" + name + "=" + System.getProperty(name) + "\""))
                .collect(Collectors.joining(" "));
    }

    /// This program itself, beside it where it is installed, or where the build has made it.
    private static Path jar() throws IOException {
        var home = Path.of(System.getProperty(Launcher.HOME, "")).toAbsolutePath();
        return Stream.of(
                        Catalogue.program(),
                        home.resolve(JAR),
                        home.resolve("scenarios/spark/target").resolve(JAR))
                .filter(file -> file.endsWith(JAR) && Files.exists(file))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "--engine spark requires %s; ./mvnw -Pspark package -DskipTests builds it in scenarios/spark/target"
                                        .formatted(home.resolve(JAR))));
    }
}
