package io.faultline.benchmark;

import io.faultline.scenario.Catalogue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Benchmarks `faultline run` as a whole process: the time from launching the script to the verdict
/// and to the exit, compared with `faultline version`, which only starts up.
///
/// The commands are interleaved, so that a temporary slowdown of the machine affects all alike.
final class StartupBenchmark {

    private static final String SCENARIO = "three-regions";
    private static final int ROUNDS = 31;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Path launcherScript;
    private final Path folder;

    /// Seconds from the start of a process.
    private record Times(double firstLineSeconds, double exitSeconds) {}

    private StartupBenchmark(Path launcherScript, Path folder) {
        this.launcherScript = launcherScript;
        this.folder = folder;
    }

    /// Prints the medians and ranges.
    ///
    /// @param script the launcher to measure, whose AOT cache must already exist
    static void measure(Path script) throws IOException, InterruptedException {
        try (var scratch = new ScratchDirectory()) {
            new StartupBenchmark(script.toAbsolutePath(), scratch.folder()).measure();
        }
    }

    private void measure() throws IOException, InterruptedException {
        var file = SCENARIO + ".yaml";
        Files.writeString(folder.resolve(file), Catalogue.meant(SCENARIO).text());
        var versions = new ArrayList<Double>();
        var named = new ArrayList<Times>();
        var filed = new ArrayList<Times>();
        for (int round = 0; round < ROUNDS; round++) {
            versions.add(timeCommand("version").exitSeconds);
            named.add(timeCommand("run", SCENARIO));
            filed.add(timeCommand("run", file));
        }
        printRow("version", versions, versions);
        printTimes("run " + SCENARIO, named, versions);
        printTimes("run " + file, filed, versions);
    }

    private Times timeCommand(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(arguments));
        command.addFirst(launcherScript.toString());
        var builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        long begin = System.nanoTime();
        var process = builder.start();
        try (var out = process.inputReader()) {
            out.readLine();
            long firstLine = System.nanoTime();
            out.readAllAsString();
            if (process.waitFor() != 0) {
                throw new IOException(
                        String.join(" ", command) + " ended with " + process.exitValue());
            }
            return new Times(
                    (firstLine - begin) / NANOS_PER_SECOND,
                    (System.nanoTime() - begin) / NANOS_PER_SECOND);
        }
    }

    private static void printTimes(String command, List<Times> times, List<Double> versions) {
        printRow(
                command + ", verdict",
                times.stream().map(Times::firstLineSeconds).toList(),
                versions);
        printRow(command + ", end", times.stream().map(Times::exitSeconds).toList(), versions);
    }

    /// The ratio is the median of those within each round.
    private static void printRow(String what, List<Double> seconds, List<Double> versions) {
        var ratios = IntStream.range(0, ROUNDS).mapToObj(i -> seconds.get(i) / versions.get(i));
        System.out.printf(
                Locale.ROOT,
                "%-32s %.3f s (%.3f to %.3f), %.2f times version%n",
                what,
                SeedCostBenchmark.median(seconds),
                Collections.min(seconds),
                Collections.max(seconds),
                SeedCostBenchmark.median(ratios.toList()));
    }
}
