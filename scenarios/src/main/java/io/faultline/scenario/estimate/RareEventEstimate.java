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

/// An estimate of the probability that a rare event, such as quorum loss, occurs in a run.
///
/// Uses plain Monte Carlo, or fixed-effort multilevel splitting (Kahn and Harris 1951; Garvels
/// 2000): runs that reach one level (a step towards the event) are continued with new seeds, with
/// the same number of runs at each level. The product of the fractions that reach the next level is
/// an unbiased estimate. Independent repetitions, called ascents, give the confidence interval.
///
/// @param event the event
/// @param probability the estimated probability per run
/// @param confidenceInterval the 95% confidence interval; with splitting, empty if all repetitions
///   gave the same estimate below 1
/// @param equivalentRuns the number of independent runs that would give the same standard error;
///   empty if the event was not seen
/// @param levels the counts of each level, summed over all repetitions
/// @param isPlainMonteCarlo whether plain Monte Carlo was used
public record RareEventEstimate(
        RareEvent event,
        double probability,
        Optional<Confidence> confidenceInterval,
        Optional<Long> equivalentRuns,
        List<Step> levels,
        boolean isPlainMonteCarlo) {

    /// The number of seeds that [#isSeedIndependent] tries.
    public static final int RANDOMNESS_PROBE_SEEDS = 20;

    /// The counts of one splitting level.
    ///
    /// @param runs the number of runs started from the previous level
    /// @param reached the number of those runs that reached this level
    public record Step(int runs, int reached) {

        Step plus(Step other) {
            return new Step(runs + other.runs, reached + other.reached);
        }

        /// The fraction that reached the level; 0 if there were no runs.
        double fractionReached() {
            return runs == 0 ? 0 : (double) reached / runs;
        }
    }

    /// An entrance state: a branch and the time at which it reached a level.
    private record Entrance(SplitRun branch, SimTime time) {}

    /// Estimates by plain Monte Carlo: the fraction of independent runs that have the event.
    ///
    /// @param earlier the log of finished runs, to which new runs are added
    /// @param made called after each run, from several threads
    public static RareEventEstimate byMonteCarlo(
            Scenario scenario,
            RareEvent peril,
            int runs,
            Optional<SplittingLog> earlier,
            Runnable made) {
        var all =
                Experiment.run(
                        runs,
                        scenario.seed(),
                        seed ->
                                recallOrRun(
                                        seed,
                                        earlier,
                                        made,
                                        () -> runMonteCarloTrial(scenario, peril, seed, made)));
        return fromMonteCarloRuns(peril, all);
    }

    private static RareEventEstimate fromMonteCarloRuns(RareEvent peril, List<List<Step>> all) {
        int runs = all.size();
        int reached = all.stream().mapToInt(ascent -> ascent.getFirst().reached()).sum();
        return new RareEventEstimate(
                peril,
                (double) reached / runs,
                Optional.of(Confidence.ofShare(reached, runs)),
                Optional.of((long) runs).filter(_ -> reached > 0),
                List.of(new Step(runs, reached)),
                true);
    }

    /// The partial estimate from a log; empty if the log has no results.
    ///
    /// @param isPlain whether the log holds plain Monte Carlo runs
    public static Optional<RareEventEstimate> partialEstimate(
            RareEvent peril, SplittingLog made, boolean isPlain) {
        return partialEstimate(peril, made.allResults(), isPlain);
    }

    static Optional<RareEventEstimate> partialEstimate(
            RareEvent peril, List<List<Step>> all, boolean isPlain) {
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(isPlain ? fromMonteCarloRuns(peril, all) : ofRepetitions(peril, all));
    }

    /// Estimates by multilevel splitting.
    ///
    /// @param runs the number of runs per level
    /// @param repetitions the number of independent repetitions
    /// @param earlier the log of finished repetitions, to which new ones are added
    /// @param made called after each run, from several threads
    public static RareEventEstimate bySplitting(
            Scenario scenario,
            RareEvent peril,
            int runs,
            int repetitions,
            Optional<SplittingLog> earlier,
            Runnable made) {
        var all =
                Experiment.run(
                        repetitions,
                        scenario.seed(),
                        seed ->
                                recallOrRun(
                                        seed,
                                        earlier,
                                        made,
                                        () -> runRepetition(scenario, peril, runs, seed, made)));
        return ofRepetitions(peril, all);
    }

    private static RareEventEstimate ofRepetitions(RareEvent peril, List<List<Step>> all) {
        var values = all.stream().mapToDouble(RareEventEstimate::productOfFractions).toArray();
        var steps =
                IntStream.range(0, peril.levels())
                        .mapToObj(i ->
                                all.stream()
                                        .map(ascent -> ascent.get(i))
                                        .reduce(new Step(0, 0), Step::plus))
                        .toList();
        double mean = DoubleStream.of(values).average().orElseThrow();
        return new RareEventEstimate(
                peril,
                mean,
                confidenceInterval(values),
                equivalentRuns(mean, values),
                steps,
                false);
    }

    /// Returns the logged result of an ascent, or else executes and logs it.
    private static List<Step> recallOrRun(
            long seed, Optional<SplittingLog> earlier, Runnable made, Supplier<List<Step>> ascent) {
        var known = earlier.flatMap(log -> log.resultFor(seed));
        if (known.isPresent()) {
            known.get().forEach(step -> IntStream.range(0, step.runs()).forEach(_ -> made.run()));
            return known.get();
        }
        var steps = ascent.get();
        earlier.ifPresent(log -> log.appendAscent(seed, steps));
        return steps;
    }

    private static List<Step> runMonteCarloTrial(
            Scenario scenario, RareEvent peril, long seed, Runnable made) {
        var time = new SplitRun(seed, List.of()).runUntilLevel(scenario, peril, peril.levels());
        made.run();
        return List.of(new Step(1, time.isPresent() ? 1 : 0));
    }

    /// Whether a few seeds all give the same fingerprint. If the scenario has no randomness, more
    /// runs add no information.
    public static boolean isSeedIndependent(Scenario scenario) {
        return Experiment.run(
                                RANDOMNESS_PROBE_SEEDS,
                                scenario.seed(),
                                seed -> {
                                    var run =
                                            InProcessRunner.prepareSimulation(
                                                    scenario.withSeed(seed), List.of());
                                    run.runUntil(scenario.phases().end());
                                    return run.fingerprint();
                                })
                        .stream()
                        .distinct()
                        .count()
                == 1;
    }

    private static Optional<Confidence> confidenceInterval(double[] values) {
        if (values.length > 1 && DoubleStream.of(values).allMatch(value -> value == 1)) {
            // A repetition gives 1 no more often than a single run has the event.
            return Optional.of(Confidence.ofShare(values.length, values.length));
        }
        return Confidence.ofMean(values)
                .map(it -> new Confidence(Math.max(0, it.low()), Math.min(1, it.high())));
    }

    private static Optional<Long> equivalentRuns(double mean, double[] values) {
        if (values.length < 2) {
            return Optional.empty();
        }
        double deviation = Confidence.deviation(values);
        double variance = deviation * deviation / values.length;
        return variance > 0
                ? Optional.of(Math.round(mean * (1 - mean) / variance))
                : Optional.empty();
    }

    private static double productOfFractions(List<Step> ascent) {
        return ascent.stream().mapToDouble(Step::fractionReached).reduce(1, (a, b) -> a * b);
    }

    private static List<Step> runRepetition(
            Scenario scenario, RareEvent peril, int runs, long seed, Runnable made) {
        var chance = new SplittableRandom(seed);
        var steps = new ArrayList<Step>();
        var entrances = new ArrayList<Entrance>();
        for (int step = 1; step <= peril.levels(); step++) {
            var next = new ArrayList<Entrance>();
            int wanted = step > 1 && entrances.isEmpty() ? 0 : runs;
            for (int i = 0; i < wanted; i++) {
                var branch = branchFromEntrance(entrances, chance);
                branch.runUntilLevel(scenario, peril, step)
                        .ifPresent(time -> next.add(new Entrance(branch, time)));
                made.run();
            }
            steps.add(new Step(wanted, next.size()));
            entrances = next;
        }
        return steps;
    }

    private static SplitRun branchFromEntrance(List<Entrance> entrances, SplittableRandom chance) {
        if (entrances.isEmpty()) {
            return new SplitRun(chance.nextLong(), List.of());
        }
        var entrance = entrances.get(chance.nextInt(entrances.size()));
        return entrance.branch().branchAt(entrance.time(), chance.nextLong());
    }

    /// The total number of runs.
    public int totalRuns() {
        return levels.stream().mapToInt(Step::runs).sum();
    }
}
