package io.faultline.model.leadership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.random.Distribution;
import io.faultline.model.Probability;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.PartialSplit;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.Wipe;
import io.faultline.model.observation.ElectionObserved;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.ElectionObserved.VoteAsked;
import io.faultline.model.observation.ElectionObserved.VoteGiven;
import io.faultline.model.observation.Observed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Members elect a leader, and another one when they hear from it no more.
@Tag("precision")
class ElectionTest {

    private static final boolean IS_VALIDATION_RUN = Boolean.getBoolean("validation");
    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private static Settings settings(int members, Object... changes) {
        return Settings.of(members)
                .protocol("leadership", RecordCopier.in(Elections.fiveMemberElection(), changes));
    }

    private static TestRun run(Settings settings, long seed) {
        return new TestRun(settings.withoutMessages(), seed);
    }

    /// The leader and another member against three.
    private static final NetworkSplit LEADER_IN_MINORITY_SPLIT =
            new NetworkSplit(List.of(List.of(N0, N1)), false, List.of());

    /// What comes of a split from 32 s to 90 s.
    ///
    /// @param electedAtSeconds when the majority has elected a leader, in seconds
    private record Resolution(TestRun run, double electedAtSeconds) {

        static Resolution simulate(Distribution latency, long seed) {
            var settings =
                    settings(5).topology("network", Settings.network(latency, Probability.NEVER));
            var run = ElectionTest.run(settings, seed);
            run.during(32_000, 90_000, LEADER_IN_MINORITY_SPLIT).until(95_000);
            return new Resolution(
                    run,
                    run.trace().stream()
                            .filter(entry ->
                                    entry.what() instanceof LeaderElected won && won.term() > 1)
                            .mapToDouble(entry -> entry.time().nanos() / 1e9)
                            .findFirst()
                            .orElseThrow());
        }

        boolean hasSplitVote() {
            return run.trace().all(LeaderElected.class).noneMatch(won -> won.term() == 2);
        }
    }

    /// The last heartbeat before the split was at 30 s, and the first of three time-outs of 10 to
    /// 20 s ends after 12.5 s on average.
    @Test
    void theMajorityElectsALeaderTenToTwentySecondsAfterTheLastHeartbeat() {
        var all =
                Replications.run(
                        IS_VALIDATION_RUN ? 1000 : 300,
                        34,
                        seed -> Resolution.simulate(Settings.millis(0), seed));
        assertThat(Replications.of(all, Resolution::electedAtSeconds).mean())
                .isCloseTo(42.5, within(IS_VALIDATION_RUN ? 0.2 : 0.35));
        assertThat(all)
                .allMatch(one -> one.electedAtSeconds() >= 40 && one.electedAtSeconds() <= 50);
        for (var one : all) {
            assertThat(one.run().brief(LeaderSteppedDown.class))
                    .containsExactly("90000 LeaderSteppedDown n0 1 LATER_TERM");
            assertThat(one.run().trace().all(LeaderElected.class).skip(1))
                    .hasSize(1)
                    .allMatch(won -> !List.of(N0, N1).contains(won.node()));
        }
    }

    /// Two time-outs that end within 20 ms are a split vote, which has the chance 1 - 0.998³.
    @Test
    @Tag("extended")
    void aLatencyOf20MillisecondsCausesSplitVotesInAboutSixOfAThousandElections() {
        var all =
                Replications.run(
                        IS_VALIDATION_RUN ? 4000 : 600,
                        20,
                        seed -> Resolution.simulate(Settings.millis(20), seed));
        assertThat(all.stream().filter(Resolution::hasSplitVote).count())
                .isBetween(IS_VALIDATION_RUN ? 12L : 1L, IS_VALIDATION_RUN ? 38L : 12L);
        assertThat(all.stream().filter(one -> !one.hasSplitVote()))
                .allMatch(one -> one.electedAtSeconds() >= 40 && one.electedAtSeconds() <= 50.1);
    }

    private static boolean hasOneLeaderPerTerm(TestRun run) {
        return run.trace().all(LeaderElected.class).map(LeaderElected::term).distinct().count()
                == run.count(LeaderElected.class);
    }

    /// Whatever crashes, no term has two leaders; unless a member loses what it has written down.
    @Test
    void noTermHasTwoLeaders() {
        var crash = new Crash(List.of(), Selector.of(io.faultline.model.fault.Mode.MINORITY));
        var runs = Replications.run(40, 7, seed -> runWithFault(crash, seed));
        assertThat(runs).allMatch(ElectionTest::hasOneLeaderPerTerm);
        assertThat(runs.stream().mapToLong(run -> run.count(LeaderElected.class)).sum())
                .isGreaterThan(120);
    }

    private static TestRun runWithFault(Fault fault, long seed) {
        var run = run(settings(5, "write", Settings.millis(500)), seed);
        for (int at = 1000; at < 120_000; at += 9000) {
            run.during(at, at + 5000, fault);
        }
        return run.until(120_000);
    }

    /// n2 votes for n1, is replaced by an empty machine, and votes for n4 in the same term.
    @Test
    void aMemberThatLosesItsDiskCanVoteTwiceInOneTerm() {
        var slow = Settings.network(Settings.millis(1), Probability.NEVER);
        long twice =
                Replications.run(
                                300,
                                3,
                                seed -> {
                                    var run =
                                            run(
                                                    settings(
                                                                    3,
                                                                    "first",
                                                                    Optional.empty(),
                                                                    "timeout",
                                                                    Settings.between(100, 110))
                                                            .topology("network", slow),
                                                    seed);
                                    run.at(
                                            0,
                                            new PartialSplit(
                                                    Selector.of(N0), Selector.of(N1), List.of()));
                                    for (int at = 102; at < 112; at += 2) {
                                        run.during(at, at + 1, new Wipe(Selector.of(N2)));
                                    }
                                    return !hasOneLeaderPerTerm(run.until(150));
                                })
                        .stream()
                        .filter(two -> two)
                        .count();
        assertThat(twice).isPositive();
    }

    /// n2 hears no leader, so it leads; then n0 does not, and so on.
    @Test
    void oneCutLinkMakesLeadershipFlapWithoutPreVoteAndLeaderStickiness() {
        var cut = new PartialSplit(Selector.of(N0), Selector.of(N2), List.of());
        var endless = new TestRun(settings(3)).at(1000, cut).until(600_000);
        assertThat(endless.count(LeaderElected.class)).isGreaterThan(20);
        var loyal = settings(3, "preVote", true, "loyalty", Optional.of(Duration.ofSeconds(10)));
        var settled = new TestRun(loyal).at(1000, cut).until(600_000);
        assertThat(settled.count(LeaderElected.class)).isEqualTo(1);
        assertThat(settled.trace().all(VoteAsked.class)).isNotEmpty().allMatch(VoteAsked::trial);
    }

    /// Without a first question each of its time-outs begins another term.
    @Test
    void preVoteKeepsARejoiningMemberFromDisruptingTheLeader() {
        var alone = new NetworkSplit(List.of(List.of(N2)), false, List.of());
        assertThat(
                        new TestRun(settings(3))
                                .during(1000, 100_000, alone)
                                .until(150_000)
                                .brief(LeaderSteppedDown.class))
                .containsExactly("100000 LeaderSteppedDown n0 1 LATER_TERM");
        assertThat(
                        new TestRun(settings(3, "preVote", true))
                                .during(1000, 100_000, alone)
                                .until(150_000)
                                .count(LeaderSteppedDown.class))
                .isZero();
    }

    @Test
    void aLeaderWithoutAMajorityStepsDownAfterTheResignTimeout() {
        var resigning = settings(5, "resign", Optional.of(Duration.ofSeconds(8)));
        assertThat(
                        new TestRun(resigning)
                                .during(32_000, 90_000, LEADER_IN_MINORITY_SPLIT)
                                .until(89_000)
                                .brief(LeaderSteppedDown.class))
                .containsExactly("38000 LeaderSteppedDown n0 1 NO_MAJORITY");
    }

    @Test
    void aVoteIsSentOnlyAfterItIsPersisted() {
        var settings =
                settings(3, "write", Settings.millis(100), "timeout", Settings.between(1000, 2000));
        var crash = new Crash(List.of(), Selector.of(N0));
        assertThat(electionDelaysMillis(new TestRun(settings).at(1, crash).until(3000)))
                .containsExactly(100L, 100L, 100L);
        var oneByOne =
                settings(
                        3,
                        "write",
                        Settings.millis(100),
                        "timeout",
                        Settings.between(1000, 2000),
                        "overlap",
                        false);
        assertThat(electionDelaysMillis(new TestRun(oneByOne).at(1, crash).until(3000)))
                .containsExactly(0L, 100L, 100L);
    }

    /// How many milliseconds after the question votes were given and the election was won.
    private static List<Long> electionDelaysMillis(TestRun run) {
        long asked = timesOf(run, VoteAsked.class).findFirst().orElseThrow();
        return Stream.concat(
                        timesOf(run, VoteGiven.class),
                        timesOf(run, LeaderElected.class).filter(at -> at > 0))
                .map(at -> (at - asked) / 1_000_000)
                .toList();
    }

    private static Stream<Long> timesOf(TestRun run, Class<? extends Observed> kind) {
        return run.trace().stream()
                .filter(entry -> kind.isInstance(entry.what()))
                .map(entry -> entry.time().nanos());
    }

    @Test
    void anIneligibleMemberVotesButIsNeverElected() {
        var settings = settings(3, "ineligible", List.of(N1));
        for (long seed = 1; seed < 20; seed++) {
            var run = run(settings, seed);
            run.at(1000, new Crash(List.of(), Selector.of(N0))).until(300_000);
            assertThat(run.trace().all(LeaderElected.class).skip(1))
                    .hasSize(1)
                    .allMatch(won -> won.node().equals(N2));
        }
    }

    @Test
    void aRestartedLeaderRejoinsAsAFollower() {
        var run =
                new TestRun(settings(3))
                        .during(1000, 60_000, new Crash(List.of(), Selector.of(N0)))
                        .until(70_000);
        assertThat(run.brief(ElectionObserved.LeaderFollowed.class))
                .last()
                .asString()
                .contains("LeaderFollowed n0");
        assertThat(run.count(LeaderSteppedDown.class)).isZero();
    }

    @Test
    void invalidElectionSettingsAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        RecordCopier.in(Elections.fiveMemberElection(), "ineligible", List.of(N0)))
                .withMessage("first must not be an ineligible member; got n0");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        RecordCopier.in(
                                Elections.fiveMemberElection(), "timeout", Settings.millis(0)))
                .withMessage("timeout must be longer than 0");
    }
}
