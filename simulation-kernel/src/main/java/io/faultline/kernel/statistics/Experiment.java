package io.faultline.kernel.statistics;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.LongToDoubleFunction;
import java.util.stream.LongStream;

/// Runs a model with many seeds, on all cores.
///
/// ```java
/// var wait = Experiment.series(30, 42, seed -> {
///     var simulation = new Simulation(seed);
///     …
///     return bank.waits().mean();
/// }).mean(0.95);
/// ```
///
/// The seeds are drawn from one, so an experiment can be repeated; and the first of more runs are
/// the same as those of fewer. Two variants of a model that get the same seeds are compared by
/// [Series#minus].
public final class Experiment {

    /// So many runs are the least whose scatter says anything.
    private static final int FIRST_RUNS = 10;

    private Experiment() {}

    /// Runs a model so many times.
    ///
    /// @param base the seed of the experiment, from which those of the runs are drawn
    /// @param run the result of the run with a seed; called in several threads at once
    /// @return the results in the order of the seeds
    public static <R> List<R> run(int count, long base, LongFunction<R> run) {
        return run(0, count, base, run);
    }

    /// One number of each of so many runs.
    public static Series series(int count, long base, LongToDoubleFunction run) {
        var series = new Series();
        run(count, base, run::applyAsDouble).forEach(series::add);
        return series;
    }

    /// One number of each of as many runs as it takes to know its mean so well.
    ///
    /// Source: the relative-precision procedure in Law, _Simulation Modeling and Analysis_, 5th
    /// ed., section 9.4.1. As it stops when the interval happens to be narrow, the true confidence
    /// is a little less than that asked for.
    ///
    /// @param precision how wide the half of the interval may be, as a fraction of the mean: 0.05
    /// @param confidence such as 0.95
    /// @param most how many runs at most; if they do not suffice, the interval is wider
    public static Series seriesWithin(
            double precision, double confidence, int most, long base, LongToDoubleFunction run) {
        if (!(precision > 0)) {
            throw new IllegalArgumentException("the precision must be positive; got " + precision);
        }
        var series = new Series();
        int next = Math.min(FIRST_RUNS, most);
        while (true) {
            run(series.size(), next, base, run::applyAsDouble).forEach(series::add);
            var mean = series.mean(confidence);
            if (mean.halfWidth() <= precision * Math.abs(mean.value()) || next == most) {
                return series;
            }
            next = (int) Math.min(most, next * 3L / 2);
        }
    }

    private static <R> List<R> run(int from, int to, long base, LongFunction<R> run) {
        // Drawn before they are shared out: a parallel stream would split the generator.
        var seeds = new SplittableRandom(base).longs(to).toArray();
        return LongStream.of(seeds).skip(from).parallel().mapToObj(run).toList();
    }
}
