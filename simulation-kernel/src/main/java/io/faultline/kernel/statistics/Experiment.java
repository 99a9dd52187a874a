package io.faultline.kernel.statistics;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.LongToDoubleFunction;
import java.util.stream.LongStream;

/// Runs independent replications of a simulation model with many seeds, in parallel on all cores.
///
/// ```java
/// var wait = Experiment.series(30, 42, seed -> {
///     var simulation = new Simulation(seed);
///     …
///     return bank.waits().mean();
/// }).mean(0.95);
/// ```
///
/// The seeds are derived from one base seed, so an experiment is reproducible, and a longer
/// experiment starts with the same runs as a shorter one. To compare two variants of a model, run
/// them with the same seeds and use [Series#minus].
public final class Experiment {

    /// The initial number of runs; fewer give no useful estimate of the variance.
    private static final int INITIAL_RUNS = 10;

    private Experiment() {}

    /// Runs a model `count` times.
    ///
    /// @param base the experiment's seed, from which the seeds of the runs are derived
    /// @param run computes the result for a seed; called from several threads at once
    /// @return the results in the order of the seeds
    public static <R> List<R> run(int count, long base, LongFunction<R> run) {
        return run(0, count, base, run);
    }

    /// Runs a model `count` times, and collects one number from each run.
    public static Series series(int count, long base, LongToDoubleFunction run) {
        var series = new Series();
        run(count, base, run::applyAsDouble).forEach(series::add);
        return series;
    }

    /// Collects one number per run, adding runs until the mean is known to a relative precision.
    ///
    /// Source: the relative-precision procedure in Law, _Simulation Modeling and Analysis_, 5th
    /// ed., section 9.4.1. Because it stops when the interval happens to be narrow, the true
    /// confidence is slightly lower than requested.
    ///
    /// @param precision the interval's maximum half-width as a fraction of the mean, such as 0.05
    /// @param confidence such as 0.95
    /// @param most the maximum number of runs; if these do not suffice, the interval is wider
    public static Series seriesWithin(
            double precision, double confidence, int most, long base, LongToDoubleFunction run) {
        if (!(precision > 0)) {
            throw new IllegalArgumentException("the precision must be positive; got " + precision);
        }
        var series = new Series();
        int next = Math.min(INITIAL_RUNS, most);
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
        // Generate the seeds first: a parallel stream would split the generator.
        var seeds = new SplittableRandom(base).longs(to).toArray();
        return LongStream.of(seeds).skip(from).parallel().mapToObj(run).toList();
    }
}
