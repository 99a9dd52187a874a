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
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;

/// Measures the CPU time of the examples of entities as whole processes, beside hand-written
/// simulators of the same protocols. The builds take turns, so that a temporary slowdown of the
/// machine affects them alike.
final class EntityBenchmark {
    private static final Path EXAMPLES = Path.of("docs/examples/protocols");
    private static final int MEMBERS = 10_000;
    private static final int SHARDS = 1_000;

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
            benchmark.search(launcher, "raft", 1); // fills the caches
        }
        for (int round = 1; round <= rounds; round++) {
            System.err.println("round " + round + " of " + rounds);
            benchmark.measureRound();
        }
        benchmark.print();
    }

    private void measureRound() throws IOException, InterruptedException {
        for (var launcher : launchers) {
            var search = search(launcher, "raft", 5_000);
            add("Raft, ms for a warm seed", launcher, search.millisPerSeedFrom(4_000));
            add("Raft, s for 5,000 seeds", launcher, search.seconds);
        }
        addHandwritten("Raft, ms for a warm seed", "raft", 0);
        for (var launcher : launchers) {
            add("Raft, s for 200 seeds", launcher, search(launcher, "raft", 200).seconds);
        }
        var gossip = "Gossip among 10,000, ms for a warm seed";
        for (var launcher : launchers) {
            add(gossip, launcher, search(launcher, "gossip", 8).millisPerSeedFrom(3));
            add(
                    "Gossip among 10,000, s for a run with its report",
                    launcher,
                    run(launcher, "gossip"));
        }
        addHandwritten(gossip, "gossip", MEMBERS);
        addHandwritten(gossip, "gossip-ssj", MEMBERS);
        var shards = "1,000 shards, ms for a warm seed";
        for (var launcher : launchers) {
            if (Files.exists(example(launcher, "shards"))) {
                add(
                        shards,
                        launcher,
                        search(launcher, "shards", 12, "--set", "shards=" + SHARDS)
                                .millisPerSeedFrom(5));
            }
        }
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

    /// @param secondsBySeeds the CPU seconds at which that many seeds were first seen to be stored
    private record Search(double seconds, NavigableMap<Integer, Double> secondsBySeeds) {
        double millisPerSeedFrom(int seed) {
            var first = secondsBySeeds.floorEntry(seed);
            // The summary is written after the last seed.
            var last = secondsBySeeds.lowerEntry(secondsBySeeds.lastKey());
            return 1_000 * (last.getValue() - first.getValue()) / (last.getKey() - first.getKey());
        }
    }

    private Search search(String launcher, String name, int seeds, String... options)
            throws IOException, InterruptedException {
        try (var scratch = new ScratchDirectory();
                var stored = new LineCounter(scratch.folder().resolve("out/runs.ndjson"))) {
            var command =
                    new ArrayList<>(
                            List.of(
                                    launcher,
                                    "search",
                                    example(launcher, name).toString(),
                                    "--seeds",
                                    "1.." + seeds,
                                    "--jobs",
                                    "1"));
            command.addAll(List.of(options));
            var progress = new TreeMap<Integer, Double>();
            double seconds =
                    cpuSeconds(command, scratch, it -> progress.putIfAbsent(stored.count(), it));
            return new Search(seconds, progress);
        }
    }

    private static double run(String launcher, String name)
            throws IOException, InterruptedException {
        try (var scratch = new ScratchDirectory()) {
            return cpuSeconds(
                    List.of(launcher, "run", example(launcher, name).toString()), scratch, _ -> {});
        }
    }

    private static double cpuSeconds(
            List<String> command, ScratchDirectory scratch, DoubleConsumer sampler)
            throws IOException, InterruptedException {
        var whole = new ArrayList<>(command);
        whole.addAll(List.of("--out", scratch.folder().resolve("out").toString()));
        var process =
                MeteredProcess.run(
                        whole,
                        seconds -> {
                            sampler.accept(seconds);
                            return false;
                        },
                        scratch.folder().resolve("log"));
        if (process.exitCode() != 0) {
            throw new IllegalStateException(
                    whole + " exited with " + process.exitCode() + ":\n" + process.output());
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
