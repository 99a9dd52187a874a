package io.faultline.model.detector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.random.Constant;
import io.faultline.model.ClockStep;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.watch.FullMesh;
import io.faultline.model.detector.watch.Majority;
import io.faultline.model.detector.watch.Votes;
import io.faultline.model.detector.watch.Votes.VoteClock;
import io.faultline.model.detector.watch.Watch;
import io.faultline.model.fault.ClockSkew;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.MessageHold;
import io.faultline.model.fault.Selector;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.StatusChanged;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Accusations that count for half a minute, and are repeated every five seconds. Heartbeats come
/// once a second, and two of silence are suspicious.
class VotesTest {

    private static Optional<Votes> voteSettings(VoteClock clock) {
        return Optional.of(
                new Votes(
                        Duration.ofSeconds(30),
                        Duration.ofSeconds(5),
                        clock,
                        true,
                        new Constant(0),
                        Votes.Way.ALONE));
    }

    private static TestRun run(Watch watch) {
        return new TestRun(
                Settings.of(5)
                        .with(
                                new HeartbeatTimeout(
                                        Duration.ofSeconds(1),
                                        Duration.ofSeconds(2),
                                        Duration.ofSeconds(2),
                                        Duration.ofMillis(100),
                                        watch)));
    }

    private static MessageHold messageHold(MessageKind kind, Selector from, Selector to) {
        return new MessageHold(Optional.empty(), List.of(kind), from, to);
    }

    private static Selector node(int number) {
        return Selector.of(new NodeId("n" + number));
    }

    private static List<String> failureDeclarations(TestRun run) {
        return run.brief(seen ->
                seen instanceof StatusChanged change && change.to() == PartitionStatus.FAILED);
    }

    /// Two watchers miss heartbeats of P1 at different times. The first one has taken its
    /// accusation back long ago, but that is held up.
    private static TestRun runWithStaleAccusation(Watch watch) {
        return run(watch)
                .during(10_500, 14_500, messageHold(MessageKind.HEARTBEAT, node(1), node(2)))
                .during(
                        13_500,
                        90_000,
                        messageHold(MessageKind.TESTIMONY, node(2), Selector.NOBODY))
                .during(60_500, 64_500, messageHold(MessageKind.HEARTBEAT, node(1), node(3)))
                .until(80_000);
    }

    @Test
    void anExpiredAccusationDoesNotCountTowardsAFailure() {
        assertThat(failureDeclarations(runWithStaleAccusation(new FullMesh(2, Optional.empty()))))
                .hasSize(1);
        assertThat(
                        failureDeclarations(
                                runWithStaleAccusation(
                                        new FullMesh(2, voteSettings(VoteClock.RECEIVER)))))
                .isEmpty();
    }

    @Test
    void aCrashedShardIsDeclaredFailedByAMajorityVote() {
        var crash = new Crash(TestRun.partitions(1), Selector.NOBODY);
        for (var clock : VoteClock.values()) {
            var run = run(new Majority(voteSettings(clock))).at(10_500, crash).until(200_000);
            assertThat(failureDeclarations(run)).first().asString().startsWith("12");
        }
    }

    /// Of four watchers two are cut off from P1: that is no majority of five.
    @Test
    void aMinorityOfVotesCannotDeclareAShardFailed() {
        for (int accusers : List.of(2, 3)) {
            var run = run(new Majority(voteSettings(VoteClock.RECEIVER)));
            for (int watcher = 2; watcher < 2 + accusers && watcher < 5; watcher++) {
                run.during(
                        10_500, 30_500, messageHold(MessageKind.HEARTBEAT, node(1), node(watcher)));
            }
            assertThat(failureDeclarations(run.until(30_000)).isEmpty()).isEqualTo(accusers < 3);
        }
    }

    /// The votes of all watchers seem to be a minute old when they arrive. By the receiver's clock
    /// they are new.
    @Test
    void clockSkewInvalidatesVotesTimestampedByTheSender() {
        var crash = new Crash(TestRun.partitions(1), Selector.NOBODY);
        var others =
                Selector.of(
                        List.of(
                                new NodeId("n0"),
                                new NodeId("n2"),
                                new NodeId("n3"),
                                new NodeId("n4")));
        var late = new ClockSkew(others, new ClockStep(-60_000_000_000L));
        var dated =
                run(new Majority(voteSettings(VoteClock.WATCHER)))
                        .at(5_000, late)
                        .at(10_500, crash);
        assertThat(failureDeclarations(dated.until(100_000))).isEmpty();
        var timed =
                run(new Majority(voteSettings(VoteClock.RECEIVER)))
                        .at(5_000, late)
                        .at(10_500, crash);
        assertThat(failureDeclarations(timed.until(100_000))).isNotEmpty();
    }
}
