package io.faultline.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.random.Constant;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.SuspicionPolicy;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.recovery.RecoverySettings.Starts;
import io.faultline.model.recovery.RecoverySettings.Stops;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Whom a recovery keeps from operating: five partitions are asked 50 operations a second each, and
/// P1 is recovered for 225 ms.
class StopsTest {

    private static TestRun run(Stops stops) {
        return new TestRun(
                Settings.of(5)
                        .suspicion("policy", SuspicionPolicy.COUNTING)
                        .recovery("stops", stops, "starts", Starts.CRASHED)
                        .with(Settings.workload(50, new Constant(1e6))),
                1);
    }

    private static Map<PartitionId, Long> rejectionsByShard(TestRun run) {
        return run.trace()
                .all(OperationRejected.class)
                .collect(
                        Collectors.groupingBy(
                                OperationRejected::partition, TreeMap::new, Collectors.counting()));
    }

    @Test
    void otherShardsKeepServingWhileOneShardIsRecovered() {
        var run =
                run(Stops.FAILED)
                        .at(1000, new Crash(TestRun.partitions(1), Selector.NOBODY))
                        .twoReports(1000, 1)
                        .until(8000);
        assertThat(run.trace().all(AttemptFinished.class))
                .singleElement()
                .matches(attempt -> attempt.succeeded() && !attempt.inconsistent());
        assertThat(rejectionsByShard(run).keySet()).isSubsetOf(TestRun.partitions(1));
        assertThat(run.count(Paused.class)).isZero();
    }

    @Test
    void aRecoveryPausesEveryShardIfConfiguredToStopAll() {
        var run =
                run(Stops.ALL)
                        .at(1000, new Crash(TestRun.partitions(1), Selector.NOBODY))
                        .twoReports(1000, 1)
                        .until(8000);
        assertThat(rejectionsByShard(run).keySet()).containsAll(TestRun.partitions(0, 2, 3, 4));
        assertThat(run.count(Paused.class)).isOne();
    }

    /// It was suspected by mistake.
    @Test
    void aShardRejectsOperationsUntilItsRecoveryEnds() {
        var run = run(Stops.FAILED).twoReports(1000, 1).until(8000);
        assertThat(rejectionsByShard(run)).containsOnlyKeys(new PartitionId(1));
        assertThat(rejectionsByShard(run).get(new PartitionId(1))).isBetween(5L, 20L);
        var last = run.trace().all(OperationRejected.class).count();
        assertThat(run.until(12_000).trace().all(OperationRejected.class)).hasSize((int) last);
    }

    /// The second recovery begins while the first is under way, and the first partition fails again
    /// while the second is recovered.
    @Test
    void overlappingRecoveriesPauseOnlyTheirOwnShards() {
        var run = run(Stops.FAILED).twoReports(1000, 1).twoReports(1200, 2).twoReports(1300, 1);
        run.until(8000);
        assertThat(run.trace().all(AttemptFinished.class)).hasSize(3);
        assertThat(rejectionsByShard(run)).containsOnlyKeys(new PartitionId(1), new PartitionId(2));
        int before = (int) run.count(OperationRejected.class);
        assertThat(run.until(12_000).count(OperationRejected.class)).isEqualTo(before);
    }
}
