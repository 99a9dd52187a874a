package io.faultline.model.detector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.random.Constant;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.Gossip.GossipStyle;
import io.faultline.model.detector.watch.Coordinator;
import io.faultline.model.detector.watch.FullMesh;
import io.faultline.model.detector.watch.Majority;
import io.faultline.model.detector.watch.Votes;
import io.faultline.model.detector.watch.Votes.VoteClock;
import io.faultline.model.detector.watch.Watch;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.FailureTrace;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.Outage;
import io.faultline.model.fault.PartialSplit;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.Observed.StatusChanged;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Questions every five seconds with as long for the answer, the third of which counts. All nodes
/// are in step, so P1 is asked at 60 s.
class ProbeTest {

    private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);
    private static final long FAULT_AT_MILLIS = 58_000;
    private static final Fault PROCESS_CRASH = new Crash(TestRun.partitions(1), Selector.NOBODY);
    private static final Fault MACHINE_LOSS =
            new FailureTrace(
                    List.of(new Outage(new NodeId("n1"), Duration.ZERO, Optional.empty())));

    private static Probe probeDetector(
            Watch watch, ClosedConnection closed, boolean secondOpinion) {
        return new Probe(
                FIVE_SECONDS,
                Pace.AFTER_QUESTION,
                FIVE_SECONDS,
                3,
                0,
                Duration.ZERO,
                watch,
                Optional.empty(),
                Duration.ZERO,
                closed,
                secondOpinion);
    }

    private static TestRun run(FailureDetector detector) {
        return new TestRun(Settings.of(5).with(detector));
    }

    /// How long after the fault P1 is taken to be in a state, in seconds.
    private static OptionalLong secondsUntilStatus(
            PartitionStatus status, FailureDetector detector, Fault how) {
        var run = run(detector).at(FAULT_AT_MILLIS, how).until(200_000);
        return run.trace().stream()
                .filter(seen ->
                        seen.what() instanceof StatusChanged change
                                && change.partition().equals(new PartitionId(1))
                                && change.to() == status)
                .mapToLong(seen -> Math.round((seen.time().nanos() / 1e6 - FAULT_AT_MILLIS) / 1e3))
                .findFirst();
    }

    private static OptionalLong secondsUntilFailed(FailureDetector detector, Fault how) {
        return secondsUntilStatus(PartitionStatus.FAILED, detector, how);
    }

    @Test
    void aRefusedProbeFailsWithoutWaitingForTheTimeout() {
        var patient = probeDetector(new Coordinator(), ClosedConnection.UNNOTICED, false);
        var refused = probeDetector(new Coordinator(), ClosedConnection.REFUSED, false);
        assertThat(secondsUntilFailed(patient, PROCESS_CRASH)).hasValue(17);
        assertThat(secondsUntilFailed(refused, PROCESS_CRASH)).hasValue(12);
        assertThat(secondsUntilFailed(refused, MACHINE_LOSS)).hasValue(17);
    }

    @Test
    void aClosedConnectionTriggersAProbe() {
        var once =
                new Probe(
                        FIVE_SECONDS,
                        Pace.AFTER_ANSWER,
                        FIVE_SECONDS,
                        1,
                        0,
                        Duration.ZERO,
                        new Coordinator(),
                        Optional.empty(),
                        Duration.ZERO,
                        ClosedConnection.ASKED,
                        false);
        assertThat(secondsUntilFailed(once, PROCESS_CRASH)).hasValue(5);
        assertThat(secondsUntilFailed(once, MACHINE_LOSS)).hasValue(7);
    }

    /// The last question takes twice as long, and two accuse P1 then.
    @Test
    void withASecondOpinionAnotherShardSendsTheLastProbeAndAlsoAccusesTheTarget() {
        var two = probeDetector(new FullMesh(2, Optional.empty()), ClosedConnection.REFUSED, true);
        assertThat(secondsUntilFailed(two, MACHINE_LOSS)).hasValue(22);
        assertThat(secondsUntilFailed(two, PROCESS_CRASH)).hasValue(12);
    }

    /// Only P0 and P1 do not reach each other.
    @Test
    void aShardThatAnswersTheSecondOpinionProbeIsNotSuspected() {
        var cut =
                new PartialSplit(
                        Selector.of(new NodeId("n0")), Selector.of(new NodeId("n1")), List.of());
        var alone =
                probeDetector(new FullMesh(1, Optional.empty()), ClosedConnection.UNNOTICED, false);
        var helped =
                probeDetector(new FullMesh(1, Optional.empty()), ClosedConnection.UNNOTICED, true);
        assertThat(run(alone).at(FAULT_AT_MILLIS, cut).until(200_000).brief(StatusChanged.class))
                .isNotEmpty();
        assertThat(run(helped).at(FAULT_AT_MILLIS, cut).until(200_000).brief(StatusChanged.class))
                .isEmpty();
    }

    @Test
    void aClosedConnectionCanRaiseASuspicionThatStillNeedsConfirmation() {
        var patient =
                RecordCopier.in(
                        probeDetector(
                                new FullMesh(2, Optional.empty()),
                                ClosedConnection.UNNOTICED,
                                false),
                        "confirm",
                        Duration.ofSeconds(60));
        var connections =
                new Connections(patient, Connections.Verdict.SUSPECTED, new Constant(3e9));
        assertThat(secondsUntilStatus(PartitionStatus.SUSPECTED, connections, PROCESS_CRASH))
                .hasValue(3);
        assertThat(secondsUntilFailed(connections, PROCESS_CRASH)).hasValue(63);
        assertThat(secondsUntilStatus(PartitionStatus.SUSPECTED, connections, MACHINE_LOSS))
                .hasValue(17);
        assertThat(secondsUntilFailed(connections, MACHINE_LOSS)).hasValue(77);
    }

    @Test
    void suspicionOnClosedConnectionsIsRejectedWithAGossipDetector() {
        assertThatThrownBy(() ->
                        new Connections(
                                new Gossip(1, GossipStyle.PUSH, timeoutDetector(), Members.NODES),
                                Connections.Verdict.SUSPECTED,
                                new Constant(0)))
                .hasMessageContaining(
                        "verdict: suspected requires silence to be a heartbeat or probe detector");
    }

    private static HeartbeatTimeout timeoutDetector() {
        return new HeartbeatTimeout(
                Duration.ofSeconds(1), FIVE_SECONDS, FIVE_SECONDS, Duration.ofMillis(100));
    }

    /// Watchers that have missed P1 learn of each other with the next question of one of them, and
    /// a minority does not convict it.
    @Test
    void votesPiggybackedOnProbesDeclareAFailureOnlyWithAMajority() {
        var votes =
                new Votes(
                        Duration.ofMinutes(1),
                        FIVE_SECONDS,
                        VoteClock.RECEIVER,
                        true,
                        new Constant(0),
                        Votes.Way.WITH_QUESTIONS);
        var probe =
                probeDetector(new Majority(Optional.of(votes)), ClosedConnection.UNNOTICED, false);
        assertThat(secondsUntilFailed(probe, MACHINE_LOSS).orElseThrow()).isBetween(17L, 22L);
        for (int cutOff : List.of(2, 3)) {
            var others = List.of(new NodeId("n0"), new NodeId("n2"), new NodeId("n3"));
            var cut =
                    new PartialSplit(
                            Selector.of(others.subList(0, cutOff)),
                            Selector.of(new NodeId("n1")),
                            List.of());
            assertThat(secondsUntilFailed(probe, cut).isPresent()).isEqualTo(cutOff == 3);
        }
    }
}
