package io.faultline.scenario.tune;

import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.compare.ComparedMetric;

import java.util.List;
import java.util.TreeSet;

/// Finds the values of a timeout that are worth tuning, by whole runs: the shortest that meets the
/// goals, and some on both sides.
///
/// @param seeds the number of runs that try a value
public record RunSearch(TimeoutGrid grid, List<TuningGoal> goals, Forecasts forecasts, int seeds) {

    /// Multiples of the shortest. The larger ones are left if it fails on fresh seeds.
    private static final List<Double> NEIGHBOURS =
            List.of(0.25, 1 / TimeoutAnswer.SLOWDOWN, 1.1, 1.3, 2.0);

    /// @throws IllegalArgumentException if there is no goal
    public List<String> values() {
        if (goals.isEmpty()) {
            throw new IllegalArgumentException(
                    "--vary %1$s without values needs a --goal, as in 'needless.failovers<=1/year' or 'error.rate<0.1%%'; or list values, as in --vary %1$s=1s,2s"
                            .formatted(grid.path()));
        }
        long shortest =
                grid.shortest(it -> meetsGoals(grid.scenarioAt(it)))
                        .orElse(TimeoutGrid.roundUp(grid.current()));
        var values = new TreeSet<>(List.of(TimeoutGrid.next(shortest, -1), shortest));
        NEIGHBOURS.forEach(it -> values.add(TimeoutGrid.roundUp(it * shortest)));
        return values.stream().filter(grid::accepts).map(TimeoutGrid::text).toList();
    }

    private boolean meetsGoals(Scenario scenario) {
        var metrics = goals.stream().map(TuningGoal::metric).toList();
        var runs =
                TuningCandidate.of(
                        MeasuredCells.withMeasuringThresholds(scenario, metrics),
                        metrics.stream().map(ComparedMetric::nameWithoutStatistic).toList(),
                        seeds,
                        forecasts);
        for (long seed = scenario.seed(); seed < scenario.seed() + seeds; seed++) {
            runs.recordRun(
                    seed,
                    0,
                    Run.of(runs.scenario().withSeed(seed), "", "").result().measurements());
            if (runs.runs() > 1
                    && goals.stream().anyMatch(it -> it.isUnlikelyToBeMet(runs, seeds))) {
                return false;
            }
        }
        return goals.stream().allMatch(it -> it.isMetBy(runs));
    }
}
