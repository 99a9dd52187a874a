package io.faultline.benchmark;

import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.campaign.Seeds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Searches for one known defect with the command line of one build.
///
/// @param directory contains the results of each trial, in a directory named after its first seed
record DefectSearch(
        DefectSuite.Entry defect, Path scenario, Path launcher, boolean guided, Path directory) {

    static final int SEEDS_PER_RANGE = 100_000;

    /// Higher exit codes mean that Faultline or its input is at fault.
    private static final int LAST_VERDICT = 4;

    /// Enough for programs to start, and so to load most of their classes.
    private static final int WARM_UP_EVENTS = 10_000;

    /// Fills the caches of libraries, compiled sources, rewritten classes and the patched JDK.
    void warmUp() throws IOException, InterruptedException {
        Files.createDirectories(directory);
        var results = directory.resolve("warm-up");
        var run =
                faultline(
                        List.of(
                                "run",
                                scenario.toString(),
                                "--set=limits.events=" + WARM_UP_EVENTS,
                                "--out=" + results),
                        Double.POSITIVE_INFINITY,
                        results);
        if (run.exitCode() > LAST_VERDICT) {
            throw new IOException(scenario + " does not run:\n" + run.output());
        }
    }

    /// Searches until a failure is the defect. After any other failure, the search is resumed.
    Trial trial(long firstSeed, double cap) throws IOException, InterruptedException {
        var results = directory.resolve(Long.toString(firstSeed));
        double cpuSeconds = 0;
        int controlFailures = 0;
        int otherFailures = 0;
        while (true) {
            int failures = controlFailures + otherFailures;
            var search = faultline(search(firstSeed, failures, results), cap - cpuSeconds, results);
            cpuSeconds += search.cpuSeconds();
            if (search.wasStopped()) {
                return new Trial(cap, finishedRuns(results), false, controlFailures, otherFailures);
            }
            var summary = summary(search, failures, results);
            long seeds = summary.fields("runs").number("all");
            long seed = firstSeed + seeds - 1;
            if (!violatesTheCheck(summary, seed)) {
                otherFailures++;
            } else if (controlPasses(seed, results)) {
                return new Trial(cpuSeconds, seeds, true, controlFailures, otherFailures);
            } else {
                controlFailures++;
            }
        }
    }

    private List<String> search(long firstSeed, int failures, Path results) {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "search",
                                scenario.toString(),
                                "--seeds=" + firstSeed + ".." + (firstSeed + SEEDS_PER_RANGE - 1),
                                "--stop-on=" + (failures + 1),
                                "--jobs=1",
                                "--recheck=0%",
                                (failures == 0 ? "--out=" : "--resume=") + results));
        if (guided) {
            arguments.add("--guided");
        }
        return arguments;
    }

    /// A search that was stopped has no summary.
    private static long finishedRuns(Path results) throws IOException {
        var log = results.resolve("runs.ndjson");
        return Files.exists(log) ? Files.readAllLines(log).size() : 0;
    }

    private Fields summary(MeteredProcess search, int earlierFailures, Path results)
            throws IOException {
        var file = results.resolve("summary.json");
        if (Files.exists(file)) {
            var summary = Fields.read(Files.readString(file));
            if (summary.fields("runs").number("failed") > earlierFailures) {
                return summary;
            }
        }
        throw new IOException(
                "the search of %s ended without a failure:%n%s"
                        .formatted(defect.name(), search.output()));
    }

    private boolean violatesTheCheck(Fields summary, long seed) {
        return summary.list("groups").stream()
                .map(Fields.class::cast)
                .filter(group -> Seeds.parse(group.text("seeds")).contains(seed))
                .filter(group -> group.number("exitCode") <= LAST_VERDICT)
                .map(group -> group.fields("findings").values())
                .anyMatch(findings -> defect.check().map(findings::containsKey).orElse(true));
    }

    private boolean controlPasses(long seed, Path search) throws IOException, InterruptedException {
        var results = directory.resolve("control-" + seed);
        var arguments = new ArrayList<>(List.of("run", "--out=" + results));
        if (guided) {
            arguments.add(search.resolve("failures/seed-" + seed + "/scenario.yaml").toString());
        } else {
            arguments.addAll(List.of(scenario.toString(), "--seed=" + seed));
        }
        defect.control().forEach((key, value) -> arguments.add("--set=" + key + "=" + value));
        var run = faultline(arguments, Double.POSITIVE_INFINITY, results);
        if (run.exitCode() > LAST_VERDICT) {
            System.out.printf("%s: the control does not run:%n%s", defect.name(), run.output());
        } else if (run.exitCode() != 0) {
            System.out.printf(
                    "%s: the control of seed %s exits with %s%n",
                    defect.name(), seed, run.exitCode());
        }
        return run.exitCode() == 0;
    }

    private MeteredProcess faultline(List<String> arguments, double limit, Path results)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(arguments);
        command.addFirst(launcher.toAbsolutePath().toString());
        return MeteredProcess.run(
                command, limit, results.resolveSibling(results.getFileName() + ".txt"));
    }
}
