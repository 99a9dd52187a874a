package io.faultline.model.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.member.AtOnce;
import io.faultline.model.member.Contact;
import io.faultline.model.member.MemberSettings;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.ElectionObserved.VoteAsked;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.quorum.StrictMajority;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Nobody leads from a node, or wants to, that has reason to stop itself. Of five members the
/// leader and another one are cut off from 32 s to 90 s.
class SelfStopTest {

    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");

    private static TestRun runWithNetworkSplit(Optional<Reaction> reaction) {
        var members =
                reaction.map(does ->
                        new MemberSettings(
                                Optional.empty(),
                                Optional.of(
                                        new Contact(
                                                does,
                                                Duration.ofSeconds(1),
                                                Duration.ofSeconds(3),
                                                new StrictMajority(),
                                                Contact.Until.QUORUM)),
                                Optional.empty(),
                                new AtOnce(),
                                Optional.empty(),
                                Optional.empty()));
        var settings =
                Settings.of(5)
                        .protocol("leadership", Elections.fiveMemberElection())
                        .protocol("members", members);
        return new TestRun(settings.withoutMessages(), 1)
                .during(
                        32_000,
                        90_000,
                        new NetworkSplit(List.of(List.of(N0, N1)), false, List.of()))
                .until(120_000);
    }

    private static boolean n1RequestsVotesDuringSplit(TestRun run) {
        return run.trace().stream()
                .filter(entry -> entry.time().nanos() < 90_000_000_000L)
                .anyMatch(entry ->
                        entry.what() instanceof VoteAsked asked && asked.node().equals(N1));
    }

    @Test
    void aLeaderWithoutAQuorumStepsDownAndItsFollowerStartsNoElection() {
        for (var reaction : List.of(Reaction.STEP_DOWN, Reaction.REFUSE_ALL, Reaction.PAUSE)) {
            var run = runWithNetworkSplit(Optional.of(reaction));
            assertThat(run.brief(LeaderSteppedDown.class))
                    .containsExactly("35000 LeaderSteppedDown n0 1 NO_MAJORITY");
            assertThat(n1RequestsVotesDuringSplit(run)).isFalse();
        }
    }

    @Test
    void withoutSelfStopAMinorityLeaderStepsDownOnlyWhenItSeesALaterTerm() {
        for (var run :
                List.of(
                        runWithNetworkSplit(Optional.empty()),
                        runWithNetworkSplit(Optional.of(Reaction.REFUTE)))) {
            assertThat(run.brief(LeaderSteppedDown.class))
                    .containsExactly("90000 LeaderSteppedDown n0 1 LATER_TERM");
        }
    }
}
