package io.faultline.model.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.model.Rate;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.BucketSettings;
import io.faultline.model.cluster.Discipline;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Workers;
import io.faultline.model.detector.SuspicionPolicy;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.Isolation;
import io.faultline.model.fault.Isolation.Direction;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.Pause;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.Wipe;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationLost;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.RetryAdmitted;
import io.faultline.model.script.Operation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// What clients ask of partitions, and what they do when they are refused.
class WorkloadTest {

    private static final OnReject RETRY = new Retry(Duration.ofMillis(50));

    /// Two partitions, each asked 50 times a second for an operation of 30 ms, are overloaded.
    private static TestRun overloaded(Object... changes) {
        var workload = Settings.workload(50, Settings.millis(30));
        return new TestRun(Settings.of(2).with(RecordCopier.in(workload, changes)), 1)
                .until(20_000);
    }

    /// One of three partitions fails at 1 s; it takes 225 ms to recover it, with operations paused.
    private static TestRun recovered(Object... changes) {
        var workload = Settings.workload(100, Settings.millis(1));
        var settings = Settings.of(3).suspicion("policy", SuspicionPolicy.COUNTING);
        return new TestRun(settings.with(RecordCopier.in(workload, changes)), 1)
                .at(1000, new Crash(TestRun.partitions(1), Selector.NOBODY))
                .twoReports(1000, 1)
                .until(3000);
    }

    private static LongStream latencies(TestRun run) {
        return run.trace().all(OperationCompleted.class).mapToLong(o -> o.latency().toMillis());
    }

    @Test
    void operationsInAQueueWaitForEachOther() {
        assertThat(latencies(overloaded()).max().orElseThrow()).isGreaterThan(5_000);
    }

    @Test
    void concurrentOperationsTakeTheirOwnTimeAndNoMore() {
        var run = overloaded("discipline", Discipline.CONCURRENT);
        assertThat(latencies(run)).isNotEmpty().containsOnly(30L);
    }

    /// An operation a minute at most arrives by itself.
    private static TestRun twoOfTheScript(Object... changes) {
        var workload = RecordCopier.in(Settings.workload(1e-9, Settings.millis(1)), changes);
        var operation = new Operation(new PartitionId(0), Duration.ofMillis(30));
        return new TestRun(Settings.of(1).with(workload), 1)
                .at(1000, operation)
                .at(1000, operation);
    }

    @Test
    void operationsOfAScriptAreServedAsAllOthers() {
        assertThat(latencies(twoOfTheScript().until(2000))).containsExactly(30L, 60L);
        var concurrent = twoOfTheScript("discipline", Discipline.CONCURRENT);
        assertThat(latencies(concurrent.until(2000))).containsExactly(30L, 30L);
        var crew = new Workers(1, Optional.of(0), false, Optional.empty());
        var refused = twoOfTheScript("workers", Optional.of(crew)).until(2000);
        assertThat(latencies(refused)).containsExactly(30L);
        assertThat(refused.count(OperationRejected.class)).isOne();
    }

    @Test
    void aClientOfAScriptIsWhereTheOthersAre() {
        var cut = new Isolation(Selector.of(new NodeId("n0")), Direction.BOTH, List.of());
        var run = twoOfTheScript().during(500, 1500, cut).until(2000);
        assertThat(run.count(OperationLost.class)).isEqualTo(2);
    }

    @Test
    void aPauseThatBeginsWithTheRunKeepsNoClientFromAsking() {
        var workload =
                RecordCopier.in(
                        Settings.workload(10, Settings.millis(1)), "arrivals", Arrivals.REGULAR);
        var pause = new Pause(Selector.of(new NodeId("n0")));
        var run =
                new TestRun(Settings.of(1).with(workload), 1).during(0, 5000, pause).until(10_050);
        assertThat(run.count(OperationCompleted.class)).isEqualTo(100);
        assertThat(latencies(run).max().orElseThrow()).isEqualTo(4901);
    }

    @Test
    void concurrentOperationsDelayNoHeartbeats() {
        var workload = Settings.workload(50, Settings.millis(3000));
        var settings = Settings.of(2).withHeartbeats();
        var queued = new TestRun(settings.with(workload), 1).until(10_000);
        var concurrent =
                new TestRun(
                                settings.with(
                                        RecordCopier.in(
                                                workload, "discipline", Discipline.CONCURRENT)),
                                1)
                        .until(10_000);
        assertThat(beats(queued)).isLessThan(5);
        assertThat(beats(concurrent)).isEqualTo(42);
    }

    private static long beats(TestRun run) {
        return run.trace()
                .all(MessageDelivered.class)
                .filter(m -> m.message() == MessageKind.HEARTBEAT)
                .count();
    }

    @Test
    void whoSkipsIsRefusedOnce() {
        var run = recovered();
        assertThat(run.count(OperationRejected.class)).isBetween(30L, 90L);
        assertThat(latencies(run).max().orElseThrow()).isLessThan(20);
    }

    @Test
    void whoRetriesIsServedAfterThePause() {
        var skips = recovered();
        var retries = recovered("onReject", RETRY);
        assertThat(retries.count(OperationCompleted.class))
                .isGreaterThan(skips.count(OperationCompleted.class) + 30);
        assertThat(retries.count(OperationRejected.class))
                .isGreaterThan(2 * skips.count(OperationRejected.class));
    }

    @Test
    void whoRetriesWaitsForTheEndOfThePauseAndAtMostOneRetryLonger() {
        var run = recovered("onReject", RETRY);
        long end = millis(run, Resumed.class).findFirst().orElseThrow();
        assertThat(millis(run, RetryAdmitted.class)).allMatch(at -> at >= end && at <= end + 50);
        assertThat(
                        run.trace()
                                .all(RetryAdmitted.class)
                                .mapToLong(retry -> retry.waited().toMillis())
                                .max()
                                .orElseThrow())
                .isBetween(225L, 275L);
    }

    private static Stream<Long> millis(TestRun run, Class<? extends Observed> kind) {
        return run.trace().stream()
                .filter(entry -> kind.isInstance(entry.what()))
                .map(entry -> entry.time().nanos() / 1_000_000);
    }

    @Test
    void whoRetriesOftenerIsRefusedOftener() {
        var seldom = recovered("onReject", RETRY);
        var often = recovered("onReject", new Retry(Duration.ofMillis(5)));
        assertThat(often.count(OperationRejected.class))
                .isGreaterThan(5 * seldom.count(OperationRejected.class));
    }

    @Test
    void aRetryThatFindsTheNodeDownIsLost() {
        var workload =
                RecordCopier.in(Settings.workload(100, Settings.millis(1)), "onReject", RETRY);
        var settings = Settings.of(3).suspicion("policy", SuspicionPolicy.COUNTING);
        var run =
                new TestRun(settings.with(workload), 1)
                        .twoReports(1000, 1)
                        .at(1100, new Crash(TestRun.partitions(0), Selector.NOBODY))
                        .until(1160);
        // About ten operations of P0 were refused; their clients come back within 50 ms.
        long lost =
                run.trace().all(OperationLost.class).filter(o -> o.partition().rank() == 0).count();
        assertThat(lost).isBetween(10L, 30L);
    }

    /// Three partitions, each asked 100 times a second; something happens to P1 from 1 s to 3 s.
    private static TestRun disturbed(Fault fault, Object... changes) {
        var workload = RecordCopier.in(Settings.workload(100, Settings.millis(1)), changes);
        return new TestRun(Settings.of(3).with(workload), 1).during(1000, 3000, fault).until(5000);
    }

    private static long lost(TestRun run, int rank) {
        return run.trace()
                .all(OperationLost.class)
                .filter(o -> o.partition().rank() == rank)
                .count();
    }

    @Test
    void whatIsAskedOfANodeThatIsDownIsLost() {
        var run = disturbed(new Crash(TestRun.partitions(1), Selector.NOBODY));
        assertThat(lost(run, 1)).isBetween(160L, 240L);
        assertThat(lost(run, 0) + lost(run, 2)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void whatCannotReachItsClientsIsLost(Direction direction) {
        var run = disturbed(new Isolation(Selector.of(new NodeId("n1")), direction, List.of()));
        assertThat(lost(run, 1)).isBetween(160L, 240L);
        assertThat(lost(run, 0) + lost(run, 2)).isZero();
    }

    /// Half of the clients are with P1 behind the split, the others with the rest.
    @Test
    void aSplitKeepsClientsFromWhatIsOnItsOtherSide() {
        var split = new NetworkSplit(List.of(List.of(new NodeId("n1"))), false, List.of());
        var run = disturbed(split, "from", List.of("n1", "n2"));
        assertThat(lost(run, 1)).isBetween(65L, 135L);
        assertThat(lost(run, 0)).isBetween(65L, 135L);
    }

    /// A partition is down, and its entities go to another one; so do the clients, although nobody
    /// can tell the partition.
    @Test
    void clientsFollowTheEntities() {
        var workload = Settings.workload(100, Settings.millis(1));
        var settings = Settings.of(3).suspicion("policy", SuspicionPolicy.COUNTING);
        var run =
                new TestRun(settings.with(workload), 1)
                        .at(1000, new Wipe(Selector.of(new NodeId("n1"))))
                        .twoReports(2000, 1)
                        .until(4000);
        long moved = millis(run, EntitiesMoved.class).findFirst().orElseThrow();
        assertThat(moved).isBetween(2000L, 2200L);
        assertThat(millis(run, OperationLost.class))
                .hasSizeGreaterThan(80)
                .allMatch(at -> at <= moved);
    }

    /// The same where entities are in buckets, of which others have replicas.
    @Test
    void clientsFollowBuckets() {
        var buckets =
                new BucketSettings(6, 1, Optional.empty(), Optional.empty(), Duration.ofMinutes(1));
        var settings =
                Settings.of(3)
                        .suspicion("policy", SuspicionPolicy.COUNTING)
                        .topology("buckets", Optional.of(buckets));
        var run =
                new TestRun(settings.with(Settings.workload(100, Settings.millis(1))), 1)
                        .at(1000, new Wipe(Selector.of(new NodeId("n1"))))
                        .twoReports(2000, 1)
                        .until(4000);
        long moved = millis(run, EntitiesMoved.class).findFirst().orElseThrow();
        assertThat(millis(run, OperationLost.class))
                .hasSizeGreaterThan(80)
                .allMatch(at -> at <= moved);
    }

    /// A partition stands still, and cannot tell its clients either. Only what was asked of it
    /// before its entities went elsewhere waits for it.
    @Test
    void clientsLeaveAPartitionThatStandsStill() {
        var settings = Settings.of(3).suspicion("policy", SuspicionPolicy.COUNTING);
        var run =
                new TestRun(settings.with(Settings.workload(100, Settings.millis(1))), 1)
                        .during(1000, 9000, new Pause(Selector.of(new NodeId("n1"))))
                        .twoReports(2000, 1)
                        .until(12_000);
        assertThat(millis(run, EntitiesMoved.class).findFirst()).hasValue(2150L);
        assertThat(latencies(run).filter(millis -> millis > 1000).count()).isBetween(80L, 150L);
    }

    /// The same while the clients are cut off from the coordinator, who knows it: they go on asking
    /// the partition that is down until they can look, within a second after the cut.
    @Test
    void clientsThatAreCutOffFollowLater() {
        var workload =
                RecordCopier.in(Settings.workload(100, Settings.millis(1)), "from", List.of("n2"));
        var settings = Settings.of(3).suspicion("policy", SuspicionPolicy.COUNTING);
        var cut = new Isolation(Selector.of(new NodeId("n2")), Direction.BOTH, List.of());
        var run =
                new TestRun(settings.with(workload), 1)
                        .at(1000, new Wipe(Selector.of(new NodeId("n1"))))
                        .during(2050, 4000, cut)
                        .twoReports(2000, 1)
                        .until(8000);
        assertThat(millis(run, EntitiesMoved.class).findFirst()).hasValue(2150L);
        assertThat(millis(run, OperationLost.class).filter(at -> at > 4000))
                .isNotEmpty()
                .allMatch(at -> at <= 5000);
    }

    @Test
    void theRateFollowsTheSchedule() {
        var workload =
                RecordCopier.in(
                        Settings.workload(100, Settings.millis(1)),
                        "schedule",
                        List.of(
                                new RateChange(Duration.ofSeconds(5), Optional.of(new Rate(400))),
                                new RateChange(Duration.ofSeconds(10), Optional.empty()),
                                new RateChange(
                                        Duration.ofSeconds(15), Optional.of(new Rate(200)))));
        var run = new TestRun(Settings.of(1).with(workload), 1).until(20_000);
        var counts = new long[4];
        millis(run, OperationCompleted.class).forEach(at -> counts[(int) (at / 5000)]++);
        assertThat(counts[0]).isBetween(440L, 560L);
        assertThat(counts[1]).isBetween(1880L, 2120L);
        assertThat(counts[2]).isLessThanOrEqualTo(1);
        assertThat(counts[3]).isBetween(900L, 1100L);
    }

    @Test
    void aScheduleGoesForward() {
        var change = new RateChange(Duration.ofSeconds(5), Optional.empty());
        var workload = Settings.workload(100, Settings.millis(1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordCopier.in(workload, "schedule", List.of(change, change)));
    }

    @Test
    void nobodyRetriesWithoutWaiting() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Retry(Duration.ZERO));
    }
}
