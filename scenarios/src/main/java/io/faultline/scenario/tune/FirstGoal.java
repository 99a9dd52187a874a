package io.faultline.scenario.tune;

import io.faultline.report.metric.Metric;
import io.faultline.report.metric.ProgramMetrics;

import java.util.List;
import java.util.Optional;

/// Proposes a goal that the data of a scenario can decide: the strictest usual budget that the
/// current timeout is known to miss, and for which they give a narrow range.
public final class FirstGoal {

    /// The usual objectives, and looser ones for few values.
    private static final List<Double> SHARES =
            List.of(0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2);

    /// A range is narrow if its ends differ by at most this factor.
    private static final int NARROW = 2;

    /// The default of `tune`, so that it arrives at the same bounds.
    private static final int SEEDS = 20;

    private FirstGoal() {}

    /// Empty if the data are too few for any.
    public static Optional<TimeoutGoal> of(TimeoutGrid grid, Metric metric) {
        var forecasts = new Forecasts();
        if (metric == ProgramMetrics.ERROR_RATE) {
            double bound = forecasts.of(grid.today(), metric).rate().high();
            return SHARES.stream()
                    .filter(it -> it >= bound)
                    .findFirst()
                    .map(TimeoutGoal.Share::new);
        }
        var strictest = new TimeoutGoal.Rate(metric, RateBudget.USUAL.getFirst());
        var now =
                new TimeoutSearch(grid, strictest, forecasts, SEEDS).trial(grid.current()).figure();
        TimeoutGoal decided = null;
        for (var budget : RateBudget.USUAL.reversed()) {
            var goal = new TimeoutGoal.Rate(metric, budget);
            var search = new TimeoutSearch(grid, goal, forecasts, SEEDS);
            if (now.low() <= budget.perDay()) {
                continue;
            }
            var proven = search.proven();
            boolean isNarrow =
                    proven.isPresent()
                            && proven.get().nanos()
                                    <= NARROW * search.possible().orElseThrow().nanos();
            if (isNarrow || proven.isPresent() && decided == null) {
                decided = goal;
            }
            if (!isNarrow) {
                break;
            }
        }
        // Otherwise it is what the current value is known to meet.
        return Optional.of(
                decided == null
                        ? new TimeoutGoal.Rate(metric, RateBudget.allowing(now.high()))
                        : decided);
    }
}
