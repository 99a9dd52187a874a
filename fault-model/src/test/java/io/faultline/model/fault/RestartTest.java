package io.faultline.model.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.Uniform;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.FaultSkipped;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.recovery.PhaseDurations;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/// Nodes that restart, together or in turn.
class RestartTest {

    private static final Selector TWO = Selector.of(new NodeId("n1"), new NodeId("n2"));

    private static TestRun run() {
        return new TestRun(Settings.of(3));
    }

    @Test
    void allStopAtOnceAndStartWhenTheirTimeIsOver() {
        var run =
                run().at(1000, Settings.restart(TWO, Settings.millis(300), false, Restart.Await.UP))
                        .until(5000);
        assertThat(run.brief(NodeCrashed.class, NodeRestarted.class))
                .containsExactly(
                        "1000 NodeCrashed n1",
                        "1000 NodeCrashed n2",
                        "1300 NodeRestarted n1 2",
                        "1300 NodeRestarted n2 2");
    }

    @Test
    void inARollingRestartOneIsDownAtATime() {
        var run =
                run().at(1000, Settings.restart(TWO, Settings.millis(300), true, Restart.Await.UP))
                        .until(5000);
        assertThat(run.brief(NodeCrashed.class, NodeRestarted.class))
                .containsExactly(
                        "1000 NodeCrashed n1",
                        "1300 NodeRestarted n1 2",
                        "1300 NodeCrashed n2",
                        "1600 NodeRestarted n2 2");
    }

    /// P1 is down for 6 s, fails at 6100 and is recovered at 9100, which the next probe finds.
    @Test
    void aRollingRestartCanWaitUntilANodeIsReady() {
        var slow =
                new PhaseDurations(
                        Settings.millis(0),
                        Settings.millis(0),
                        Settings.millis(3000),
                        Settings.millis(0));
        var settings = Settings.of(3).withHeartbeats().recovery("phases", slow);
        for (var await : Restart.Await.values()) {
            var run =
                    new TestRun(settings)
                            .at(1200, Settings.restart(TWO, Settings.millis(6000), true, await))
                            .until(30_000);
            assertThat(run.brief(NodeCrashed.class))
                    .containsExactly(
                            "1200 NodeCrashed n1",
                            (await == Restart.Await.UP ? "7200" : "9200") + " NodeCrashed n2");
        }
    }

    @Test
    void onlyWhatRollsCanWait() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> Settings.restart(TWO, Settings.millis(1), false, Restart.Await.READY))
                .withMessage("await: ready requires rolling: true");
    }

    @Test
    void aRollingRestartKeepsToABudgetOfOne() {
        var budget = new Budget(Optional.of(1), Optional.empty(), Optional.empty());
        var all =
                Settings.restart(
                        Selector.of(Mode.ALL), Settings.millis(300), true, Restart.Await.UP);
        var run = run().keepingTo(budget).at(1000, all).until(5000);
        assertThat(run.brief(NodeCrashed.class, NodeRestarted.class, FaultSkipped.class))
                .containsExactly(
                        "1000 NodeCrashed n0",
                        "1300 NodeRestarted n0 2",
                        "1300 NodeCrashed n1",
                        "1600 NodeRestarted n1 2",
                        "1600 NodeCrashed n2",
                        "1900 NodeRestarted n2 2");
    }

    @Test
    void whomTheBudgetForbidsARollingRestartLeavesAsItIs() {
        var budget = new Budget(Optional.of(1), Optional.empty(), Optional.empty());
        var all =
                Settings.restart(
                        Selector.of(Mode.ALL), Settings.millis(300), true, Restart.Await.UP);
        var run =
                run().keepingTo(budget)
                        .during(500, 1200, new Crash(TestRun.partitions(1), Selector.NOBODY))
                        .at(1000, all)
                        .until(5000);
        assertThat(run.brief(NodeCrashed.class, FaultSkipped.class))
                .containsExactly(
                        "500 NodeCrashed n1",
                        "1000 FaultSkipped 1 restart 2 1 1",
                        "1300 NodeCrashed n2");
    }

    @Test
    void eachDrawsItsOwnTime() {
        var run =
                run().at(0, Settings.restart(TWO, new Uniform(1e9, 2e9), false, Restart.Await.UP))
                        .until(5000);
        assertThat(run.brief(NodeRestarted.class)).hasSize(2);
        assertThat(
                        run.trace().stream()
                                .filter(e -> e.what() instanceof NodeRestarted)
                                .map(e -> e.time())
                                .distinct())
                .hasSize(2);
    }

    @Test
    void anEarlyEndStartsWhoIsDownAndStopsNobodyElse() {
        var run =
                run().during(
                                1000,
                                1100,
                                Settings.restart(TWO, Settings.millis(300), true, Restart.Await.UP))
                        .until(5000);
        assertThat(run.brief(NodeCrashed.class, NodeRestarted.class))
                .containsExactly("1000 NodeCrashed n1", "1100 NodeRestarted n1 2");
    }

    @Test
    void aRestartDuringACrashWaitsForItsEnd() {
        var run =
                run().during(500, 2000, new Crash(TestRun.partitions(1), Selector.NOBODY))
                        .at(
                                1000,
                                Settings.restart(
                                        TWO, Settings.millis(300), false, Restart.Await.UP))
                        .until(5000);
        assertThat(run.brief(NodeRestarted.class))
                .containsExactly("1300 NodeRestarted n2 2", "2000 NodeRestarted n1 2");
    }

    @Test
    void aRestartNamesNodes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        Settings.restart(
                                Selector.of(List.of()),
                                Settings.millis(1),
                                false,
                                Restart.Await.UP))
                .withMessage("restart must specify nodes");
    }

    @Test
    void aGracefulRestartStopsEachNodeInsteadOfCrashingIt() {
        var restart =
                new Restart(
                        TWO,
                        Settings.millis(300),
                        true,
                        Restart.Await.UP,
                        Optional.empty(),
                        Optional.of(true));
        assertThat(
                        run().at(1000, restart)
                                .until(5000)
                                .brief(NodeCrashed.class, NodeStopped.class, NodeRestarted.class))
                .containsExactly(
                        "1000 NodeStopped n1",
                        "1300 NodeRestarted n1 2",
                        "1300 NodeStopped n2",
                        "1600 NodeRestarted n2 2");
    }
}
