package io.faultline.report.invariant;

import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.P2;
import static io.faultline.report.invariant.Invariants.LIVE_OWNERS;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Observation;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

import java.util.List;

/// Who may be given entities while it is being recovered.
class LiveOwnersTest {

    private static final PhaseEntered REBALANCING =
            new PhaseEntered(P2, RecoveryPhase.REBALANCING, 1);
    private static final EntitiesMoved ENTITIES_MOVED_BACK = new EntitiesMoved(P1, P2, 500);
    private static final StatusChanged RECOVERED =
            new StatusChanged(
                    P2, PartitionStatus.FAILED, PartitionStatus.HEALTHY, StatusReason.RECOVERED);

    private static List<String> violations(Observation... observations) {
        var trace = new TraceBuilder().place(3).at(100, observations).build();
        return LIVE_OWNERS.check(trace, null).stream().map(Violation::sentence).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"CRASHED", "STOPPED"})
    void aCrashedOrStoppedShardMayReceiveEntitiesBeforeItsNodeRestarts(DownCause cause) {
        assertThat(
                        violations(
                                new PartitionDown(P2, cause),
                                REBALANCING,
                                ENTITIES_MOVED_BACK,
                                new PartitionUp(P2),
                                RECOVERED))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            names = {"CRASHED", "STOPPED"},
            mode = Mode.EXCLUDE)
    void movingEntitiesToAnUnreachableShardIsAViolation(DownCause cause) {
        assertThat(violations(new PartitionDown(P2, cause), REBALANCING, ENTITIES_MOVED_BACK))
                .containsExactly("500 entities of P1 moved to P2, which is down");
    }

    @Test
    void aShardThatIsReachableAgainMayReceiveEntities() {
        assertThat(
                        violations(
                                new PartitionDown(P2, DownCause.CUT_OFF),
                                new PartitionUp(P2),
                                REBALANCING,
                                ENTITIES_MOVED_BACK))
                .isEmpty();
    }

    /// It is cut off as well, so to start it has changed nothing.
    @Test
    void aShardThatReceivedEntitiesMustBeUpWhenItIsMarkedRecovered() {
        assertThat(
                        violations(
                                new PartitionDown(P2, DownCause.CRASHED),
                                REBALANCING,
                                ENTITIES_MOVED_BACK,
                                RECOVERED))
                .containsExactly(
                        "P2 was assigned entities and marked recovered, but is still unreachable");
    }
}
