package io.faultline.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Constant;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.kernel.random.Uniform;
import io.faultline.model.Bandwidth;
import io.faultline.model.Bytes;
import io.faultline.model.Probability;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.balancer.BalancerSettings;
import io.faultline.model.balancer.Exchange;
import io.faultline.model.cluster.BucketSettings;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.HeartbeatTimeout;
import io.faultline.model.detector.SuspicionPolicy;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.Isolation;
import io.faultline.model.fault.Isolation.Direction;
import io.faultline.model.fault.MessageDuplication;
import io.faultline.model.fault.MessageLoss;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.Wipe;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.BucketObserved.BucketAssigned;
import io.faultline.model.observation.BucketObserved.BucketCopied;
import io.faultline.model.observation.BucketObserved.BucketLost;
import io.faultline.model.observation.BucketObserved.BucketPlaced;
import io.faultline.model.observation.BucketObserved.BucketReleased;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.TransferCompleted;
import io.faultline.model.quorum.Fixed;
import io.faultline.model.script.Confirm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Four partitions with 1000 entities each, in two buckets; every message takes 1 ms. Partitions
/// are failed by two reports, and a recovery takes 50, 100 and 75 ms.
class BucketsTest {

    private static final long TERM_2 = 1L << 32;

    private static BucketSettings bucketSettings(int count, int replicas) {
        return new BucketSettings(
                count, replicas, Optional.empty(), Optional.empty(), Duration.ofMinutes(1));
    }

    private static Settings settings(BucketSettings buckets) {
        return Settings.of(4)
                .with(Settings.network(new Constant(1e6), Probability.NEVER))
                .topology("buckets", Optional.of(buckets))
                .suspicion("policy", SuspicionPolicy.COUNTING);
    }

    private static Crash crash(int rank) {
        return new Crash(TestRun.partitions(rank), Selector.NOBODY);
    }

    @Test
    void replicasAreDistributedAcrossTheOtherShards() {
        assertThat(new TestRun(settings(bucketSettings(8, 2))).until(1).brief(BucketPlaced.class))
                .containsExactly(
                        "0 BucketPlaced 0 P0 [P1, P2] 500",
                        "0 BucketPlaced 1 P0 [P3, P1] 500",
                        "0 BucketPlaced 2 P1 [P3, P0] 500",
                        "0 BucketPlaced 3 P1 [P2, P3] 500",
                        "0 BucketPlaced 4 P2 [P1, P3] 500",
                        "0 BucketPlaced 5 P2 [P0, P1] 500",
                        "0 BucketPlaced 6 P3 [P0, P1] 500",
                        "0 BucketPlaced 7 P3 [P2, P0] 500");
    }

    @Test
    void aReplicaTakesOverABucketUntilItsOwnerReturns() {
        var run = runWithP1Crash(settings(bucketSettings(8, 1))).until(1000);
        assertThat(run.brief(BucketTaken.class, BucketReleased.class))
                .containsExactly(
                        "153 BucketTaken 2 P0 2 0",
                        "153 BucketTaken 3 P2 2 0",
                        "228 BucketReleased 2 P0 2",
                        "228 BucketReleased 3 P2 2",
                        "229 BucketTaken 2 P1 3 0",
                        "229 BucketTaken 3 P1 3 0");
        assertThat(run.brief(EntitiesMoved.class))
                .containsExactly(
                        "152 EntitiesMoved P1 P0 500",
                        "152 EntitiesMoved P1 P2 500",
                        "227 EntitiesMoved P0 P1 500",
                        "227 EntitiesMoved P2 P1 500");
    }

    private static TestRun runWithP1Crash(Settings settings) {
        return new TestRun(settings).at(0, crash(1)).twoReports(0, 1);
    }

    /// Without a replica there is nobody to take over: the owner serves them again, in no new
    /// epoch, when it is told how things stand.
    @Test
    void bucketsWithoutReplicasWaitForTheirOwner() {
        var run = runWithP1Crash(settings(bucketSettings(8, 0))).until(1000);
        assertThat(run.brief(BucketTaken.class, BucketReleased.class))
                .containsExactly("154 BucketTaken 2 P1 1 0", "154 BucketTaken 3 P1 1 0");
        assertThat(run.count(EntitiesMoved.class)).isZero();
    }

    /// The message that was sent at 152 is lost, and sent again 200, 400, 800 and 1600 ms later.
    @Test
    void anIsolatedOwnerKeepsServingReassignedBucketsUntilItIsNotified() {
        var run =
                new TestRun(settings(bucketSettings(8, 1)))
                        .during(0, 2000, new Isolation(node(1), Direction.BOTH, List.of()))
                        .twoReports(0, 1)
                        .until(10_000);
        assertThat(run.brief(BucketTaken.class, BucketReleased.class))
                .containsExactly(
                        "153 BucketTaken 2 P0 2 0",
                        "153 BucketTaken 3 P2 2 0",
                        "3153 BucketReleased 2 P1 1",
                        "3153 BucketReleased 3 P1 1",
                        "3156 BucketReleased 2 P0 2",
                        "3156 BucketReleased 3 P2 2",
                        "3157 BucketTaken 2 P1 3 0",
                        "3157 BucketTaken 3 P1 3 0");
    }

    /// P1 hears nothing of the coordinator until it owns its buckets again, by a new decision: what
    /// it served in between is out of date, so it waits until they are handed over.
    @Test
    void anOwnerThatMissedItsReplacementReacquiresItsBucketsInANewEpoch() {
        var run =
                new TestRun(settings(bucketSettings(8, 1)))
                        .during(
                                0,
                                1000,
                                new MessageLoss(
                                        new Probability(1),
                                        List.of(MessageKind.ASSIGN),
                                        Selector.of(new NodeId("coordinator")),
                                        node(1)))
                        .twoReports(0, 1)
                        .until(10_000);
        assertThat(run.brief(BucketTaken.class, BucketReleased.class))
                .containsExactly(
                        "153 BucketTaken 2 P0 2 0",
                        "153 BucketTaken 3 P2 2 0",
                        "228 BucketReleased 2 P0 2",
                        "228 BucketReleased 3 P2 2",
                        "229 BucketReleased 2 P1 1",
                        "229 BucketTaken 2 P1 3 0",
                        "229 BucketReleased 3 P1 1",
                        "229 BucketTaken 3 P1 3 0");
    }

    @Test
    void aBucketIsLostWithTheLastMachineThatHasACopy() {
        var run =
                new TestRun(settings(bucketSettings(8, 1)))
                        .at(10, new Wipe(node(1)))
                        .at(20, new Wipe(node(0)))
                        .until(1000);
        assertThat(run.brief(BucketLost.class))
                .containsExactly("20 BucketLost 0", "20 BucketLost 2");
    }

    /// P1 sends its writes at 400 and 800 ms.
    @Test
    void aLaggingReplicaTakesOverWithoutTheLatestWrites() {
        var lags =
                new BucketSettings(
                        8,
                        1,
                        Optional.empty(),
                        Optional.of(Duration.ofMillis(400)),
                        Duration.ofMinutes(1));
        var run = new TestRun(settings(lags)).at(1000, crash(1)).twoReports(1000, 1).until(1200);
        assertThat(run.brief(BucketTaken.class))
                .containsExactly("1153 BucketTaken 2 P0 2 353", "1153 BucketTaken 3 P2 2 353");
    }

    /// Nothing is sent to those who take over. Then P0 and P2 send 500 entities each, and P1 works
    /// on them for 2 s from when the first batches are there, which take 100 ms.
    @Test
    void transferringBucketsBackToTheirOwnerTakesTime() {
        var costs =
                new TransferSettings(
                        new Bytes(1000),
                        new Bandwidth(new Bytes(1_000_000)),
                        Duration.ofMillis(2),
                        100);
        var run =
                runWithP1Crash(
                                settings(bucketSettings(8, 1))
                                        .recovery("transfer", Optional.of(costs)))
                        .until(10_000);
        assertThat(run.brief(TransferCompleted.class))
                .containsExactly("2256 TransferCompleted P1 REBALANCING 1000 2104");
    }

    /// P1 stays away, so what it had is made on others after 2 s.
    @Test
    void aReplicaThatIsMissingForTooLongIsRecreatedOnAnotherShard() {
        var impatient =
                new BucketSettings(8, 1, Optional.empty(), Optional.empty(), Duration.ofSeconds(2));
        var run =
                new TestRun(settings(impatient))
                        .at(0, new Wipe(node(1)))
                        .twoReports(0, 1)
                        .until(10_000);
        assertThat(run.brief(BucketCopied.class))
                .containsExactly(
                        "2154 BucketCopied 0 P2",
                        "2154 BucketCopied 7 P2",
                        "2154 BucketCopied 2 P3",
                        "2154 BucketCopied 3 P3",
                        "2154 BucketCopied 5 P3");
    }

    /// P1 is gone, and P2 and P3 have taken its buckets over, when another controller gets the
    /// mandate. It finds nothing at P1 to give away, and what it decides later has higher epochs.
    @Test
    void aNewControllerLearnsBucketOwnershipFromTheShards() {
        var run =
                new TestRun(
                                settings(bucketSettings(8, 2))
                                        .protocol(
                                                "handlers",
                                                Map.of("B", new NodeId("n3")),
                                                "quorum",
                                                new Fixed(1)))
                        .at(0, new Wipe(node(1)))
                        .twoReports(0, 1)
                        .at(500, new Confirm(TestRun.partitions(1), Optional.of("B")))
                        .with(BucketsTest::scheduleTakeoverByControllerB)
                        .at(1100, new Confirm(TestRun.partitions(0), Optional.of("B")))
                        .until(2000);
        var byB =
                run.trace().stream()
                        .filter(entry -> Recovery.controllerOf(entry.actor()).equals("B"))
                        .filter(entry -> entry.what() instanceof EntitiesMoved)
                        .map(entry -> entry.what().toString())
                        .toList();
        assertThat(byB)
                .containsExactly(
                        "EntitiesMoved[from=P0, to=P2, entities=500]",
                        "EntitiesMoved[from=P0, to=P3, entities=500]",
                        "EntitiesMoved[from=P2, to=P0, entities=500]",
                        "EntitiesMoved[from=P3, to=P0, entities=500]");
        assertThat(run.trace().all(BucketTaken.class))
                .extracting(BucketTaken::epoch)
                .containsExactly(2L, 2L, TERM_2 + 1, TERM_2 + 1, TERM_2 + 2, TERM_2 + 2);
    }

    private static void scheduleTakeoverByControllerB(World world) {
        var b = (Coordinator) world.handler(Optional.of("B"));
        Kronos.after(1_000_000_000, Turn.TIMER.ofNobody(), () -> b.takeMandate(2));
    }

    private static Selector node(int number) {
        return Selector.of(new NodeId("n" + number));
    }

    private static TestRun runWithRandomFaults(long seed) {
        var random = new RandomStreams(seed).stream("faults");
        var settings =
                settings(bucketSettings(8, 1 + (int) (seed % 2)))
                        .with(Settings.network(new Uniform(1e6, 20e6), new Probability(0.05)))
                        .with(
                                new HeartbeatTimeout(
                                        Duration.ofMillis(500),
                                        Duration.ofSeconds(4),
                                        Duration.ofSeconds(6),
                                        Duration.ofMillis(100)))
                        .recovery("attempts", 20)
                        .protocol("quorum", new Fixed(1), "balancer", Optional.of(balancer()));
        var run = new TestRun(settings, seed);
        for (int fault = 0; fault < 6; fault++) {
            int at = random.nextInt(60_000);
            run.during(at, at + 1 + random.nextInt(12_000), faultByIndex(random.nextInt(12)));
        }
        run.during(
                0,
                60_000,
                new MessageDuplication(
                        new Probability(0.1),
                        1,
                        new Uniform(0, 3e9),
                        List.of(),
                        Selector.NOBODY,
                        Selector.NOBODY));
        return run.until(400_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 163, 238, 239, 309, 444, 568})
    @Tag("extended")
    void everySurvivingBucketEndsUpWithExactlyOneOwnerAfterRandomFaults(long seed) {
        var run = runWithRandomFaults(seed);
        var served = new TreeMap<Integer, List<PartitionId>>();
        var lost = new TreeSet<Integer>();
        var epochs = new HashMap<List<Long>, PartitionId>();
        for (var entry : run.trace()) {
            switch (entry.what()) {
                case BucketPlaced(var bucket, var owner, _, _) ->
                        served.put(bucket, new ArrayList<>(List.of(owner)));
                case BucketTaken(var bucket, var partition, var epoch, _) -> {
                    served.get(bucket).add(partition);
                    assertThat(epochs.merge(List.of((long) bucket, epoch), partition, (a, _) -> a))
                            .isEqualTo(partition);
                }
                case BucketReleased(var bucket, var partition, _) ->
                        assertThat(served.get(bucket).remove(partition)).isTrue();
                case NodeCrashed(var node) ->
                        served.values()
                                .forEach(all ->
                                        all.removeIf(p -> node.name().equals("n" + p.rank())));
                case BucketLost(var bucket) -> lost.add(bucket);
                default -> {}
            }
        }
        served.forEach((bucket, partitions) ->
                assertThat(partitions)
                        .as("bucket %s of %s, lost %s", bucket, served, lost)
                        .hasSize(lost.contains(bucket) ? 0 : 1));
        var replicas = new TreeMap<Integer, List<PartitionId>>();
        run.trace()
                .all(BucketAssigned.class)
                .forEach(it -> replicas.put(it.bucket(), it.replicas()));
        lost.forEach(replicas::remove);
        assertThat(replicas.values()).allMatch(all -> all.size() == 1 + (int) (seed % 2));
    }

    private static Fault faultByIndex(int number) {
        var node = node(number % 4);
        return switch (number / 4) {
            case 0 -> new Crash(List.of(), node);
            case 1 -> new Isolation(node, Direction.BOTH, List.of());
            default -> new Wipe(node);
        };
    }

    private static BalancerSettings balancer() {
        return new BalancerSettings(
                Duration.ofSeconds(2),
                0.1,
                10,
                Duration.ofSeconds(5),
                500,
                Exchange.HEAVIEST_TO_LIGHTEST);
    }
}
