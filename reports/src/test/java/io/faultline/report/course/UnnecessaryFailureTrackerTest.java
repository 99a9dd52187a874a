package io.faultline.report.course;

import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.P2;
import static io.faultline.report.TraceBuilder.failed;
import static io.faultline.report.TraceBuilder.healed;
import static io.faultline.report.TraceBuilder.suspected;
import static io.faultline.report.TraceBuilder.trusted;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.ActionTaken;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.EscalationCause;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// A failure is unnecessary if the partition was out, and was back by itself before its recovery
/// had helped.
class UnnecessaryFailureTrackerTest {

    private static final PartitionDown SHARD_DOWN = new PartitionDown(P1, DownCause.PAUSED);
    private static final FaultHealed FAULT_HEALED = new FaultHealed(0, "pause", 1);
    private static final PartitionUp SHARD_UP = new PartitionUp(P1);
    private static final Observation DECLARED_FAILED = failed(P1, StatusReason.HEARTBEAT_MISS);

    @Test
    void aFailureIsUnnecessaryIfTheShardReturnsDuringItsRecovery() {
        var trace =
                declaredFailedTrace()
                        .at(400, phaseEntered(RecoveryPhase.REDISTRIBUTING))
                        .at(500, FAULT_HEALED, SHARD_UP)
                        .build();

        assertThat(unnecessaryFailureMillis(trace)).containsExactly(300L);
    }

    @Test
    void aFailureIsUnnecessaryIfTheShardReturnsAfterEscalationOrAFailedAttempt() {
        assertThat(
                        unnecessaryFailureMillis(
                                declaredFailedTrace()
                                        .at(300, new Escalated(P1, EscalationCause.QUORUM_LOST))
                                        .at(60_000, FAULT_HEALED, SHARD_UP)
                                        .build()))
                .containsExactly(300L);
        assertThat(
                        unnecessaryFailureMillis(
                                declaredFailedTrace()
                                        .at(400, attemptFinished(false))
                                        .at(500, FAULT_HEALED, SHARD_UP)
                                        .build()))
                .containsExactly(300L);
    }

    @Test
    void aFailureIsNecessaryIfItsRecoverySucceeds() {
        assertThat(
                        unnecessaryFailureMillis(
                                declaredFailedTrace()
                                        .at(400, attemptFinished(true))
                                        .at(500, FAULT_HEALED, SHARD_UP)
                                        .build()))
                .isEmpty();
    }

    @Test
    void aFailureIsNecessaryIfAFailedAttemptMovedTheEntitiesToOtherShards() {
        var moved = declaredFailedTrace().at(400, new EntitiesMoved(P1, P2, 1000));

        assertThat(
                        unnecessaryFailureMillis(
                                moved.at(500, attemptFinished(false))
                                        .at(600, FAULT_HEALED, SHARD_UP)
                                        .build()))
                .isEmpty();
    }

    /// Operations are refused until the attempt is over.
    @Test
    void aFailureIsUnnecessaryIfTheShardReturnsBeforeItsMovedEntitiesAreServed() {
        var moved = declaredFailedTrace().at(400, new EntitiesMoved(P1, P2, 1000));

        assertThat(
                        unnecessaryFailureMillis(
                                moved.at(500, FAULT_HEALED, SHARD_UP)
                                        .at(600, attemptFinished(true))
                                        .build()))
                .containsExactly(300L);
    }

    @Test
    void aRestartByARecoveryOrAnOperatorDoesNotMakeAFailureUnnecessary() {
        var restarted = new NodeRestarted(new NodeId("n1"), 2);
        var neighbour = new PhaseEntered(P2, RecoveryPhase.COMPLETE, 1);
        var operator = new ActionTaken(0, "operator-heal", "");

        assertThat(
                        unnecessaryFailureMillis(
                                declaredFailedTrace()
                                        .at(500, neighbour, restarted, SHARD_UP)
                                        .build()))
                .isEmpty();
        assertThat(
                        unnecessaryFailureMillis(
                                declaredFailedTrace()
                                        .at(500, operator, restarted, SHARD_UP)
                                        .build()))
                .isEmpty();
        assertThat(
                        unnecessaryFailureMillis(
                                declaredFailedTrace()
                                        .at(500, neighbour, FAULT_HEALED, restarted, SHARD_UP)
                                        .build()))
                .containsExactly(300L);
    }

    @Test
    void aSuspicionThatIsWithdrawnIsNoFailure() {
        var trace =
                new TraceBuilder()
                        .at(100, SHARD_DOWN)
                        .at(200, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(300, trusted(P1))
                        .at(500, FAULT_HEALED, SHARD_UP)
                        .build();

        assertThat(unnecessaryFailureMillis(trace)).isEmpty();
    }

    @Test
    void aFalsePositiveDoesNotCountAsAnUnnecessaryFailure() {
        var trace =
                new TraceBuilder()
                        .at(200, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(300, DECLARED_FAILED)
                        .at(400, SHARD_DOWN)
                        .at(500, FAULT_HEALED, SHARD_UP)
                        .build();

        assertThat(unnecessaryFailureMillis(trace)).isEmpty();
    }

    @Test
    void eachFailureOfAShardIsClassifiedIndependently() {
        var trace =
                declaredFailedTrace()
                        .at(400, new EntitiesMoved(P1, P2, 1000))
                        .at(500, attemptFinished(false), healed(P1, StatusReason.OPERATOR))
                        .at(600, suspected(P1, StatusReason.HEARTBEAT_MISS), DECLARED_FAILED)
                        .at(700, attemptFinished(false))
                        .at(800, FAULT_HEALED, SHARD_UP)
                        .at(900, SHARD_DOWN)
                        .at(1000, FAULT_HEALED, SHARD_UP)
                        .build();

        assertThat(unnecessaryFailureMillis(trace)).containsExactly(600L);
    }

    /// P1 is out, and declared failed at 300 ms.
    private static TraceBuilder declaredFailedTrace() {
        return new TraceBuilder()
                .at(100, SHARD_DOWN)
                .at(200, suspected(P1, StatusReason.HEARTBEAT_MISS))
                .at(300, DECLARED_FAILED);
    }

    private static PhaseEntered phaseEntered(RecoveryPhase phase) {
        return new PhaseEntered(P1, phase, 1);
    }

    private static AttemptFinished attemptFinished(boolean succeeded) {
        return new AttemptFinished(P1, 1, succeeded, false);
    }

    /// When failures were declared that turn out to be unnecessary, in milliseconds.
    private static List<Long> unnecessaryFailureMillis(Trace trace) {
        var course = new Course(trace);
        var found = new ArrayList<Long>();
        course.unnecessaryFailures()
                .onUnnecessaryFailure(
                        (_, declared) -> found.add(declared.time().nanos() / 1_000_000));
        course.read();
        return found;
    }
}
