package io.faultline.model.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.model.Bandwidth;
import io.faultline.model.Bytes;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.DiskError;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.SlowDisk;
import io.faultline.model.fault.Wipe;
import io.faultline.model.observation.CheckpointObserved.CheckpointAborted;
import io.faultline.model.observation.CheckpointObserved.CheckpointBegun;
import io.faultline.model.observation.CheckpointObserved.CheckpointSkipped;
import io.faultline.model.observation.CheckpointObserved.CheckpointWritten;
import io.faultline.model.observation.CheckpointObserved.StateNotRestored;
import io.faultline.model.observation.CheckpointObserved.StateRestored;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.recovery.Restore;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Of three partitions with heartbeats, P1 takes a checkpoint every 10 s, which takes 2 s.
class CheckpointerTest {

    private static final Selector N1 = Selector.of(new NodeId("n1"));

    private static Settings settings(Object... changes) {
        var usual =
                Settings.restoring(
                        "interval",
                        Optional.of(Duration.ofSeconds(10)),
                        "duration",
                        Duration.ofSeconds(2));
        var checkpoints = RecordCopier.in(usual.checkpoints(), changes);
        return Settings.of(3)
                .withHeartbeats()
                .recovery("strategy", new Restore(checkpoints, usual.timeout()));
    }

    private static List<String> eventsOfP1(TestRun run, Class<?>... kinds) {
        return run.brief(o -> List.of(kinds).contains(o.getClass())).stream()
                .filter(line -> line.contains(" P1"))
                .toList();
    }

    @Test
    void aRecoveryFinishesOnlyWhenTheStateIsRestored() {
        var run =
                new TestRun(settings("restart", Duration.ofSeconds(7)))
                        .at(25_000, new Crash(TestRun.partitions(1), Selector.NOBODY))
                        .until(60_000);
        var restored = eventsOfP1(run, StateRestored.class);
        assertThat(restored).singleElement().asString().contains("StateRestored P1 3 5000");
        long at = Long.parseLong(restored.getFirst().split(" ")[0]);
        assertThat(eventsOfP1(run, AttemptFinished.class))
                .containsExactly(at + " AttemptFinished P1 1 true false");
    }

    /// Its first checkpoint is all that it has, and it starts again at once.
    @Test
    void workLostInOneCrashIsNotCountedAgainInTheNext() {
        var crash = new Crash(TestRun.partitions(1), Selector.NOBODY);
        var run =
                new TestRun(settings("interval", Optional.of(Duration.ofHours(1))))
                        .during(100_000, 101_000, crash)
                        .during(201_000, 203_000, crash)
                        .until(300_000);
        assertThat(eventsOfP1(run, StateRestored.class))
                .containsExactly(
                        "101000 StateRestored P1 1 100000 1000 0",
                        "203000 StateRestored P1 1 100000 2000 0");
    }

    /// A megabyte changes in a second. After the crash, work goes on from the checkpoint of 10 s.
    @Test
    void anIncrementalCheckpointExcludesChangesLostInACrash() {
        var run =
                new TestRun(
                                settings(
                                        "state",
                                        new Bytes(1_000_000_000),
                                        "changes",
                                        Optional.of(new Bandwidth(new Bytes(1_000_000))),
                                        "fullEvery",
                                        9))
                        .during(16_000, 17_000, new Crash(TestRun.partitions(1), Selector.NOBODY))
                        .until(25_000);
        assertThat(eventsOfP1(run, CheckpointBegun.class))
                .containsExactly(
                        "0 CheckpointBegun P1 1 1000000000",
                        "10000 CheckpointBegun P1 2 10000000",
                        "20000 CheckpointBegun P1 3 3000000");
    }

    @Test
    void aSlowDiskDelaysACheckpointInProgress() {
        var run = new TestRun(settings()).during(11_000, 15_000, new SlowDisk(N1, 4)).until(21_000);
        assertThat(eventsOfP1(run, CheckpointWritten.class))
                .containsExactly(
                        "2000 CheckpointWritten P1 1 2000", "15000 CheckpointWritten P1 2 5000");
    }

    @Test
    void aStalledDiskCausesCheckpointsToBeSkippedOrToTimeOut() {
        var stall = new SlowDisk(N1, 1_000_000);
        var patient = new TestRun(settings()).at(11_000, stall).until(35_000);
        assertThat(eventsOfP1(patient, CheckpointSkipped.class))
                .containsExactly("20000 CheckpointSkipped P1 2", "30000 CheckpointSkipped P1 2");
        var hasty =
                new TestRun(settings("timeout", Optional.of(Duration.ofSeconds(10))))
                        .at(11_000, stall)
                        .until(25_000);
        assertThat(eventsOfP1(hasty, CheckpointAborted.class))
                .containsExactly("20000 CheckpointAborted P1 2 TIMED_OUT");
    }

    @Test
    void aDiskErrorAbortsTheCheckpointInProgress() {
        var run = new TestRun(settings()).during(11_000, 11_500, new DiskError(N1)).until(23_000);
        assertThat(eventsOfP1(run, CheckpointAborted.class, CheckpointWritten.class))
                .containsExactly(
                        "2000 CheckpointWritten P1 1 2000",
                        "12000 CheckpointAborted P1 2 DISK_ERROR",
                        "22000 CheckpointWritten P1 3 2000");
    }

    /// The checkpoint of 20 s is written at 22 s, and flushed 5 s later.
    @ParameterizedTest
    @CsvSource({"26000, 2", "28000, 3"})
    void aCrashLosesAnUnflushedCheckpoint(long crash, int restored) {
        var run =
                new TestRun(settings("unflushed", Optional.of(Duration.ofSeconds(5))))
                        .at(crash, new Crash(TestRun.partitions(1), Selector.NOBODY))
                        .until(90_000);
        assertThat(eventsOfP1(run, StateRestored.class))
                .singleElement()
                .asString()
                .contains("StateRestored P1 " + restored);
    }

    @Test
    void stateCannotBeRestoredAfterAWipe() {
        var run = new TestRun(settings()).during(15_000, 40_000, new Wipe(N1)).until(90_000);
        assertThat(run.count(StateNotRestored.class)).isPositive();
        assertThat(run.count(StateRestored.class)).isZero();
        assertThat(run.count(Escalated.class)).isOne();
    }

    @Test
    void operationsAreRefusedOnlyWhileABlockingCheckpointIsWritten() {
        assertThat(rejectedCount(true)).isPositive();
        assertThat(rejectedCount(false)).isZero();
    }

    private static long rejectedCount(boolean blocking) {
        var settings =
                settings("blocking", blocking).with(Settings.workload(10, Settings.millis(1)));
        return new TestRun(settings, 1).until(30_000).count(OperationRejected.class);
    }

    @Test
    void settingsThatContradictEachOtherAreRefused() {
        var span = Optional.of(Duration.ofHours(6));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Settings.restoring("interval", span, "failures", span));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Settings.restoring("failures", span))
                .withMessageContaining("takes no time");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Settings.restoring("fullEvery", 4))
                .withMessageContaining("changes");
    }
}
