package io.faultline.model.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.RecoverySettings.Starts;
import io.faultline.model.script.OperatorHeal;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// An outage whose length is stated is as long as that, although recoveries would end it earlier.
class StatedOutageTest {

    private static final Selector N1 = Selector.of(new NodeId("n1"));
    private static final Selector N1_AND_N2 = Selector.of(new NodeId("n1"), new NodeId("n2"));

    private static TestRun run() {
        return new TestRun(Settings.of(5).withHeartbeats().withoutMessages(), 1);
    }

    private static List<String> crashesAndRestarts(TestRun run) {
        return run.brief(NodeCrashed.class, NodeRestarted.class);
    }

    @Test
    void aRecoveryDoesNotShortenTheStatedDurationOfARestart() {
        var run =
                run().at(
                                1000,
                                Settings.restart(
                                        N1, Settings.millis(60_000), false, Restart.Await.UP))
                        .until(90_000);
        assertThat(crashesAndRestarts(run))
                .containsExactly("1000 NodeCrashed n1", "61000 NodeRestarted n1 2");
        assertThat(run.brief(StatusChanged.class))
                .hasSize(3)
                .last()
                .isEqualTo("61225 StatusChanged P1 FAILED HEALTHY RECOVERED");
    }

    @Test
    void aRestartOfZeroDurationEndsImmediately() {
        for (boolean rolling : List.of(false, true)) {
            var run =
                    run().at(
                                    1000,
                                    Settings.restart(
                                            N1_AND_N2,
                                            Settings.millis(0),
                                            rolling,
                                            Restart.Await.UP))
                            .until(90_000);
            assertThat(crashesAndRestarts(run))
                    .containsExactlyInAnyOrder(
                            "1000 NodeCrashed n1",
                            "1000 NodeRestarted n1 2",
                            "1000 NodeCrashed n2",
                            "1000 NodeRestarted n2 2");
        }
    }

    /// Of a crash that has an end, and of one that has none.
    @Test
    void aRecoveryRestartsACrashedNodeOnlyIfTheStartsSettingAllowsIt() {
        assertThat(crashesAndRestarts(runWithCrash(Starts.ANY, true)))
                .last()
                .isEqualTo("5825 NodeRestarted n1 2");
        assertThat(crashesAndRestarts(runWithCrash(Starts.ANY, false)))
                .last()
                .isEqualTo("5825 NodeRestarted n1 2");
        assertThat(crashesAndRestarts(runWithCrash(Starts.CRASHED, true)))
                .last()
                .isEqualTo("61000 NodeRestarted n1 2");
        assertThat(crashesAndRestarts(runWithCrash(Starts.CRASHED, false)))
                .last()
                .isEqualTo("5825 NodeRestarted n1 2");
        assertThat(crashesAndRestarts(runWithCrash(Starts.NOTHING, true)))
                .last()
                .isEqualTo("61000 NodeRestarted n1 2");
        assertThat(crashesAndRestarts(runWithCrash(Starts.NOTHING, false)))
                .containsExactly("1000 NodeCrashed n1");
    }

    private static TestRun runWithCrash(Starts starts, boolean hasEnd) {
        var settings = Settings.of(5).withHeartbeats().recovery("starts", starts);
        var run = new TestRun(settings.withoutMessages(), 1);
        var crash = new Crash(List.of(), N1);
        return (hasEnd ? run.during(1000, 61_000, crash) : run.at(1000, crash)).until(90_000);
    }

    @Test
    void aGracefullyStoppedNodeStaysDownForTheStatedDuration() {
        var settings = Settings.of(5).withHeartbeats().recovery("starts", Starts.CRASHED);
        var run =
                new TestRun(settings.withoutMessages(), 1)
                        .during(1000, 61_000, new GracefulStop(N1))
                        .until(90_000);
        assertThat(run.brief(NodeStopped.class, NodeRestarted.class))
                .containsExactly("1000 NodeStopped n1", "61000 NodeRestarted n1 2");
    }

    /// Recoveries start nothing, but people do.
    @Test
    void anOperatorRestartsAPermanentlyCrashedNode() {
        var settings = Settings.of(5).withHeartbeats().recovery("starts", Starts.NOTHING);
        var run =
                new TestRun(settings.withoutMessages(), 1)
                        .at(1000, new Crash(List.of(), N1))
                        .at(50_000, new OperatorHeal(new PartitionId(1)))
                        .until(90_000);
        assertThat(crashesAndRestarts(run)).last().isEqualTo("50000 NodeRestarted n1 2");
        assertThat(run.brief(StatusChanged.class)).last().asString().contains("HEALTHY");
    }

    /// The coordinator's node is in the zone of n0.
    @Test
    void aZoneOutageKeepsAllNodesOfTheZoneDownUntilItEnds() {
        var settings =
                Settings.of(6).topology("zones", 3).withHeartbeats().recovery("attempts", 1000);
        var run =
                new TestRun(settings.withoutMessages(), 1)
                        .during(1000, 61_000, new ZoneOutage(List.of("z0", "z2")))
                        .until(90_000);
        assertThat(crashesAndRestarts(run))
                .containsExactly(
                        "1000 NodeCrashed n0",
                        "1000 NodeCrashed n1",
                        "1000 NodeCrashed n4",
                        "1000 NodeCrashed n5",
                        "1000 NodeCrashed coordinator",
                        "61000 NodeRestarted n0 2",
                        "61000 NodeRestarted n1 2",
                        "61000 NodeRestarted n4 2",
                        "61000 NodeRestarted n5 2",
                        "61000 NodeRestarted coordinator 2");
    }

    @Test
    void aRackOutageWithoutRacksIsRejected() {
        assertThatThrownBy(() -> new RackOutage(List.of()))
                .hasMessage("rack-outage must list at least one name");
    }

    @Test
    void aRollingRestartWaitsForEachNodeToComeBackUp() {
        var run =
                run().at(
                                1000,
                                Settings.restart(
                                        N1_AND_N2, Settings.millis(20_000), true, Restart.Await.UP))
                        .until(90_000);
        assertThat(crashesAndRestarts(run))
                .containsExactly(
                        "1000 NodeCrashed n1",
                        "21000 NodeRestarted n1 2",
                        "21000 NodeCrashed n2",
                        "41000 NodeRestarted n2 2");
    }

    @Test
    void aFlappingNodeStaysDownForTheStatedDuration() {
        var flapping =
                new Flapping(
                        N1, Settings.millis(20_000), Settings.millis(10_000), Flapping.By.CRASH);
        assertThat(crashesAndRestarts(run().during(1000, 55_000, flapping).until(90_000)))
                .containsExactly(
                        "1000 NodeCrashed n1",
                        "21000 NodeRestarted n1 2",
                        "31000 NodeCrashed n1",
                        "51000 NodeRestarted n1 3");
    }

    @Test
    void anOperatorCannotHealAShardWhileItsNodeIsRestarting() {
        var run =
                run().at(
                                1000,
                                Settings.restart(
                                        N1, Settings.millis(30_000), false, Restart.Await.UP))
                        .at(10_000, new OperatorHeal(new PartitionId(1)))
                        .until(25_000);
        assertThat(crashesAndRestarts(run)).containsExactly("1000 NodeCrashed n1");
        assertThat(run.brief(StatusChanged.class)).last().asString().contains("SUSPECTED FAILED");
    }

    /// Outages of 1 to 40 seconds, with 5 to 54 seconds between those of a node.
    @Test
    void aFailureTraceCausesExactlyTheDowntimeInItsRows() {
        var outages = new ArrayList<Outage>();
        long stated = 0;
        long end = 0;
        for (int node = 0; node < 5; node++) {
            long time = 1000 * node;
            for (int row = 0; row < 60; row++) {
                time += 5000 + 1000 * ((node * 31 + row * 17) % 50);
                long length = 1000 + 1000 * ((node * 13 + row * 7) % 40);
                outages.add(
                        new Outage(
                                new NodeId("n" + node),
                                Duration.ofMillis(time),
                                Optional.of(Duration.ofMillis(time + length))));
                stated += length;
                time += length;
            }
            end = Math.max(end, time);
        }
        var run = run().at(0, new FailureTrace(outages)).until(end + 1000);
        assertThat(run.count(NodeCrashed.class)).isEqualTo(300);
        assertThat(millisDown(run)).isEqualTo(stated);
    }

    private static long millisDown(TestRun run) {
        var since = new HashMap<NodeId, Long>();
        long down = 0;
        for (var entry : run.trace()) {
            long now = entry.time().nanos() / 1_000_000;
            switch (entry.what()) {
                case NodeCrashed(var node) -> since.put(node, now);
                case NodeRestarted(var node, _) -> down += now - since.remove(node);
                default -> {}
            }
        }
        assertThat(since).isEmpty();
        return down;
    }
}
