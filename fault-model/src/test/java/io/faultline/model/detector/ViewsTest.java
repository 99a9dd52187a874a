package io.faultline.model.detector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.Selector;
import io.faultline.model.leadership.Orders;
import io.faultline.model.leadership.Precedence;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.ViewObserved.ViewInstalled;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/// Members that agree on views.
class ViewsTest {

    static Crash crash(String node) {
        return new Crash(List.of(), Selector.of(new NodeId(node)));
    }

    @Test
    void aCrashedMemberIsRemovedFromTheNextView() {
        var run =
                new TestRun(Settings.of(5).with(GroupOfViews.withTolerance(2)))
                        .at(1000, crash("n1"))
                        .until(1800);
        assertThat(run.brief(ViewInstalled.class))
                .containsExactlyInAnyOrder(
                        "1700 ViewInstalled n0 2 4 [n1] []",
                        "1700 ViewInstalled n2 2 4 [n1] []",
                        "1700 ViewInstalled n3 2 4 [n1] []",
                        "1700 ViewInstalled n4 2 4 [n1] []",
                        "1700 ViewInstalled coordinator 2 4 [n1] []");
    }

    /// The recovery starts its node at 1.8 s.
    @Test
    void aRestartedMemberRejoinsExactlyOnce() {
        var run =
                new TestRun(Settings.of(5).with(GroupOfViews.withTolerance(2)))
                        .at(1000, crash("n1"))
                        .until(9000);
        assertThat(run.trace().all(ViewInstalled.class).mapToLong(ViewInstalled::view).max())
                .hasValue(3);
        assertThat(run.brief(ViewInstalled.class)).contains("2400 ViewInstalled n0 3 5 [] [n1]");
    }

    @Test
    void aNewViewIsInstalledEvenIfAllMembersRestart() {
        var all = IntStream.range(0, 5).mapToObj(i -> new NodeId("n" + i)).toList();
        var run =
                new TestRun(
                                Settings.of(5)
                                        .with(GroupOfViews.withTolerance(2))
                                        .protocol(
                                                "leadership",
                                                Orders.viewOrder(Precedence.SORTED_ID)))
                        .during(1010, 1050, new Crash(List.of(), Selector.of(all)))
                        .until(5000);
        assertThat(run.trace().all(ViewInstalled.class).filter(it -> it.joined().size() == 5))
                .hasSize(5);
        assertThat(run.brief(LeaderElected.class))
                .containsExactly("0 LeaderElected n0 1", "1700 LeaderElected n0 2");
    }

    private static TestRun runWithNetworkSplit(int members, int apart) {
        var side = IntStream.range(0, apart).mapToObj(i -> new NodeId("n" + i)).toList();
        return new TestRun(
                        Settings.of(members)
                                .with(GroupOfViews.withTolerance(2))
                                .protocol("leadership", Orders.viewOrder(Precedence.SORTED_ID)))
                .during(1000, 10_000, new NetworkSplit(List.of(side), false, List.of()))
                .until(20_000);
    }

    @Test
    void onlyTheMajoritySideOfASplitInstallsANewView() {
        var run = runWithNetworkSplit(7, 2);
        assertThat(run.brief(LeaderElected.class, LeaderSteppedDown.class))
                .containsExactly(
                        "0 LeaderElected n0 1",
                        "1300 LeaderSteppedDown n0 1 NO_MAJORITY",
                        "1700 LeaderElected n2 2",
                        "10800 LeaderElected n0 3",
                        "10800 LeaderSteppedDown n2 2 ANOTHER_LEADS");
        assertThat(run.brief(ViewInstalled.class))
                .contains("1700 ViewInstalled n2 2 5 [n0, n1] []")
                .contains("10800 ViewInstalled n0 3 7 [] [n0, n1]");
    }

    @Test
    void neitherSideOfAnEvenSplitInstallsANewView() {
        var run = runWithNetworkSplit(6, 3);
        assertThat(run.count(ViewInstalled.class)).isZero();
        assertThat(run.trace().all(LeaderElected.class).map(LeaderElected::node))
                .containsOnly(new NodeId("n0"));
    }

    /// The question, an accusation a round later, two rounds to contradict, up to six until the
    /// next look, and three until the view is there.
    @ParameterizedTest
    @ValueSource(longs = {1001, 1100, 1101, 1150, 1200, 1350, 1399, 1400, 1699, 1700})
    void theNextViewComesSixToThirteenRoundsAfterACrash(long crashed) {
        var run =
                new TestRun(Settings.of(5).with(GroupOfViews.withTolerance(2)))
                        .at(crashed, crash("n1"))
                        .until(crashed + 1300);
        var installed =
                run.trace().stream()
                        .filter(entry ->
                                entry.what() instanceof ViewInstalled view
                                        && view.view() == 2
                                        && !view.node().equals(new NodeId("n1")))
                        .toList();
        assertThat(installed)
                .hasSize(5)
                .allSatisfy(entry ->
                        assertThat(entry.time().nanos() / 1_000_000 - crashed)
                                .isBetween(600L, 1299L));
    }
}
