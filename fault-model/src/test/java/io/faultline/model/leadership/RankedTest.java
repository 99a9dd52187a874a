package io.faultline.model.leadership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// Members that lead if they come first, as they believe.
class RankedTest {

    private static final NetworkSplit TWO_AGAINST_THREE_SPLIT =
            new NetworkSplit(
                    List.of(List.of(new NodeId("n0"), new NodeId("n1"))), false, List.of());

    private static TestRun run(Leadership leadership) {
        return new TestRun(Settings.of(5).protocol("leadership", leadership));
    }

    /// The last heartbeat from beyond the split came at 12 s.
    @Test
    void bothSidesOfASplitNetworkHaveALeader() {
        var run =
                run(Elections.lowestIdLeadership())
                        .during(12_500, 40_500, TWO_AGAINST_THREE_SPLIT)
                        .until(60_000);
        assertThat(run.brief(LeaderElected.class, LeaderSteppedDown.class))
                .containsExactlyInAnyOrder(
                        "0 LeaderElected n0 1",
                        "17000 LeaderElected n2 3",
                        "41000 LeaderSteppedDown n0 1 LATER_TERM",
                        "41000 LeaderElected n0 6",
                        "41000 LeaderSteppedDown n2 3 ANOTHER_LEADS");
    }

    @Test
    void onlyTheMajoritySideOfASplitHasALeaderIfAMajorityIsRequired() {
        var presence = RecordCopier.in(Elections.PRESENCE, "majority", true);
        var run =
                run(new LowestId(presence, Elections.HANDOVER))
                        .at(12_500, TWO_AGAINST_THREE_SPLIT)
                        .until(40_000);
        assertThat(run.brief(LeaderElected.class, LeaderSteppedDown.class))
                .containsExactlyInAnyOrder(
                        "0 LeaderElected n0 1",
                        "17000 LeaderSteppedDown n0 1 NO_MAJORITY",
                        "17000 LeaderElected n2 3");
    }

    @Test
    void theHighestRankedMemberLeadsAgainAfterItsRestart() {
        var run =
                run(Elections.lowestIdLeadership())
                        .during(1500, 20_000, new Crash(List.of(), Selector.of(new NodeId("n0"))))
                        .until(30_000);
        assertThat(run.trace().all(LeaderElected.class).map(won -> won.node().name()))
                .containsExactly("n0", "n1", "n0");
    }

    /// Each view has a first one of its own, and each member is first in about as many.
    @Test
    void ringOrderRanksEachMemberFirstAboutEquallyOften() {
        int[] first = new int[10];
        for (long view = 1; view < 1024; view++) {
            first[RingOrder.first(BitSet.valueOf(new long[] {view}))]++;
        }
        assertThat(IntStream.of(first)).allMatch(times -> times > 70 && times < 135);
    }

    @Test
    void withRingOrderTheFirstMemberOfEachNewViewBecomesLeader() {
        var ring = new RingOrder(Elections.PRESENCE, Elections.HANDOVER);
        var all = new BitSet();
        all.set(0, 5);
        int leader = RingOrder.first(all);
        var lost = new Crash(List.of(), Selector.of(new NodeId("n" + leader)));
        var run = run(ring).at(1500, lost).until(10_000);
        all.clear(leader);
        assertThat(run.trace().all(LeaderElected.class).map(won -> won.node().name()))
                .containsExactly("n" + leader, "n" + RingOrder.first(all));
    }

    @Test
    void theHeartbeatIntervalMustBeShorterThanTheTimeout() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Presence(Duration.ofSeconds(5), Duration.ofSeconds(5), false))
                .withMessage("heartbeat must be longer than 0 and shorter than timeout");
    }
}
