package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.Poisson;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Cascades of failures, each the cause of the next, against what is known of their sizes.
@Tag("precision")
class CascadeTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int REPLICATIONS = 20;

    /// How many failures there were in each of many cascades.
    private record Sizes(int[] sizes) {

        /// @param cascade posts the first events of one, which counts its failures
        static Sizes of(int count, long seed, Consumer<int[]> cascade) {
            var simulation = new Simulation(seed);
            var sizes = new int[count];
            for (int i = 0; i < count; i++) {
                var failures = new int[1];
                simulation.within(() -> cascade.accept(failures));
                simulation.run();
                sizes[i] = failures[0];
            }
            return new Sizes(sizes);
        }

        double mean() {
            return IntStream.of(sizes).average().orElseThrow();
        }

        double fraction(IntPredicate which) {
            return (double) IntStream.of(sizes).filter(which).count() / sizes.length;
        }
    }

    private static void assertAgrees(Replications seen, double expected, double precision) {
        assertThat(seen.judge(expected, precision))
                .as("%s for %s", seen, expected)
                .isEqualTo(Verdict.AGREES);
    }

    // Parts that share their load.

    /// The loading-dependent model of Dobson, Carreras and Newman, _A loading-dependent model of
    /// probabilistic cascading failure_, 2005: n components with a load between 0 and 1 bear d
    /// more, and each that fails at 1 has all others bear p more.
    private record Shared(int componentCount, double initialExtraLoad, double transferredLoad) {

        /// The chance that so many fail: a quasi-binomial distribution that saturates.
        double probability(int failures) {
            if (failures == componentCount) {
                return 1 - IntStream.range(0, componentCount).mapToDouble(this::probability).sum();
            }
            double borne = initialExtraLoad + failures * transferredLoad;
            double chance = initialExtraLoad * Math.pow(borne, failures - 1);
            for (int i = 1; i <= failures; i++) {
                chance *= (double) (componentCount - failures + i) / i;
            }
            return borne > 1 ? 0 : chance * Math.pow(1 - borne, componentCount - failures);
        }

        double meanCascadeSize() {
            return IntStream.rangeClosed(0, componentCount)
                    .mapToDouble(r -> r * probability(r))
                    .sum();
        }

        void startCascade(int[] failures) {
            var chance = Kronos.random("loads");
            var all = new ArrayList<Bearer>();
            for (int i = 0; i < componentCount; i++) {
                all.add(new Bearer(chance.nextUniform(), 1, transferredLoad, failures));
            }
            all.forEach(bearer -> bearer.setNeighbours(all));
            all.forEach(bearer -> bearer.bear(initialExtraLoad));
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 0.05, 0.03, 2.166756, 0.358486", "100, 0.01, 0.008, 4.314051, 0.366032"})
    void loadSharingCascadeSizesMatchTheClosedForm(
            int components, double disturbance, double passedOn, double mean, double none) {
        var system = new Shared(components, disturbance, passedOn);
        assertThat(system.meanCascadeSize()).isCloseTo(mean, within(1e-6));
        assertThat(system.probability(0)).isCloseTo(none, within(1e-6));

        int each = IS_HIGH_PRECISION ? 20_000 : 200;
        var seen =
                Replications.run(
                        REPLICATIONS,
                        components,
                        seed -> Sizes.of(each, seed, system::startCascade));
        var means = Replications.of(seen, Sizes::mean);
        assertAgrees(means, mean, IS_HIGH_PRECISION ? 0.03 : 0.2);
        for (int size = 0; size <= 3; size++) {
            int it = size;
            var share = Replications.of(seen, all -> all.fraction(n -> n == it));
            assertAgrees(share, system.probability(size), IS_HIGH_PRECISION ? 0.1 : 0.5);
        }
        // Negative control: half as much more is passed on.
        var worse = new Shared(components, disturbance, 1.5 * passedOn);
        assertThat(means.judge(worse.meanCascadeSize(), 1)).isEqualTo(Verdict.DISAGREES);
    }

    // Failures that each cause others.

    /// The chance of so many failures, if θ happen by themselves and each causes λ others on
    /// average: the distribution of Borel and Tanner.
    private static double borelTannerProbability(double theta, double lambda, int failures) {
        double factorial =
                IntStream.rangeClosed(2, failures).asDoubleStream().reduce(1, (a, b) -> a * b);
        double mean = theta + failures * lambda;
        return theta * Math.pow(mean, failures - 1) * Math.exp(-mean) / factorial;
    }

    @Test
    void branchingCascadeSizesFollowTheBorelTannerDistribution() {
        assertThat(borelTannerProbability(1, 0.5, 0)).isCloseTo(0.367879, within(1e-6));
        assertThat(borelTannerProbability(1, 0.5, 5)).isCloseTo(0.037762, within(1e-6));
        var seen = simulateBranchingCascades(0.5);
        assertAgrees(Replications.of(seen, Sizes::mean), 2, IS_HIGH_PRECISION ? 0.03 : 0.2);
        for (int size = 0; size <= 5; size++) {
            int it = size;
            var share = Replications.of(seen, all -> all.fraction(n -> n == it));
            assertAgrees(
                    share, borelTannerProbability(1, 0.5, size), IS_HIGH_PRECISION ? 0.1 : 0.5);
        }
        assertAgrees(
                Replications.of(seen, all -> all.fraction(n -> n >= 10)),
                0.0275395,
                IS_HIGH_PRECISION ? 0.1 : 1);
        // Negative control: each causes a little more.
        assertThat(Replications.of(simulateBranchingCascades(0.65), Sizes::mean).judge(2, 1))
                .isEqualTo(Verdict.DISAGREES);
    }

    private static List<Sizes> simulateBranchingCascades(double caused) {
        var first = new Poisson(1);
        return Replications.run(
                REPLICATIONS,
                24,
                seed ->
                        Sizes.of(
                                IS_HIGH_PRECISION ? 10_000 : 300,
                                seed,
                                failures -> {
                                    int begin = (int) first.sample(Kronos.random("first"));
                                    var epidemic = new Epidemic(caused, failures);
                                    for (int i = 0; i < begin; i++) {
                                        epidemic.fail();
                                    }
                                }));
    }

    // Neighbours that give way to others.

    /// Watts, _A simple model of global cascades on random networks_, PNAS 2002: a node of a random
    /// graph fails if the share φ of its neighbours has failed. How far that goes was computed by
    /// Gleeson and Cahalane, _Seed size strongly affects cascades on random networks_, 2007.
    ///
    /// @param degree how many neighbours a node has on average
    /// @param first which share of the nodes fails by itself
    /// @param size which share fails in the end
    @ParameterizedTest
    @CsvSource({
        " 4, 0.18, 0.01, 0.98039",
        " 3, 0.18, 0.01, 0.94120",
        " 5, 0.25, 0.02, 0.99317",
        "10, 0.18, 0.01, 0.01968",
    })
    void thresholdCascadeSizesMatchTheFixedPointOfTheWattsModel(
            double degree, double threshold, double first, double size) {
        int nodes = IS_HIGH_PRECISION ? 10_000 : 4000;
        int graphs = IS_HIGH_PRECISION ? 20 : 4;
        var seen =
                Replications.of(
                        graphs,
                        25,
                        seed -> simulateWattsCascade(nodes, degree, threshold, first, seed));
        double tolerance = size > 0.5 ? 0.01 : IS_HIGH_PRECISION ? 0.1 : 0.5;
        assertThat(seen.mean()).as("%s", seen).isCloseTo(size, within(tolerance * size));
    }

    /// Negative control: where a node gives way later, the same beginning comes to nothing.
    @Test
    void aHigherThresholdStopsTheCascade() {
        assertThat(simulateWattsCascade(4000, 4, 0.34, 0.01, 1)).isLessThan(0.1);
    }

    private static double simulateWattsCascade(
            int n, double degree, double threshold, double first, long seed) {
        var sizes =
                Sizes.of(
                        1,
                        seed,
                        failures -> {
                            var chance = Kronos.random("graph");
                            var neighbours = new ArrayList<List<Integer>>();
                            IntStream.range(0, n).forEach(_ -> neighbours.add(new ArrayList<>()));
                            int edges = (int) new Poisson(n * degree / 2).sample(chance);
                            for (int i = 0; i < edges; i++) {
                                int one = chance.nextInt(n);
                                int other = chance.nextInt(n);
                                neighbours.get(one).add(other);
                                neighbours.get(other).add(one);
                            }
                            var all =
                                    neighbours.stream()
                                            .map(its ->
                                                    new Bearer(
                                                            0, threshold * its.size(), 1, failures))
                                            .toList();
                            for (int i = 0; i < n; i++) {
                                all.get(i)
                                        .setNeighbours(
                                                neighbours.get(i).stream().map(all::get).toList());
                            }
                            var begin = new HashSet<Integer>();
                            while (begin.size() < Math.round(first * n)) {
                                begin.add(chance.nextInt(n));
                            }
                            begin.stream().sorted().forEach(i -> all.get(i).bear(n));
                        });
        return sizes.mean() / n;
    }
}
