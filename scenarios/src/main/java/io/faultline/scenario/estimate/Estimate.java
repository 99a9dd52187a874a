package io.faultline.scenario.estimate;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.statistics.Experiment;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.execution.InProcessRunner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// How likely a rare event is in a run.
///
/// By multilevel splitting with a fixed effort (Kahn and Harris 1951; Garvels 2000): runs that come
/// one step closer to the event are continued with other chances, so many times in all for each
/// step. The product of the shares that reach the next step is an unbiased estimate. That is done
/// several times over, independently, and gives the interval.
///
/// @param peril the event
/// @param probability that it happens in a run
/// @param interval in which that lies, with a confidence of 95 %; nothing if the event was not
///   seen, or all was done once only
/// @param worth how many independent runs say as much, those with the same standard error; nothing
///   if the event was not seen
/// @param steps how many runs came from each step to the next, in all repetitions
/// @param isPlain whether all runs were independent of each other, and nothing was split
public record Estimate(
        Peril peril,
        double probability,
        Optional<Confidence> interval,
        Optional<Long> worth,
        List<Step> steps,
        boolean isPlain) {

    /// How many runs with other seeds [#isOneRun] makes.
    public static final int FEW = 20;

    /// What became of the runs that had reached one step.
    ///
    /// @param runs how many there were
    /// @param reached how many of them reached the next
    public record Step(int runs, int reached) {

        Step plus(Step other) {
            return new Step(runs + other.runs, reached + other.reached);
        }

        /// The share that reached the next step; 0 if there were no runs.
        double share() {
            return runs == 0 ? 0 : (double) reached / runs;
        }
    }

    /// A run that has reached a step.
    private record Entrance(Branch branch, SimTime time) {}

    /// Independent runs, of which a share has the event.
    ///
    /// @param earlier those that were made before; gets the others
    /// @param made is run after each; by several threads at once
    public static Estimate plain(
            Scenario scenario, Peril peril, int runs, Optional<Ascents> earlier, Runnable made) {
        var all =
                Experiment.run(
                        runs,
                        scenario.seed(),
                        seed ->
                                recalled(
                                        seed,
                                        earlier,
                                        made,
                                        () -> run(scenario, peril, seed, made)));
        return ofRuns(peril, all);
    }

    private static Estimate ofRuns(Peril peril, List<List<Step>> all) {
        int runs = all.size();
        int reached = all.stream().mapToInt(ascent -> ascent.getFirst().reached()).sum();
        return new Estimate(
                peril,
                (double) reached / runs,
                Optional.of(Confidence.ofShare(reached, runs)),
                Optional.of((long) runs).filter(_ -> reached > 0),
                List.of(new Step(runs, reached)),
                true);
    }

    /// What is known so far; nothing if that is nothing.
    ///
    /// @param isPlain whether all runs are independent of each other
    public static Optional<Estimate> soFar(Peril peril, Ascents made, boolean isPlain) {
        var all = made.all();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(isPlain ? ofRuns(peril, all) : ofAscents(peril, all));
    }

    /// Splits runs at each step.
    ///
    /// @param runs how many are made from each step
    /// @param repetitions how often all of it is done
    /// @param earlier repetitions that were made before; gets the others
    /// @param made is run after each run; by several threads at once
    public static Estimate splitting(
            Scenario scenario,
            Peril peril,
            int runs,
            int repetitions,
            Optional<Ascents> earlier,
            Runnable made) {
        var all =
                Experiment.run(
                        repetitions,
                        scenario.seed(),
                        seed ->
                                recalled(
                                        seed,
                                        earlier,
                                        made,
                                        () -> ascent(scenario, peril, runs, seed, made)));
        return ofAscents(peril, all);
    }

    private static Estimate ofAscents(Peril peril, List<List<Step>> all) {
        var values = all.stream().mapToDouble(Estimate::product).toArray();
        var steps =
                IntStream.range(0, peril.steps())
                        .mapToObj(i ->
                                all.stream()
                                        .map(ascent -> ascent.get(i))
                                        .reduce(new Step(0, 0), Step::plus))
                        .toList();
        double mean = DoubleStream.of(values).average().orElseThrow();
        return new Estimate(peril, mean, interval(values), worth(mean, values), steps, false);
    }

    /// What came of an ascent that was made before, or else is made now.
    private static List<Step> recalled(
            long seed, Optional<Ascents> earlier, Runnable made, Supplier<List<Step>> ascent) {
        var known = earlier.flatMap(log -> log.of(seed));
        if (known.isPresent()) {
            known.get().forEach(step -> IntStream.range(0, step.runs()).forEach(_ -> made.run()));
            return known.get();
        }
        var steps = ascent.get();
        earlier.ifPresent(log -> log.add(seed, steps));
        return steps;
    }

    private static List<Step> run(Scenario scenario, Peril peril, long seed, Runnable made) {
        var time = new Branch(seed, List.of()).climb(scenario, peril, peril.steps());
        made.run();
        return List.of(new Step(1, time.isPresent() ? 1 : 0));
    }

    /// Whether a few runs with other seeds are the same, to the nanosecond: if nothing that happens
    /// depends on chance, no number of runs says more than one.
    public static boolean isOneRun(Scenario scenario) {
        return Experiment.run(
                                FEW,
                                scenario.seed(),
                                seed -> {
                                    var run =
                                            InProcessRunner.ready(
                                                    scenario.withSeed(seed), List.of());
                                    run.runUntil(scenario.phases().end());
                                    return run.fingerprint();
                                })
                        .stream()
                        .distinct()
                        .count()
                == 1;
    }

    private static Optional<Confidence> interval(double[] values) {
        if (values.length < 2) {
            return Optional.empty();
        }
        var interval = Confidence.ofMean(values);
        return interval.high() == 0
                ? Optional.empty()
                : Optional.of(new Confidence(Math.max(0, interval.low()), interval.high()));
    }

    private static Optional<Long> worth(double mean, double[] values) {
        if (values.length < 2) {
            return Optional.empty();
        }
        double deviation = Confidence.deviation(values);
        double variance = deviation * deviation / values.length;
        return variance > 0
                ? Optional.of(Math.round(mean * (1 - mean) / variance))
                : Optional.empty();
    }

    private static double product(List<Step> ascent) {
        return ascent.stream().mapToDouble(Step::share).reduce(1, (a, b) -> a * b);
    }

    private static List<Step> ascent(
            Scenario scenario, Peril peril, int runs, long seed, Runnable made) {
        var chance = new SplittableRandom(seed);
        var steps = new ArrayList<Step>();
        var entrances = new ArrayList<Entrance>();
        for (int step = 1; step <= peril.steps(); step++) {
            var next = new ArrayList<Entrance>();
            int wanted = step > 1 && entrances.isEmpty() ? 0 : runs;
            for (int i = 0; i < wanted; i++) {
                var branch = branch(entrances, chance);
                branch.climb(scenario, peril, step)
                        .ifPresent(time -> next.add(new Entrance(branch, time)));
                made.run();
            }
            steps.add(new Step(wanted, next.size()));
            entrances = next;
        }
        return steps;
    }

    private static Branch branch(List<Entrance> entrances, SplittableRandom chance) {
        if (entrances.isEmpty()) {
            return new Branch(chance.nextLong(), List.of());
        }
        var entrance = entrances.get(chance.nextInt(entrances.size()));
        return entrance.branch().leaving(entrance.time(), chance.nextLong());
    }

    /// How many runs were made.
    public int runs() {
        return steps.stream().mapToInt(Step::runs).sum();
    }
}
