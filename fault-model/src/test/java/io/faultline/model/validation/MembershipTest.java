package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Proportion;
import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.model.Probability;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.detector.GroupOfViews;
import io.faultline.model.leadership.Orders;
import io.faultline.model.leadership.Precedence;
import io.faultline.model.membership.Cut;
import io.faultline.model.membership.MembershipView;
import io.faultline.model.membership.MonitoringRings;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.script.ChangeView;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Rings, cuts and leaders of views, against closed forms.
@Tag("precision")
class MembershipTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");

    private static double binomial(int n, int k) {
        return k < 0 || k > n
                ? 0
                : IntStream.rangeClosed(1, k)
                        .mapToDouble(i -> (n - k + i) / (double) i)
                        .reduce(1, (a, b) -> a * b);
    }

    // Who watches a member.

    /// The chance that more than t of the 2t + 1 who watch a member lie, if each ring is in an
    /// order of its own: of a binomial distribution.
    private static double lyingMajorityProbability(int members, int liars, int tolerance) {
        double chance = liars / (members - 1.0);
        int rings = 2 * tolerance + 1;
        return IntStream.rangeClosed(tolerance + 1, rings)
                .mapToDouble(k ->
                        binomial(rings, k) * Math.pow(chance, k) * Math.pow(1 - chance, rings - k))
                .sum();
    }

    /// On how many rings one of the first `liars` members monitors `member`.
    private static int lyingMonitors(
            MonitoringRings rings, MembershipView view, int liars, int member) {
        int count = 0;
        for (int ring = 0; ring < rings.ringCount(); ring++) {
            for (int liar = 0; liar < liars; liar++) {
                count += rings.monitoredMember(ring, liar, view) == member ? 1 : 0;
            }
        }
        return count;
    }

    @ParameterizedTest
    @CsvSource({"100, 10, 2, 0.0088077", "100, 20, 3, 0.034516", "50, 10, 3, 0.035739"})
    @Tag("slow")
    void theProbabilityOfAMajorityOfLyingMonitorsMatchesTheClosedForm(
            int members, int liars, int tolerance, double expected) {
        assertThat(lyingMajorityProbability(members, liars, tolerance))
                .isCloseTo(expected, within(1e-6));
        int trials = IS_HIGH_PRECISION ? 200_000 : 6000;
        var view = MembershipView.first(members);
        long bad =
                Replications.run(
                                trials,
                                members + liars,
                                seed -> {
                                    var rings =
                                            new MonitoringRings(members, 2 * tolerance + 1, seed);
                                    return lyingMonitors(rings, view, liars, members - 1)
                                            > tolerance;
                                })
                        .stream()
                        .filter(isBad -> isBad)
                        .count();
        var proportion = new Proportion(bad, trials);
        assertThat(proportion.judge(expected, IS_HIGH_PRECISION ? 0.08 : 0.5))
                .as(proportion.toString())
                .isEqualTo(Verdict.AGREES);
        assertThat(proportion.judge(lyingMajorityProbability(members, liars * 3 / 2, tolerance), 1))
                .isEqualTo(Verdict.DISAGREES);
    }

    // Who leaves together.

    private static final int MONITORS_PER_MEMBER = 10;

    /// The chance that the first of two failures is taken to be the only one: of 10 accusations
    /// against each, that come in any order, one has `high` before the other has `low`.
    private static double conflictProbability(int high, int low) {
        return 2
                * IntStream.range(0, low)
                        .mapToDouble(b ->
                                binomial(MONITORS_PER_MEMBER, high - 1)
                                        * binomial(MONITORS_PER_MEMBER, b)
                                        / binomial(2 * MONITORS_PER_MEMBER, high - 1 + b)
                                        * (MONITORS_PER_MEMBER - high + 1)
                                        / (2 * MONITORS_PER_MEMBER - high + 1 - b))
                        .sum();
    }

    /// Whether whoever hears the accusations in some order wants only one to leave at first.
    private static boolean proposesIncompleteCut(Cut cut, long seed) {
        var order = new ArrayList<Integer>();
        IntStream.range(0, 2 * MONITORS_PER_MEMBER).forEach(i -> order.add(i % 2));
        Collections.shuffle(order, new Random(seed));
        var heard = new TreeMap<Integer, Integer>();
        for (int accused : order) {
            heard.merge(accused, 1, Integer::sum);
            var leaving = cut.membersToRemove(heard);
            if (!leaving.isEmpty()) {
                return leaving.size() < 2;
            }
        }
        return true;
    }

    /// Published as 2 % where high and low differ by 5, and as the worst case for 6 and 4 (Rapid,
    /// USENIX ATC 2018).
    @ParameterizedTest
    @CsvSource({
        "6, 1, 0.01084", "6, 2, 0.05728", "6, 3, 0.1698", "6, 4, 0.3699",
        "7, 1, 0.00310", "7, 2, 0.01977", "7, 3, 0.06978", "7, 4, 0.1789",
        "8, 1, 0.00071", "8, 2, 0.00548", "8, 3, 0.02301", "8, 4, 0.06978",
        "9, 1, 0.00012", "9, 2, 0.00109", "9, 3, 0.00548", "9, 4, 0.01977"
    })
    @Tag("extended")
    void theConflictRateOfCutDetectionMatchesTheClosedForm(int high, int low, double published) {
        double expected = conflictProbability(high, low);
        assertThat(expected).isCloseTo(published, within(6e-5));
        int trials = IS_HIGH_PRECISION ? 2_000_000 : 20_000;
        long conflicts =
                Replications.run(
                                trials,
                                high * 10L + low,
                                seed -> proposesIncompleteCut(new Cut(high, low), seed))
                        .stream()
                        .filter(is -> is)
                        .count();
        var proportion = new Proportion(conflicts, trials);
        assertThat(proportion.judge(expected, 1000))
                .as(proportion.toString())
                .isEqualTo(Verdict.AGREES);
        assertThat(proportion.halfWidth()).isLessThan(0.01);
        if (expected > 0.005) {
            assertThat(proportion.judge(conflictProbability(high + 1, low), 1))
                    .isEqualTo(Verdict.DISAGREES);
        }
    }

    // Who leads.

    private static double harmonicNumber(int n) {
        return IntStream.rangeClosed(1, n).mapToDouble(i -> 1.0 / i).sum();
    }

    /// How many members lead if all leave one after another, in random order.
    private static double leaderCount(int members, Precedence order, long seed) {
        var leaving = new ArrayList<NodeId>();
        IntStream.range(0, members).forEach(i -> leaving.add(new NodeId("n" + i)));
        Collections.shuffle(leaving, new Random(seed));
        var settings =
                Settings.of(members)
                        .with(GroupOfViews.withScriptedChangesOnly())
                        .protocol("leadership", Orders.viewOrder(order));
        var run = new TestRun(settings.withoutMessages(), seed);
        for (int i = 0; i < members; i++) {
            run.at(10 + 10L * i, new ChangeView(List.of(leaving.get(i)), List.of()));
        }
        return run.until(10L * members + 20).count(LeaderElected.class);
    }

    /// With a fixed order, a member leads if it comes before all that are left when it is their
    /// turn: as many as there are records in a random order.
    @Test
    @Tag("slow")
    void withSortedIdOrderTheMeanNumberOfLeadersIsTheHarmonicNumber() {
        assertThat(harmonicNumber(10)).isCloseTo(2.92897, within(1e-5));
        int runs = IS_HIGH_PRECISION ? 12_000 : 500;
        var leaders =
                Replications.of(runs, 10, seed -> leaderCount(10, Precedence.SORTED_ID, seed));
        assertThat(leaders.judge(harmonicNumber(10), IS_HIGH_PRECISION ? 0.01 : 0.05))
                .as(leaders.toString())
                .isEqualTo(Verdict.AGREES);
        assertThat(leaders.judge(harmonicNumber(13), 1)).isEqualTo(Verdict.DISAGREES);
    }

    /// Negative control: where the order changes with the view, so does the leader.
    @Test
    void ringHashOrderProducesFarMoreLeadersThanSortedIdOrder() {
        var leaders = Replications.of(100, 10, seed -> leaderCount(10, Precedence.RING_HASH, seed));
        assertThat(leaders.judge(harmonicNumber(10), 1)).isEqualTo(Verdict.DISAGREES);
        assertThat(leaders.mean()).isGreaterThan(7);
    }

    /// How many messages it takes to find a leader on a ring on which all want to lead.
    private static double electionMessageCount(int members, long seed) {
        var settings =
                Settings.of(members)
                        .with(Settings.network(Settings.millis(1), Probability.NEVER))
                        .with(GroupOfViews.withScriptedChangesOnly())
                        .protocol("leadership", Orders.viewOrder(Precedence.RING_ELECTION));
        return new TestRun(settings, seed)
                .until(members + 5L)
                .trace()
                .all(MessageDelivered.class)
                .filter(message -> message.message() == MessageKind.VOTE_REQUEST)
                .count();
    }

    /// In a random order, the number of the i-th lowest goes on for n / i members on average.
    @ParameterizedTest
    @CsvSource({"8, 21.7429", "16, 54.0917", "32, 129.872"})
    @Tag("slow")
    void anElectionOnARingTakesAsManyMessagesAsTheClosedFormSays(int members, double published) {
        double expected = members * harmonicNumber(members);
        assertThat(expected).isCloseTo(published, within(1e-3));
        int runs = IS_HIGH_PRECISION ? 5000 : 500;
        var messages = Replications.of(runs, members, seed -> electionMessageCount(members, seed));
        assertThat(messages.judge(expected, IS_HIGH_PRECISION ? 0.01 : 0.05))
                .as(messages.toString())
                .isEqualTo(Verdict.AGREES);
        assertThat(messages.judge(members * harmonicNumber(members + members / 4), 1))
                .isEqualTo(Verdict.DISAGREES);
    }
}
