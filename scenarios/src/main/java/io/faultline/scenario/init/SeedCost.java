package io.faultline.scenario.init;

import io.faultline.model.Kind;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Measures how long one seed of a drafted scenario takes, with its faults.
public final class SeedCost {
    private static final long LIMIT_SECONDS = 60;

    private SeedCost() {}

    /// Runs the seed, for at most a minute.
    public static String measure(Path file, Consumer<String> progress) {
        progress.accept("timing one seed with faults, for at most %s s".formatted(LIMIT_SECONDS));
        var scenario =
                new ScenarioParser().read(Source.of(file), Map.of()).buildPrograms().scenario();
        var isLate =
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, LIMIT_SECONDS, TimeUnit.SECONDS);
        long start = System.nanoTime();
        var run = Run.of(scenario, "", "", simulation -> isLate.thenRun(simulation::interrupt));
        long seconds = Math.ceilDiv(System.nanoTime() - start, TimeUnit.SECONDS.toNanos(1));
        var cost =
                isLate.cancel(false)
                        ? "%s s (%s)"
                                .formatted(
                                        seconds,
                                        run.failure().isPresent()
                                                ? "internal error"
                                                : Kind.name(run.result().verdict().answer()))
                        : "more than " + LIMIT_SECONDS + " s";
        return "one seed took " + cost + "; to bound a search, add --budget 10m --stop-on first";
    }
}
