package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Proportion;
import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.leadership.Elections;
import io.faultline.model.leadership.Leadership;
import io.faultline.model.observation.ElectionObserved.LeaderElected;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// How often an election has no winner, against closed forms.
///
/// Of n members s are up, whose time-outs end at any time within a span. A term has no winner if
/// the first s - ⌊n / 2⌋ + 1 of them end within the latency of one way, for then too few are left
/// who could vote. With l, the latency as a share of the span, that has the chance Σ C(s, k) l^k (1
/// - l)^(s - k) over k from s - ⌊n / 2⌋ (Ongaro, *Consensus: bridging theory and practice*, 2014,
///   chapter 9).
///
/// If every member is on either side of a split network by chance, none of the sides is a majority
/// with the chance C(n, n / 2) / 2^n, where n is even.
@Tag("precision")
class SplitVoteTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int MEMBER_COUNT = 5;

    private static double splitVoteProbability(int up, double latency) {
        return IntStream.rangeClosed(up - MEMBER_COUNT / 2, up)
                .mapToDouble(
                        k -> binomial(up, k) * Math.pow(latency, k) * Math.pow(1 - latency, up - k))
                .sum();
    }

    private static double binomial(int n, int k) {
        return IntStream.rangeClosed(1, k)
                .mapToDouble(i -> (n - k + i) / (double) i)
                .reduce(1, (a, b) -> a * b);
    }

    @Test
    void theClosedFormsGiveThePublishedSplitVoteProbabilities() {
        assertThat(splitVoteProbability(4, 0.01)).isCloseTo(0.000592, within(1e-6));
        assertThat(splitVoteProbability(4, 0.1)).isCloseTo(0.0523, within(1e-4));
        assertThat(splitVoteProbability(4, 0.2)).isCloseTo(0.1808, within(1e-4));
        assertThat(splitVoteProbability(3, 0.2)).isCloseTo(0.4880, within(1e-4));
    }

    /// Twice the latency in the closed form must be noticed, or 10 % more where it is to be
    /// precise.
    @ParameterizedTest
    @CsvSource({"4, 0.1, 0.60, 60000", "4, 0.2, 0.30, 20000", "3, 0.2, 0.15, 20000"})
    @Tag("extended")
    void theFirstTermHasNoWinnerAsOftenAsTheClosedFormSays(
            int up, double latency, double precision, int precise) {
        int runs = IS_HIGH_PRECISION ? precise : 600;
        var voters =
                new Voters(
                        Voters.uniformBetween(100 * latency, 100 * latency),
                        Voters.uniformBetween(150, 250),
                        0,
                        0);
        long split =
                Replications.run(runs, up, seed -> voters.hasSplitVote(MEMBER_COUNT - up, seed))
                        .stream()
                        .filter(without -> without)
                        .count();
        var proportion = new Proportion(split, runs);
        assertThat(
                        proportion.judge(
                                splitVoteProbability(up, latency),
                                IS_HIGH_PRECISION ? 0.05 : precision))
                .as(proportion.toString())
                .isEqualTo(Verdict.AGREES);
        double off = latency * (IS_HIGH_PRECISION ? 1.1 : 2);
        assertThat(proportion.judge(splitVoteProbability(up, off), 1)).isEqualTo(Verdict.DISAGREES);
    }

    /// One election in 1700, so that it takes many to tell; twice the latency must be noticed.
    @Test
    @Tag("slow")
    void theSplitVoteRateMatchesTheClosedFormAtLowLatency() {
        int runs = 300_000;
        var voters = new Voters(Voters.uniformBetween(1, 1), Voters.uniformBetween(150, 250), 0, 0);
        long split =
                Replications.run(runs, 1, seed -> voters.hasSplitVote(1, seed)).stream()
                        .filter(without -> without)
                        .count();
        var proportion = new Proportion(split, runs);
        assertThat(proportion.judge(splitVoteProbability(4, 0.01), 0.25))
                .as(proportion.toString())
                .isEqualTo(Verdict.AGREES);
        assertThat(proportion.judge(splitVoteProbability(4, 0.02), 1)).isEqualTo(Verdict.DISAGREES);
    }

    /// How many lead at the end, if each member is on either side by chance.
    private static long leaderCount(int members, Leadership leadership, long seed) {
        var chance = new SplittableRandom(seed);
        var side =
                IntStream.range(0, members)
                        .filter(_ -> chance.nextBoolean())
                        .mapToObj(i -> new NodeId("n" + i))
                        .toList();
        var settings = Settings.of(members).protocol("leadership", leadership).withoutMessages();
        var run = new TestRun(settings, seed);
        if (!side.isEmpty()) {
            run.at(0, new NetworkSplit(List.of(side), false, List.of()));
        }
        return run.until(40_000).count(LeaderElected.class);
    }

    /// Of ten members that is less often so than of four, which must be noticed.
    @ParameterizedTest
    @CsvSource({"4, 0.375, 10", "10, 0.246094, 4"})
    void aRandomSplitElectsAtMostOneLeaderAndNoneWithoutAMajority(
            int members, double expected, int other) {
        int runs = IS_HIGH_PRECISION ? 50_000 : 400;
        var election = RecordCopier.in(Elections.fiveMemberElection(), "first", Optional.empty());
        var leaders = Replications.run(runs, members, seed -> leaderCount(members, election, seed));
        assertThat(leaders).allMatch(count -> count <= 1);
        var none = new Proportion(leaders.stream().filter(count -> count == 0).count(), runs);
        assertThat(evenSplitProbability(members)).isCloseTo(expected, within(1e-6));
        assertThat(none.judge(expected, IS_HIGH_PRECISION ? 0.03 : 0.3))
                .as(none.toString())
                .isEqualTo(Verdict.AGREES);
        assertThat(none.judge(evenSplitProbability(other), 1)).isEqualTo(Verdict.DISAGREES);
    }

    private static double evenSplitProbability(int members) {
        return binomial(members, members / 2) / Math.pow(2, members);
    }

    /// Negative control: members that ask nobody.
    @Test
    void leadershipWithoutVotingAllowsALeaderOnEachSideOfASplit() {
        var leaders =
                Replications.run(
                        100, 1, seed -> leaderCount(4, Elections.lowestIdLeadership(), seed));
        assertThat(leaders).anyMatch(count -> count > 1);
    }
}
