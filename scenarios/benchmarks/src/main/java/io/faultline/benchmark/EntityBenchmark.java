package io.faultline.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoublePredicate;

/// Measures the CPU time of the examples of entities as whole processes, beside hand-written
/// simulators of the same protocols. The builds take turns, so that a temporary slowdown of the
/// machine affects them alike.
final class EntityBenchmark {
    private static final Path EXAMPLES = Path.of("docs/examples/protocols");
    private static final int MEMBERS = 1_000;
    private static final int SHARDS = 1_000;

    /// A warm seed is one of the last quarter of a search that gets so much CPU time.
    private static final int BUDGET_SECONDS = 60;

    private static final double WARM_SECONDS = BUDGET_SECONDS * 0.75;

    private final List<String> launchers;

    /// By the row and the column of the table.
    private final Map<String, Map<String, List<Double>>> samples = new LinkedHashMap<>();

    private EntityBenchmark(List<String> launchers) {
        this.launchers = launchers;
    }

    /// @param launchers the `faultline` scripts of the builds; the others are compared with the
    ///   first
    static void measure(List<String> launchers, int rounds)
            throws IOException, InterruptedException {
        var benchmark = new EntityBenchmark(launchers);
        System.out.println(ForkedJvm.describeEnvironment());
        for (var launcher : launchers) {
            searchSeconds(launcher, 1); // fills the caches
        }
        for (int round = 1; round <= rounds; round++) {
            System.err.println("round " + round + " of " + rounds);
            benchmark.measureRound();
        }
        benchmark.print();
    }

    private void measureRound() throws IOException, InterruptedException {
        for (int seeds : new int[] {200, 5_000}) {
            for (var launcher : launchers) {
                add(
                        "Raft, s for %s seeds".formatted(seeds),
                        launcher,
                        searchSeconds(launcher, seeds));
            }
        }
        var raft = "Raft, ms for a warm seed";
        addWarmSeeds(raft, "raft");
        addHandwritten(raft, "raft", 0);
        var gossip = "Gossip among 1,000, ms for a warm seed";
        addWarmSeeds(gossip, "gossip", "--set", "members=" + MEMBERS);
        addHandwritten(gossip, "gossip", MEMBERS);
        addHandwritten(gossip, "gossip-ssj", MEMBERS);
        var shards = "1,000 shards, ms for a warm seed";
        addWarmSeeds(shards, "shards", "--set", "shards=" + SHARDS);
        addHandwritten(shards, "shards", SHARDS);
    }

    /// Each build runs its own copy, so a row compares builds only if that has not changed.
    private static Path example(String launcher, String name) {
        return Path.of(launcher).resolveSibling(EXAMPLES).resolve(name).resolve(name + ".yaml");
    }

    private void add(String row, String column, double value) {
        samples.computeIfAbsent(row, _ -> new LinkedHashMap<>())
                .computeIfAbsent(column, _ -> new ArrayList<>())
                .add(value);
    }

    private void addHandwritten(String row, String simulator, int nodes)
            throws IOException, InterruptedException {
        var answer =
                ForkedJvm.runForOutput(HandwrittenCost.class, simulator, Integer.toString(nodes))
                        .orElseThrow()
                        .split(" ");
        System.err.println(simulator + " by hand handles " + answer[1] + " messages in a seed");
        add(row, simulator.endsWith("ssj") ? "SSJ" : "by hand", Double.parseDouble(answer[0]));
    }

    private void addWarmSeeds(String row, String name, String... options)
            throws IOException, InterruptedException {
        for (var launcher : launchers) {
            try (var scratch = new ScratchDirectory();
                    var stored = new LineCounter(scratch.folder().resolve("out/runs.ndjson"))) {
                // The CPU seconds at which each number of seeds was first seen to be stored.
                var secondsBySeeds = new TreeMap<Integer, Double>();
                search(
                        launcher,
                        name,
                        Integer.MAX_VALUE,
                        List.of(options),
                        scratch,
                        seconds -> {
                            secondsBySeeds.putIfAbsent(stored.count(), seconds);
                            return seconds >= BUDGET_SECONDS;
                        });
                secondsBySeeds.values().removeIf(it -> it < WARM_SECONDS);
                var first = secondsBySeeds.firstEntry();
                var last = secondsBySeeds.lastEntry();
                add(
                        row,
                        launcher,
                        1_000
                                * (last.getValue() - first.getValue())
                                / (last.getKey() - first.getKey()));
            }
        }
    }

    private static double searchSeconds(String launcher, int seeds)
            throws IOException, InterruptedException {
        try (var scratch = new ScratchDirectory()) {
            return search(launcher, "raft", seeds, List.of(), scratch, _ -> false);
        }
    }

    /// @return its CPU seconds
    private static double search(
            String launcher,
            String name,
            int seeds,
            List<String> options,
            ScratchDirectory scratch,
            DoublePredicate isDone)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                launcher,
                                "search",
                                example(launcher, name).toString(),
                                "--seeds=1.." + seeds,
                                "--jobs=1",
                                "--out=" + scratch.folder().resolve("out")));
        command.addAll(options);
        var process = MeteredProcess.run(command, isDone, scratch.folder().resolve("log"));
        if (process.exitCode() != 0 && !process.wasStopped()) {
            throw new IllegalStateException(
                    command + " exited with " + process.exitCode() + ":\n" + process.output());
        }
        return process.cpuSeconds();
    }

    private void print() {
        samples.forEach((row, columns) -> {
            System.out.println(row);
            double own = SeedCostBenchmark.median(columns.get(launchers.getFirst()));
            columns.forEach((column, values) -> {
                var spread = values.stream().mapToDouble(it -> it).summaryStatistics();
                double median = SeedCostBenchmark.median(values);
                System.out.printf(
                        Locale.ROOT,
                        "  %-30s %s (%s to %s), ratio %.2f%n",
                        column,
                        PerformanceTarget.formatNumber(median),
                        PerformanceTarget.formatNumber(spread.getMin()),
                        PerformanceTarget.formatNumber(spread.getMax()),
                        own / median);
            });
        });
    }

    /// Counts the lines of a file that is still being written.
    private static final class LineCounter implements AutoCloseable {
        private final Path file;
        private InputStream in;
        private int lines;

        LineCounter(Path file) {
            this.file = file;
        }

        int count() {
            try {
                if (in == null && Files.exists(file)) {
                    in = Files.newInputStream(file);
                }
                for (byte it : in == null ? new byte[0] : in.readAllBytes()) {
                    lines += it == '\n' ? 1 : 0;
                }
                return lines;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            if (in != null) {
                in.close();
            }
        }
    }
}
