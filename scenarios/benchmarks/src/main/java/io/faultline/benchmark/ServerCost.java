package io.faultline.benchmark;

import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Benchmarks the CPU time per seed of the example applications on real servers, such as PostgreSQL
/// and Redis, in one warm worker JVM, in rounds of the same seeds.
///
/// Usage, from the root of the repository: `ServerCost [EXAMPLE]...`
public final class ServerCost {
    private static final int ROUNDS = 5;
    private static final int SEEDS_PER_ROUND = 6;
    private static final double TICKS_PER_SECOND = 100;

    /// The fields `utime` to `cstime` of `/proc/PID/stat`, counted after the command's name.
    private static final int FIRST_CPU_TIME_FIELD = 11;

    private static final int CPU_TIME_FIELD_COUNT = 4;

    private ServerCost() {}

    public static void main(String... arguments) throws IOException {
        var examples =
                arguments.length == 0
                        ? List.of("lost-update", "outbox", "redis-lock")
                        : List.of(arguments);
        for (var example : examples) {
            var file = Path.of("docs/examples/applications", example, example + ".yaml");
            var fixed = Sketch.of(Source.of(file)).with("fixed", "true");
            var rounds = new ArrayList<Double>();
            for (int round = 0; round <= ROUNDS; round++) {
                rounds.add(secondsPerSeed(fixed));
            }
            System.out.printf(
                    "%-12s %s%n", example, formatMedianAndRange(sortedWarmRounds(rounds)));
        }
    }

    private static double secondsPerSeed(Sketch sketch) throws IOException {
        double before = totalCpuSeconds();
        for (int seed = 1; seed <= SEEDS_PER_ROUND; seed++) {
            sketch.run(seed).mustHold();
        }
        return (totalCpuSeconds() - before) / SEEDS_PER_ROUND;
    }

    /// Sums the CPU time of this JVM, its workers, and all processes that they have reaped.
    private static double totalCpuSeconds() throws IOException {
        var processes = new ArrayList<>(ProcessHandle.current().children().toList());
        processes.add(ProcessHandle.current());
        long ticks = 0;
        for (var process : processes) {
            var stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            ticks +=
                    IntStream.range(
                                    FIRST_CPU_TIME_FIELD,
                                    FIRST_CPU_TIME_FIELD + CPU_TIME_FIELD_COUNT)
                            .mapToLong(i -> Long.parseLong(fields[i]))
                            .sum();
        }
        return ticks / TICKS_PER_SECOND;
    }

    /// The sorted rounds, without the first.
    private static List<Double> sortedWarmRounds(List<Double> rounds) {
        return rounds.stream().skip(1).sorted().toList();
    }

    private static String formatMedianAndRange(List<Double> sorted) {
        return String.format(
                Locale.ROOT,
                "%.2f s (%.2f to %.2f)",
                sorted.get(ROUNDS / 2),
                sorted.getFirst(),
                sorted.getLast());
    }
}
