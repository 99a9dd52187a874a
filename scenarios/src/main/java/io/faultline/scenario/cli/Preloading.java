package io.faultline.scenario.cli;

import io.faultline.report.chart.Figure;

import java.lang.invoke.MethodHandles;
import java.math.BigDecimal;

/// Has a second processor load what `run` will need, while the first reads the command line.
///
/// It touches no class of the model or of scenarios: two threads that initialise classes which need
/// each other can wait for each other for ever.
final class Preloading {

    private Preloading() {}

    /// Begins, if there is a processor for it.
    static void begin() {
        if (Runtime.getRuntime().availableProcessors() > 1) {
            Thread.ofPlatform().daemon().name("preloading").start(Preloading::load);
        }
    }

    /// In the order in which it is needed.
    private static void load() {
        try {
            // Durations are read with it, and it begins by working out large powers of five.
            MethodHandles.lookup().ensureInitialized(BigDecimal.class);
            Figure.prepare();
        } catch (IllegalAccessException | RuntimeException | Error _) {
            // It fails again where it is needed, and is reported there.
        }
    }
}
