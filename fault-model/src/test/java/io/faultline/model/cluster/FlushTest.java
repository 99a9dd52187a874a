package io.faultline.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Rate;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.fault.DiskError;
import io.faultline.model.fault.DiskFull;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.SlowDisk;
import io.faultline.model.leadership.Elections;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationLost;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.script.Operation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What is to be stored before somebody is told of it waits for the disk.
class FlushTest {

    private static final Selector N1 = Selector.of(new NodeId("n1"));
    private static final Fault DISK_STALL = new SlowDisk(N1, 1_000_000);

    /// Operations are stored in 5 ms.
    private static TestRun run(boolean blocking) {
        var flush =
                new Flush(Settings.millis(5), blocking, Optional.empty(), Flush.OnDamage.REFUSE);
        var workload =
                RecordCopier.in(
                        Settings.workload(0.001, Settings.millis(10)), "flush", Optional.of(flush));
        return new TestRun(Settings.of(3).withHeartbeats().with(workload), 1);
    }

    private static Operation operation() {
        return new Operation(new PartitionId(1), Duration.ofMillis(10));
    }

    @Test
    void anOperationCompletesOnlyAfterItsWriteIsFlushed() {
        assertThat(run(false).at(100, operation()).until(200).brief(OperationCompleted.class))
                .containsExactly("115 OperationCompleted P1 15");
    }

    @Test
    void writesThatArriveDuringAFlushAreBatchedIntoTheNextFlush() {
        var run = run(false);
        for (int i = 0; i < 3; i++) {
            run.at(100, new Operation(new PartitionId(1), Duration.ofMillis(1)));
        }
        assertThat(run.until(200).brief(OperationCompleted.class))
                .containsExactly(
                        "106 OperationCompleted P1 6",
                        "111 OperationCompleted P1 11",
                        "111 OperationCompleted P1 11");
    }

    static Stream<Fault> failures() {
        return Stream.of(new DiskError(N1), new DiskFull(N1));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void anOperationFailsIfItsFlushFails(Fault failure) {
        var run = run(false).during(0, 200, failure).at(100, operation()).at(300, operation());
        assertThat(
                        run.until(400)
                                .brief(
                                        FaultTookEffect.class,
                                        OperationLost.class,
                                        OperationCompleted.class))
                .containsExactly(
                        "110 FaultTookEffect 0",
                        "115 OperationLost P1",
                        "315 OperationCompleted P1 15");
    }

    /// Heartbeats come every 500 ms, and whoever is silent for 2 s is suspected.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStalledDiskDelaysHeartbeatsOnlyIfFlushesAreBlocking(boolean blocking) {
        var run = run(blocking).during(1100, 9000, DISK_STALL).at(1200, operation()).until(20_000);
        assertThat(run.brief(StatusChanged.class).isEmpty()).isEqualTo(!blocking);
    }

    /// A leader that writes nothing does not notice what becomes of its disk.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderThatCannotStoreItsEntriesStepsDown(boolean hasEntries) {
        var election =
                RecordCopier.in(
                        Elections.fiveMemberElection(),
                        "flush",
                        Optional.of(
                                new Flush(
                                        Settings.millis(5),
                                        false,
                                        Optional.empty(),
                                        Flush.OnDamage.REFUSE)),
                        "first",
                        Optional.of(new NodeId("n1")),
                        "entries",
                        hasEntries ? Optional.of(new Rate(10)) : Optional.empty());
        var run =
                new TestRun(Settings.of(3).protocol("leadership", election).withoutMessages(), 1)
                        .at(1000, new DiskFull(N1))
                        .until(40_000);
        assertThat(run.brief(LeaderSteppedDown.class))
                .isEqualTo(
                        hasEntries ? List.of("1005 LeaderSteppedDown n1 1 DISK_ERROR") : List.of());
        assertThat(run.trace().all(LeaderElected.class).map(LeaderElected::node).distinct())
                .hasSize(hasEntries ? 2 : 1);
    }
}
