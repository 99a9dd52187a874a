package io.faultline.benchmark;

import io.faultline.report.Report;
import io.faultline.scenario.Catalogue;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Benchmarks one simulation run in a warmed-up JVM: the time from the parsed scenario to the
/// verdict, and to the last result file, including the HTML report.
public final class WarmRun {

    private static final String SCENARIO = "three-regions";
    private static final int WARM_UP_RUNS = 150;
    private static final int MEASURED_RUNS = 50;

    private WarmRun() {}

    /// Prints the medians.
    public static void main(String[] args) throws IOException {
        var scenario = new ScenarioParser().parse(Catalogue.load().find(SCENARIO), Map.of());
        try (var scratch = new ScratchDirectory()) {
            var verdicts = new ArrayList<Double>();
            var files = new ArrayList<Double>();
            for (int i = 0; i < WARM_UP_RUNS + MEASURED_RUNS; i++) {
                var times = measureRunMillis(scenario, scratch.folder());
                if (i >= WARM_UP_RUNS) {
                    verdicts.add(times[0]);
                    files.add(times[1]);
                }
            }
            System.out.printf(
                    Locale.ROOT,
                    "%s, warm: %.0f ms to the verdict, %.0f ms to the last file%n",
                    SCENARIO,
                    SeedCostBenchmark.median(verdicts),
                    SeedCostBenchmark.median(files));
        }
    }

    /// Milliseconds to the verdict, and to the last file.
    private static double[] measureRunMillis(Scenario scenario, Path folder) throws IOException {
        long begin = System.nanoTime();
        var result = Run.of(scenario, "benchmark", "benchmark").result();
        long judged = System.nanoTime();
        Report.writeAll(result, folder, List.of());
        long written = System.nanoTime();
        return new double[] {(judged - begin) / 1e6, (written - begin) / 1e6};
    }
}
