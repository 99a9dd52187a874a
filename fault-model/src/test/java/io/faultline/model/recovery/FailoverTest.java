package io.faultline.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.BucketSettings;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.Healing;
import io.faultline.model.fault.Restart;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.Failover.Fencing;
import io.faultline.model.recovery.RecoverySettings.Stops;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.Optional;

/// Standbys that take over for good.
class FailoverTest {

    private static final BucketSettings BUCKETS =
            new BucketSettings(6, 1, Optional.empty(), Optional.empty(), Duration.ofMinutes(1));

    /// Their standbys take over from n1 and n2 one after another, in five seconds each. When the
    /// nodes are back at 35 s, nothing is left to take over.
    @ParameterizedTest
    @EnumSource(Healing.class)
    void failoverOfAShardWithoutBucketsTakesNoTime(Healing healing) {
        var failover =
                new Failover(Settings.millis(5000), Duration.ofMinutes(5), Fencing.EPOCH, true);
        var settings =
                Settings.of(6)
                        .withHeartbeats()
                        .topology("buckets", Optional.of(BUCKETS))
                        .suspicion("healing", healing)
                        .recovery("strategy", failover, "maxConcurrent", 1);
        var away =
                Settings.restart(
                        Selector.of(new NodeId("n1"), new NodeId("n2")),
                        Settings.millis(30_000),
                        false,
                        Restart.Await.UP);
        var run = new TestRun(settings).at(5000, away).until(90_000);
        assertThat(run.trace().all(Paused.class)).hasSizeGreaterThan(2);
        assertThat(run.brief(Resumed.class))
                .filteredOn(line -> !line.endsWith(" 0"))
                .containsExactly("14600 Resumed 5000", "19600 Resumed 5000");
        assertThat(run.world().coordinator().status(new PartitionId(1)))
                .isEqualTo(PartitionStatus.HEALTHY);
    }

    /// P1 fails at 9.6 s, and its node is away until 65 s.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecoveryIsCompleteWhenTheStandbyServes(boolean awaitsReturn) {
        var failover =
                new Failover(
                        Settings.millis(5000), Duration.ofMinutes(5), Fencing.EPOCH, awaitsReturn);
        var settings =
                Settings.of(6)
                        .withHeartbeats()
                        .topology("buckets", Optional.of(BUCKETS))
                        .recovery("strategy", failover, "stops", Stops.FAILED);
        var away =
                Settings.restart(
                        Selector.of(new NodeId("n1")),
                        Settings.millis(60_000),
                        false,
                        Restart.Await.UP);
        var run = new TestRun(settings).at(5000, away).until(90_000);

        assertThat(run.brief(AttemptFinished.class))
                .last()
                .asString()
                .startsWith(awaitsReturn ? "65" : "14600 ");
        assertThat(run.brief(StatusChanged.class))
                .last()
                .asString()
                .startsWith("65")
                .contains("HEALTHY RECOVERED");
    }
}
