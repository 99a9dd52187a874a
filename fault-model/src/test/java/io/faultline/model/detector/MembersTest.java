package io.faultline.model.detector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Probability;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.Gossip.GossipStyle;
import io.faultline.model.detector.swim.Order;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.Observed.StatusChanged;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Ten nodes are ten members, however many partitions are on them.
class MembersTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    static Stream<Function<Members, FailureDetector>> detectors() {
        return Stream.of(MembersTest::swim, MembersTest::gossip);
    }

    /// Members of views are nodes in any case.
    static Stream<Function<Members, FailureDetector>> detectorsAndViews() {
        return Stream.concat(detectors(), Stream.of(_ -> GroupOfViews.withTolerance(2)));
    }

    private static Swim swim(Members members) {
        return new Swim(
                SECOND,
                Duration.ofMillis(500),
                3,
                Order.SHUFFLED,
                4,
                Optional.empty(),
                Duration.ofMillis(200),
                3,
                new Counted(4),
                10,
                Duration.ZERO,
                members);
    }

    private static Gossip gossip(Members members) {
        var silence =
                new HeartbeatTimeout(
                        SECOND,
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(20),
                        Duration.ofMillis(100));
        return new Gossip(1, GossipStyle.PUSH_PULL, silence, members);
    }

    /// When partitions of n3 were declared failed, and how many at each time.
    private static TreeMap<Long, Integer> failureCountsByTime(
            FailureDetector detector, int partitions) {
        var settings =
                Settings.of(partitions)
                        .topology(
                                "nodes",
                                Optional.of(10),
                                "network",
                                Settings.network(Settings.millis(1), Probability.NEVER))
                        .with(detector);
        var run =
                new TestRun(settings.withoutMessages(), 1)
                        .at(20_300, new Crash(List.of(), Selector.of(new NodeId("n3"))))
                        .until(90_000);
        var times = new TreeMap<Long, Integer>();
        run.trace().stream()
                .filter(entry ->
                        entry.what() instanceof StatusChanged change
                                && change.to() == PartitionStatus.FAILED)
                .forEach(entry -> times.merge(entry.time().nanos() / 1_000_000, 1, Integer::sum));
        return times;
    }

    @ParameterizedTest
    @MethodSource("detectorsAndViews")
    void detectionTimeOfANodeDoesNotDependOnItsNumberOfShards(
            Function<Members, FailureDetector> detector) {
        var one = failureCountsByTime(detector.apply(Members.NODES), 10);
        var three = failureCountsByTime(detector.apply(Members.NODES), 30);
        assertThat(one.values()).containsExactly(1);
        assertThat(three.values()).containsExactly(3);
        assertThat(three.keySet()).isEqualTo(one.keySet());
    }

    @ParameterizedTest
    @MethodSource("detectors")
    void shardsThatAreSeparateMembersAreDeclaredFailedAtDifferentTimes(
            Function<Members, FailureDetector> detector) {
        assertThat(failureCountsByTime(detector.apply(Members.PARTITIONS), 30))
                .hasSizeGreaterThan(1);
    }
}
