package io.faultline.model.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Proportion;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.RandomStream;
import io.faultline.kernel.random.RandomStreams;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Where replicas are, and what is lost with them if nodes are lost together. The figures are those
/// of Cidon et al., "Copysets: Reducing the Frequency of Data Loss in Cloud Storage" (USENIX ATC
/// 2013): of 5000 nodes, 50 are lost.
@Tag("precision")
class ReplicaPlacerTest {

    private static final boolean IS_VALIDATION_RUN = Boolean.getBoolean("validation");

    private static RandomStream randomStream(String name) {
        return new RandomStreams(5).stream(name);
    }

    private static ReplicaPlacer placer(int partitions, int domains) {
        return placer(partitions, domains, 1);
    }

    private static ReplicaPlacer placer(int partitions, int domains, int permutations) {
        return new ReplicaPlacer(
                IntStream.range(0, partitions).toArray(),
                IntStream.range(0, partitions)
                        .mapToObj(rank -> "r" + rank * domains / partitions)
                        .toArray(String[]::new),
                3,
                permutations);
    }

    @ParameterizedTest
    @EnumSource(Placement.class)
    void replicasSpanAsManyFailureDomainsAsPossible(Placement placement) {
        assertThat(placer(12, 4).placeReplicas(50, placement, randomStream("placement")))
                .allSatisfy(ranks ->
                        assertThat(IntStream.of(ranks).map(rank -> rank / 3).distinct().count())
                                .isEqualTo(3));
        assertThat(placer(12, 2).placeReplicas(50, placement, randomStream("placement")))
                .allSatisfy(ranks ->
                        assertThat(IntStream.of(ranks).map(rank -> rank / 6).distinct().count())
                                .isEqualTo(2));
    }

    @Test
    void inOrderPlacementUsesConsecutiveRanksStartingWithTheLowest() {
        assertThat(placer(5, 1).placeReplicas(4, Placement.IN_ORDER, randomStream("placement")))
                .containsExactly(
                        new int[] {0, 1, 2},
                        new int[] {1, 2, 3},
                        new int[] {2, 3, 4},
                        new int[] {3, 4, 0});
    }

    @Test
    void copysetPlacementUsesTheMinimumNumberOfReplicaSets() {
        var sets =
                placer(120, 1).placeReplicas(1000, Placement.COPYSETS, randomStream("placement"));
        assertThat(sets.stream().map(Arrays::toString).distinct()).hasSize(40);
        assertThat(sets.stream().flatMapToInt(IntStream::of).distinct()).hasSize(120);
    }

    /// Eight of 120 nodes are lost; 0.00797 by inclusion and exclusion. Of random placements the
    /// same is true only if there are as few sets.
    @Test
    void theDataLossProbabilityOfCopysetsMatchesTheClosedForm() {
        int trials = IS_VALIDATION_RUN ? 2_000_000 : 200_000;
        var sets = placer(120, 1).placeReplicas(40, Placement.COPYSETS, randomStream("placement"));
        var lost = new Proportion(trialsWithLoss(sets, 120, 8, trials), trials);
        assertThat(lost.judge(0.00797009, IS_VALIDATION_RUN ? 0.025 : 0.08))
                .isEqualTo(Verdict.AGREES);
        var random = placer(120, 1).placeReplicas(80, Placement.RANDOM, randomStream("placement"));
        assertThat(
                        new Proportion(trialsWithLoss(random, 120, 8, trials), trials)
                                .judge(0.00797009, 1))
                .isEqualTo(Verdict.DISAGREES);
    }

    /// The closed form for several permutations: a set of one is lost independently of those of the
    /// others, since each is drawn anew.
    private static double lossProbability(int nodes, int lost, int permutations) {
        double none = 0;
        for (int whole = 0; whole * 3 <= lost; whole++) {
            double ways =
                    binomial(nodes / 3, whole) * binomial(nodes - 3 * whole, lost - 3 * whole);
            none += (whole % 2 == 0 ? 1 : -1) * ways / binomial(nodes, lost);
        }
        return 1 - Math.pow(none, permutations);
    }

    private static double binomial(int of, int some) {
        double ways = 1;
        for (int i = 0; i < some; i++) {
            ways = ways * (of - i) / (i + 1);
        }
        return ways;
    }

    /// Each partition shares keys with up to ten others, and five times as many sets can be lost.
    @Test
    @Tag("extended")
    void aLargerScatterWidthSpreadsReplicasAndRaisesTheLossProbability() {
        assertThat(lossProbability(120, 8, 1)).isCloseTo(0.00797009, within(1e-8));
        int drawn = IS_VALIDATION_RUN ? 4000 : 400;
        int trials = 500;
        long losses = 0;
        var chance = randomStream("permutations");
        for (int i = 0; i < drawn; i++) {
            var sets = placer(120, 1, 5).placeReplicas(200, Placement.COPYSETS, chance);
            assertThat(neighbourCount(sets, i % 120)).isBetween(5L, 10L);
            losses += trialsWithLoss(sets, 120, 8, trials, chance);
        }
        var lost = new Proportion(losses, drawn * trials);
        double precision = IS_VALIDATION_RUN ? 0.02 : 0.06;
        assertThat(lost.judge(lossProbability(120, 8, 5), precision)).isEqualTo(Verdict.AGREES);
        // Negative control: one permutation less.
        assertThat(lost.judge(lossProbability(120, 8, 4), precision)).isEqualTo(Verdict.DISAGREES);
    }

    private static long neighbourCount(List<int[]> sets, int rank) {
        return sets.stream()
                        .filter(set -> IntStream.of(set).anyMatch(other -> other == rank))
                        .flatMapToInt(IntStream::of)
                        .distinct()
                        .count()
                - 1;
    }

    /// One permutation of 5000 nodes has 1666 sets, of which one is lost with a chance of 0.157 %.
    /// Ten million random sets are lost with a chance of 99.99 %, and a thousandth of them as
    /// seldom as the same formula says.
    @Test
    @Tag("slow")
    void dataLossProbabilitiesMatchTheCopysetsPaper() {
        var sets =
                placer(5000, 1).placeReplicas(1666, Placement.COPYSETS, randomStream("placement"));
        assertThat(
                        new Proportion(trialsWithLoss(sets, 5000, 50, 3_000_000), 3_000_000)
                                .judge(0.001567, 0.05))
                .isEqualTo(Verdict.AGREES);
        assertThat(lossProbability(10_000_000)).isCloseTo(0.99992, within(1e-5));
        var random =
                placer(5000, 1)
                        .placeReplicas(10_000_000, Placement.RANDOM, randomStream("placement"));
        assertThat(trialsWithLoss(random, 5000, 50, 100)).isGreaterThanOrEqualTo(99);
        assertThat(
                        new Proportion(
                                        trialsWithLoss(
                                                random.subList(0, 10_000), 5000, 50, 100_000),
                                        100_000)
                                .judge(lossProbability(10_000), 0.1))
                .isEqualTo(Verdict.AGREES);
    }

    private static double lossProbability(int sets) {
        double one = 50.0 * 49 * 48 / (5000.0 * 4999 * 4998);
        return 1 - Math.pow(1 - one, sets);
    }

    /// In how many trials, in each of which so many nodes are lost, a set is lost whole.
    private static long trialsWithLoss(List<int[]> sets, int nodes, int lost, int trials) {
        return trialsWithLoss(sets, nodes, lost, trials, randomStream("losses"));
    }

    private static long trialsWithLoss(
            List<int[]> sets, int nodes, int lost, int trials, RandomStream chance) {
        var order = IntStream.range(0, nodes).toArray();
        var out = new boolean[nodes];
        long losses = 0;
        for (int trial = 0; trial < trials; trial++) {
            for (int i = 0; i < lost; i++) {
                int other = i + chance.nextInt(nodes - i);
                int rank = order[other];
                order[other] = order[i];
                order[i] = rank;
                out[rank] = true;
            }
            losses += sets.stream().anyMatch(set -> areAllReplicasLost(set, out)) ? 1 : 0;
            for (int i = 0; i < lost; i++) {
                out[order[i]] = false;
            }
        }
        return losses;
    }

    private static boolean areAllReplicasLost(int[] set, boolean[] out) {
        for (int rank : set) {
            if (!out[rank]) {
                return false;
            }
        }
        return true;
    }
}
