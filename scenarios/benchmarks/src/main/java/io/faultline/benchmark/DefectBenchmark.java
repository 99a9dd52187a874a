package io.faultline.benchmark;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;

/// A benchmark of bug-finding speed: measures the CPU time and the number of seeds that `faultline
/// search` needs to find each known defect, as the median of five seed ranges.
@Command(
        name = "defects",
        description = "Measures how quickly search finds known defects.",
        showDefaultValues = true)
final class DefectBenchmark implements Callable<Integer> {

    private static final int SEED_RANGES = 5;
    private static final int MAJORITY_OF_RANGES = SEED_RANGES / 2 + 1;

    @Parameters(paramLabel = "DEFECT", description = "The defects to search for; by default all.")
    private List<String> names;

    @Option(names = "--suite", paramLabel = "FILE", description = "The list of defects.")
    private Path suite = Path.of("scenarios/benchmarks/defects.yaml");

    @Option(names = "--launcher", paramLabel = "SCRIPT", description = "The build to measure.")
    private Path launcher = Path.of("./faultline");

    @Option(names = "--guided", description = "Passes --guided to search.")
    private boolean guided;

    @Option(names = "--cap", paramLabel = "SECONDS", description = "The CPU time for each range.")
    private int cap = 120;

    @Option(names = "--parallel", paramLabel = "N", description = "The number of searches at once.")
    private int parallel = 1;

    @Option(names = "--first-seed", paramLabel = "SEED", description = "Where the ranges begin.")
    private long firstSeed = 1;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Keeps the results in a new directory.")
    private Path out;

    @Option(names = "--help", usageHelp = true, description = "Prints this help.")
    private boolean help;

    @Spec private CommandSpec spec;

    /// Runs the benchmark, and returns its exit code.
    static int run(List<String> arguments) {
        return new CommandLine(new DefectBenchmark())
                .setExecutionExceptionHandler((e, command, _) -> {
                    var cause = e instanceof ExecutionException ? e.getCause() : e;
                    command.getErr().println("defects: " + cause.getMessage());
                    return 1;
                })
                .execute(arguments.toArray(String[]::new));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        require(cap > 0, "--cap must be at least 1; got " + cap);
        require(parallel > 0, "--parallel must be at least 1; got " + parallel);
        require(out == null || Files.notExists(out), "--out must not exist yet; got " + out);
        var defects = selectedDefects();
        System.out.printf(
                "%s%n%s search%s, at most %s CPU seconds for each range%n",
                ForkedJvm.describeEnvironment(), launcher, guided ? " --guided" : "", cap);
        try (var scratch = new ScratchDirectory()) {
            var trials = new LinkedHashMap<DefectSearch, List<DefectTrial>>();
            for (var defect : defects) {
                var scenario = suite.resolveSibling(defect.scenario()).normalize();
                var directory = (out == null ? scratch.folder() : out).resolve(defect.name());
                trials.put(
                        new DefectSearch(defect, scenario, launcher, guided, directory),
                        new CopyOnWriteArrayList<>());
            }
            runTrials(trials);
            printResults(trials);
        }
        return 0;
    }

    private List<DefectSuite.Entry> selectedDefects() throws IOException {
        var all = DefectSuite.read(suite).defects();
        if (names == null) {
            return all;
        }
        var known = all.stream().map(DefectSuite.Entry::name).toList();
        require(
                known.containsAll(names),
                "each defect must be one of %s; got %s".formatted(known, names));
        return all.stream().filter(it -> names.contains(it.name())).toList();
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    /// Takes the defects in turn, so that a defect's earlier ranges can shorten its later ones.
    private void runTrials(Map<DefectSearch, List<DefectTrial>> trials)
            throws InterruptedException, ExecutionException {
        var warmUps = new ArrayList<Callable<Void>>();
        for (var search : trials.keySet()) {
            warmUps.add(() -> {
                search.warmUp();
                return null;
            });
        }
        runAll(warmUps);
        var searches = new ArrayList<Callable<Void>>();
        for (int range = 0; range < SEED_RANGES; range++) {
            long first = firstSeed + (long) range * DefectSearch.SEEDS_PER_RANGE;
            trials.forEach((search, earlier) ->
                    searches.add(() -> {
                        searchRange(search, first, earlier);
                        return null;
                    }));
        }
        runAll(searches);
    }

    /// Runs the tasks in order, and stops all of them when one fails.
    private void runAll(List<Callable<Void>> tasks)
            throws InterruptedException, ExecutionException {
        try (var pool = Executors.newFixedThreadPool(parallel)) {
            var finished = new ExecutorCompletionService<Void>(pool);
            tasks.forEach(finished::submit);
            try {
                for (var _ : tasks) {
                    finished.take().get();
                }
            } finally {
                pool.shutdownNow();
            }
        }
    }

    /// Searches a range only as long as it can still change the median.
    private void searchRange(DefectSearch search, long first, List<DefectTrial> trials)
            throws IOException, InterruptedException {
        if (trials.stream().filter(it -> it.cpuSeconds() >= cap).count() >= MAJORITY_OF_RANGES) {
            return;
        }
        double limit =
                trials.stream()
                        .filter(DefectTrial::found)
                        .mapToDouble(DefectTrial::cpuSeconds)
                        .sorted()
                        .skip(MAJORITY_OF_RANGES - 1)
                        .findFirst()
                        .orElse(cap);
        var trial = search.runTrial(first, limit);
        trials.add(trial);
        System.out.printf(
                Locale.ROOT,
                "%s, from seed %d: %s in %d seeds, %.1f CPU seconds (%.1f until reported);"
                        + " %d control failures, %d other failures%n",
                search.defect().name(),
                first,
                trial.found() ? "found" : "not found",
                trial.seedCount(),
                trial.cpuSeconds(),
                trial.cpuSecondsUntilReport(),
                trial.controlFailures(),
                trial.otherFailures());
    }

    private static void printResults(Map<DefectSearch, List<DefectTrial>> results) {
        System.out.println();
        printRow(
                "defect",
                "CPU seconds",
                "until reported",
                "seeds",
                "found",
                "control failures",
                "other failures");
        var times = new ArrayList<CensoredCost>();
        var reported = new ArrayList<CensoredCost>();
        var seeds = new ArrayList<CensoredCost>();
        results.forEach((search, trials) -> {
            times.add(CensoredCost.median(trials, SEED_RANGES, DefectTrial::cpuSeconds));
            reported.add(
                    CensoredCost.median(trials, SEED_RANGES, DefectTrial::cpuSecondsUntilReport));
            seeds.add(CensoredCost.median(trials, SEED_RANGES, DefectTrial::seedCount));
            printRow(
                    search.defect().name(),
                    times.getLast().format(1),
                    reported.getLast().format(1),
                    seeds.getLast().format(0),
                    trials.stream().filter(DefectTrial::found).count() + " of " + trials.size(),
                    trials.stream().mapToInt(DefectTrial::controlFailures).sum(),
                    trials.stream().mapToInt(DefectTrial::otherFailures).sum());
        });
        printRow(
                "geometric mean",
                CensoredCost.geometricMean(times).format(1),
                CensoredCost.geometricMean(reported).format(1),
                CensoredCost.geometricMean(seeds).format(1),
                "",
                "",
                "");
        System.out.println("Medians of " + SEED_RANGES + " seed ranges; > marks a lower bound.");
    }

    private static void printRow(Object... cells) {
        System.out.println(
                String.format(Locale.ROOT, "%-26s %11s %15s %7s %7s %17s %15s", cells)
                        .stripTrailing());
    }
}
