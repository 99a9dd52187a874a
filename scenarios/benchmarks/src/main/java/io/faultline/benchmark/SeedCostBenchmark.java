package io.faultline.benchmark;

import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Exponential;
import io.faultline.kernel.random.RandomStream;
import io.faultline.scenario.Catalogue;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Benchmarks the time per seed of a search, from scenario to verdict, against the same number of
/// bare kernel events (a minimal heartbeat loop). The ratio is the overhead of the model and the
/// checks.
///
/// The two are measured alternately in this JVM, after a warm-up.
public final class SeedCostBenchmark {

    private static final String SCENARIO = "chaos/random-crash";
    private static final int WARM_UP_SEEDS = 400;
    private static final int ROUNDS = 9;
    private static final int SEEDS_PER_ROUND = 40;

    private SeedCostBenchmark() {}

    /// Prints the time per seed and the ratio for each round, then their medians.
    public static void main(String[] args) {
        var scenario = new ScenarioParser().parse(Catalogue.load().find(SCENARIO), Map.of());
        long seed = 1;
        for (; seed <= WARM_UP_SEEDS; seed++) {
            runBareHeartbeats(runAndCountEvents(scenario, seed));
        }
        var seeds = new ArrayList<Double>();
        var ratios = new ArrayList<Double>();
        for (int round = 0; round < ROUNDS; round++) {
            long events = 0;
            long begin = System.nanoTime();
            for (int i = 0; i < SEEDS_PER_ROUND; i++) {
                events += runAndCountEvents(scenario, seed++);
            }
            long between = System.nanoTime();
            for (int i = 0; i < SEEDS_PER_ROUND; i++) {
                runBareHeartbeats(events / SEEDS_PER_ROUND);
            }
            long end = System.nanoTime();
            seeds.add((between - begin) / 1e6 / SEEDS_PER_ROUND);
            ratios.add((double) (between - begin) / (end - between));
            System.err.printf(
                    Locale.ROOT,
                    "%.2f ms a seed of %d events, %.2f times as many bare events%n",
                    seeds.getLast(),
                    events / SEEDS_PER_ROUND,
                    ratios.getLast());
        }
        System.out.printf(
                Locale.ROOT,
                "%s: %.2f ms a seed, %.2f times as many bare events%n",
                SCENARIO,
                median(seeds),
                median(ratios));
    }

    static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private static long runAndCountEvents(Scenario scenario, long seed) {
        return Run.of(scenario.withSeed(seed), "benchmark", "benchmark")
                .result()
                .outcome()
                .events();
    }

    /// Runs the given number of bare heartbeat events.
    private static void runBareHeartbeats(long events) {
        var simulation =
                new Simulation(
                        new Simulation.Settings(1, events, "nothing that is to be repeated"));
        simulation.within(() -> {
            var hearts = new Heart[12];
            Arrays.setAll(hearts, _ -> new Heart(hearts));
            for (int i = 0; i < hearts.length; i++) {
                hearts[i].random = Kronos.random("heart/" + i);
                hearts[i].beat(i);
            }
        });
        simulation.run();
    }

    /// Sends periodic heartbeats to the first entity.
    @Entity
    static final class Heart {
        private static final long PERIOD_NANOS = Duration.ofMillis(500).toNanos();
        private static final long LATENCY_NANOS = Duration.ofMillis(1).toNanos();
        private static final Exponential JITTER = new Exponential(LATENCY_NANOS);

        private final Heart[] hearts;
        private final long[] lastHeartbeatTimes = new long[12];
        private RandomStream random;

        Heart(Heart[] hearts) {
            this.hearts = hearts;
        }

        public void beat(int index) {
            Kronos.timer(0, () -> this.send(index));
            Kronos.timer(PERIOD_NANOS, () -> this.beat(index));
        }

        public void send(int index) {
            Kronos.after(LATENCY_NANOS + JITTER.sampleNanos(random), () -> hearts[0].hear(index));
        }

        public void hear(int index) {
            lastHeartbeatTimes[index] = Kronos.currentTime();
        }
    }
}
