package io.faultline.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;

/// Runs `faultline search` as a child process until it finds one known defect, and measures the CPU
/// time, for the [DefectBenchmark] benchmark. A failure counts only if the same seed passes on the
/// control, which is the fixed release or configuration.
///
/// @param directory contains the results of each trial, in a directory named after its first seed
record DefectSearch(
        DefectSuite.Entry defect, Path scenario, Path launcher, boolean isGuided, Path directory) {

    static final int SEEDS_PER_RANGE = 100_000;

    /// Higher exit codes mean that Faultline or its input is at fault.
    private static final int MAX_VERDICT_EXIT_CODE = 4;

    /// Enough for programs to start, and so to load most of their classes.
    private static final int WARM_UP_EVENTS = 10_000;

    /// Fills the caches of libraries, compiled sources, rewritten classes and the patched JDK.
    void warmUp() throws IOException, InterruptedException {
        Files.createDirectories(directory);
        var results = directory.resolve("warm-up");
        var run =
                runFaultline(
                        List.of(
                                "run",
                                scenario.toString(),
                                "--set=limits.events=" + WARM_UP_EVENTS,
                                "--out=" + results),
                        _ -> false,
                        results);
        if (run.exitCode() > MAX_VERDICT_EXIT_CODE) {
            throw new IOException(scenario + " does not run:\n" + run.output());
        }
    }

    /// Searches until a failure is the defect. If the control fails too, the search is resumed.
    DefectTrial runTrial(long firstSeed, double cap) throws IOException, InterruptedException {
        var results = directory.resolve(Long.toString(firstSeed));
        var watch = new RunWatch(results.resolve("runs.ndjson"), defect.check().orElse(""));
        double cpuSeconds = 0;
        int controlFailures = 0;
        while (true) {
            double left = cap - cpuSeconds;
            var search =
                    runFaultline(
                            searchArguments(firstSeed, controlFailures > 0, results),
                            seconds -> seconds >= left || watch.advanceToNextMatch(),
                            results);
            if (!search.wasStopped()) {
                throw new IOException(
                        "the search of %s ended early:%n%s"
                                .formatted(defect.name(), search.output()));
            }
            double reportedSeconds =
                    cpuSeconds
                            + search.cpuSecondsUntil(
                                    "failures/seed-" + watch.failingSeed() + "/report.html");
            cpuSeconds += search.cpuSeconds();
            boolean isCapped = search.cpuSeconds() >= left;
            if (isCapped || controlPasses(watch.failingSeed(), results)) {
                return new DefectTrial(
                        isCapped ? cap : cpuSeconds,
                        isCapped ? cap : reportedSeconds,
                        watch.runCount(),
                        !isCapped,
                        controlFailures,
                        watch.otherFailureCount());
            }
            controlFailures++;
            watch.rewind();
        }
    }

    private List<String> searchArguments(long firstSeed, boolean isResumed, Path results) {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "search",
                                scenario.toString(),
                                "--seeds=" + firstSeed + ".." + (firstSeed + SEEDS_PER_RANGE - 1),
                                "--jobs=1",
                                "--recheck=0%",
                                (isResumed ? "--resume=" : "--out=") + results));
        if (isGuided) {
            arguments.add("--guided");
        }
        return arguments;
    }

    private boolean controlPasses(long seed, Path search) throws IOException, InterruptedException {
        var results = directory.resolve("control-" + seed);
        var arguments = new ArrayList<>(List.of("run", "--out=" + results));
        if (isGuided) {
            arguments.add(search.resolve("failures/seed-" + seed + "/scenario.yaml").toString());
        } else {
            arguments.addAll(List.of(scenario.toString(), "--seed=" + seed));
        }
        defect.control().forEach((key, value) -> arguments.add("--set=" + key + "=" + value));
        var run = runFaultline(arguments, _ -> false, results);
        if (run.exitCode() > MAX_VERDICT_EXIT_CODE) {
            System.out.printf("%s: the control does not run:%n%s", defect.name(), run.output());
        } else if (run.exitCode() != 0) {
            System.out.printf(
                    "%s: the control of seed %s exits with %s%n",
                    defect.name(), seed, run.exitCode());
        }
        return run.exitCode() == 0;
    }

    private MeteredProcess runFaultline(
            List<String> arguments, DoublePredicate isDone, Path results)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(arguments);
        command.addFirst(launcher.toAbsolutePath().toString());
        return MeteredProcess.run(
                command, isDone, results.resolveSibling(results.getFileName() + ".txt"));
    }
}
