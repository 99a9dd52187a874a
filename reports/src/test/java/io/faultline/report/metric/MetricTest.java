package io.faultline.report.metric;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.P2;
import static io.faultline.report.TraceBuilder.failed;
import static io.faultline.report.TraceBuilder.healed;
import static io.faultline.report.TraceBuilder.span;
import static io.faultline.report.TraceBuilder.suspected;
import static io.faultline.report.TraceBuilder.trusted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.monitor.AlertRule;
import io.faultline.model.monitor.HealthLevel;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.BucketObserved.BucketAssigned;
import io.faultline.model.observation.BucketObserved.BucketLost;
import io.faultline.model.observation.BucketObserved.BucketPlaced;
import io.faultline.model.observation.BucketObserved.BucketReleased;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.model.observation.CheckpointObserved.CheckpointAborted;
import io.faultline.model.observation.CheckpointObserved.CheckpointBegun;
import io.faultline.model.observation.CheckpointObserved.CheckpointFailure;
import io.faultline.model.observation.CheckpointObserved.CheckpointWritten;
import io.faultline.model.observation.CheckpointObserved.StateRestored;
import io.faultline.model.observation.DiskObserved;
import io.faultline.model.observation.ElectionObserved.EntryCommitted;
import io.faultline.model.observation.ElectionObserved.LeaderReady;
import io.faultline.model.observation.JobObserved.JobStarted;
import io.faultline.model.observation.JobObserved.JobStopped;
import io.faultline.model.observation.LockstepObserved.SliceAwaited;
import io.faultline.model.observation.MemberObserved.Brake;
import io.faultline.model.observation.MemberObserved.Comeback;
import io.faultline.model.observation.MemberObserved.MemberReturned;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.observation.MemberObserved.RecoveryHeldBack;
import io.faultline.model.observation.MemberObserved.SelfStopCause;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.MigrationObserved.AbortCause;
import io.faultline.model.observation.MigrationObserved.MigrationAborted;
import io.faultline.model.observation.MigrationObserved.MigrationFinished;
import io.faultline.model.observation.MigrationObserved.MigrationOutcome;
import io.faultline.model.observation.MigrationObserved.MigrationPromised;
import io.faultline.model.observation.MigrationObserved.MigrationSettled;
import io.faultline.model.observation.Observed.ActionTaken;
import io.faultline.model.observation.Observed.AlertFired;
import io.faultline.model.observation.Observed.AlertRaised;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.Drained;
import io.faultline.model.observation.Observed.DropCause;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.EscalationCause;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.HandlerPlaced;
import io.faultline.model.observation.Observed.HandlersMet;
import io.faultline.model.observation.Observed.HandlersParted;
import io.faultline.model.observation.Observed.HealthSampled;
import io.faultline.model.observation.Observed.LateHeartbeat;
import io.faultline.model.observation.Observed.Livelock;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationLost;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.PauseTimedOut;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.Quiesced;
import io.faultline.model.observation.Observed.QuorumJudged;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.model.observation.Observed.QuorumRestored;
import io.faultline.model.observation.Observed.RejoinAsked;
import io.faultline.model.observation.Observed.ReportKind;
import io.faultline.model.observation.Observed.Reported;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.RetryScheduled;
import io.faultline.model.observation.Observed.RoundBroken;
import io.faultline.model.observation.Observed.RoundCompleted;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.observation.PeerObserved;
import io.faultline.model.observation.PeerObserved.CatchUpBy;
import io.faultline.model.observation.PeerObserved.IncidentFound;
import io.faultline.model.observation.PeerObserved.IncidentGivenUp;
import io.faultline.model.observation.PeerObserved.IncidentSolved;
import io.faultline.model.observation.PeerObserved.LogCaughtUp;
import io.faultline.model.observation.PeerObserved.PeersExcluded;
import io.faultline.model.observation.PeerObserved.PeersReadmitted;
import io.faultline.model.observation.PeerObserved.Remedy;
import io.faultline.model.observation.PeerObserved.RemedyFailed;
import io.faultline.model.observation.PeerObserved.Trouble;
import io.faultline.model.observation.PredictionObserved.FailureAvoided;
import io.faultline.model.observation.PredictionObserved.FailureMissed;
import io.faultline.model.observation.PredictionObserved.MoveBegun;
import io.faultline.model.observation.PredictionObserved.MoveFinished;
import io.faultline.model.observation.ReplicaObserved.KeyLost;
import io.faultline.model.observation.ReplicaObserved.KeyRead;
import io.faultline.model.observation.ReplicaObserved.KeyWritten;
import io.faultline.model.observation.ReplicaObserved.ReadFailed;
import io.faultline.model.observation.ReplicaObserved.VersionStored;
import io.faultline.model.observation.ReplicaObserved.WriteFailed;
import io.faultline.model.observation.RequestObserved.AnswerUnwanted;
import io.faultline.model.observation.RequestObserved.BreakerChanged;
import io.faultline.model.observation.RequestObserved.BreakerState;
import io.faultline.model.observation.RequestObserved.FailureCause;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.model.observation.RequestObserved.RequestShed;
import io.faultline.model.observation.RequestObserved.ShedCause;
import io.faultline.model.observation.SocketObserved.MessagesArrived;
import io.faultline.model.observation.ViewObserved.ViewInstalled;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.TraceBuilder;
import io.faultline.report.diagnosis.Reigns;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

class MetricTest {

    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final PartitionDown CRASH = new PartitionDown(P1, DownCause.CRASHED);

    /// A metric, a trace, and the samples in milliseconds or the count that it must find.
    record Example(Metric metric, Trace trace, double... expected) {
        @Override
        public String toString() {
            return metric.key() + " = " + Arrays.toString(expected);
        }
    }

    static Stream<Example> examples() {
        var crash =
                new TraceBuilder()
                        .at(100, CRASH)
                        .at(2200, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(5200, failed(P1, StatusReason.HEARTBEAT_MISS))
                        .at(5400, attempt(P1, 1, false))
                        .at(5900, attempt(P1, 2, true))
                        .at(5900, new PartitionUp(P1), healed(P1, StatusReason.RECOVERED))
                        .build();
        var falseAlarm =
                new TraceBuilder()
                        .at(100, suspected(P1, StatusReason.HEARTBEAT_MISS), trusted(P1))
                        .at(200, suspected(P1, StatusReason.BARRIER_TIMEOUT))
                        .at(300, failed(P1, StatusReason.CONFIRMED))
                        .build();
        var mistakes =
                new TraceBuilder()
                        .place(2)
                        .at(1000, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(1300, trusted(P1))
                        .at(2000, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        // Now it comes true.
                        .at(2700, CRASH)
                        .at(4000, new Livelock(0))
                        .build();
        var stall =
                new TraceBuilder()
                        .at(100, new PartitionDown(P1, DownCause.PAUSED))
                        .at(500, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(1000, failed(P1, StatusReason.HEARTBEAT_MISS))
                        .at(1100, new FaultHealed(0, "pause", 1), new PartitionUp(P1))
                        .build();
        var recovery =
                new TraceBuilder()
                        .place(2)
                        .at(1000, failed(P1, StatusReason.HEARTBEAT_MISS))
                        .at(2000, healed(P1, StatusReason.RECOVERED), new Paused())
                        .at(2500, new Resumed(span(500)))
                        .at(4000, new Livelock(0))
                        .build();
        var phases =
                new TraceBuilder()
                        .at(0, new PhaseEntered(P1, RecoveryPhase.DETECTING, 1))
                        .at(50, new PhaseEntered(P1, RecoveryPhase.REDISTRIBUTING, 1))
                        .at(150, new PhaseEntered(P1, RecoveryPhase.REBALANCING, 1))
                        .at(225, new PhaseEntered(P1, RecoveryPhase.VALIDATING, 1))
                        .at(250, new PhaseEntered(P1, RecoveryPhase.FAILED, 1))
                        .build();
        return Stream.of(
                new Example(Metrics.ORPHANED_TIME, buckets(), 900, 5000),
                new Example(Metrics.STALE_TIME, buckets(), 1500),
                new Example(Metrics.UNDER_REPLICATED_TIME, buckets(), 2500),
                // P1 has what was written until 1700, and P0 was written to until 1900.
                new Example(Metrics.WRITES_LOST, buckets(), 200),
                new Example(Metrics.BUCKETS_LOST, buckets(), 1),
                new Example(Metrics.STATE_LOST, checkpoints(), 300),
                new Example(Metrics.RESTORE_TIME, checkpoints(), 900),
                new Example(Metrics.CHECKPOINT_DURATION, checkpoints(), 100),
                new Example(Metrics.CHECKPOINTS_ABORTED, checkpoints(), 1),
                new Example(Metrics.CHECKPOINTS, checkpoints(), 1),
                new Example(Metrics.WRITE_LATENCY, replicas(), 20),
                new Example(Metrics.READ_LATENCY, replicas(), 30, 40),
                new Example(Metrics.REPLICATION_LAG, replicas(), 10),
                new Example(Metrics.READ_STALENESS, replicas(), 500),
                new Example(Metrics.READS_STALE, replicas(), 1),
                new Example(Metrics.WRITES_FAILED, replicas(), 1),
                new Example(Metrics.READS_FAILED, replicas(), 2),
                new Example(Metrics.KEYS_LOST, replicas(), 1),
                new Example(Metrics.BUCKETS_DUPLICATED, buckets(), 1),
                // P1 is in doubt from 20 to 60 and from 500 to the end.
                new Example(Metrics.IN_DOUBT_TIME, migrations(), 40, 500),
                new Example(Metrics.MIGRATION_LATENCY, migrations(), 80),
                new Example(Metrics.MIGRATIONS_COMPLETED, migrations(), 1),
                new Example(Metrics.MIGRATIONS_ABORTED, migrations(), 1),
                one(
                        Metrics.INCIDENT_DURATION,
                        new IncidentSolved(N0, 1, Remedy.MAJORITY_RULE, span(500)),
                        500),
                one(
                        Metrics.INCIDENTS,
                        new IncidentFound(N0, 1, Trouble.CRASH, List.of(N1), 3, 4),
                        1),
                one(Metrics.INCIDENTS_GIVEN_UP, new IncidentGivenUp(N0, 1), 1),
                one(Metrics.REMEDIES_FAILED, new RemedyFailed(N0, 1, Remedy.WAIT_FOR_HEAL), 1),
                new Example(Metrics.JOB_DOWNTIME, jobs(), 100, 300),
                new Example(Metrics.FAILURES_AVOIDED, predictions(), 1),
                // n1 moved twice, and its machine failed once; n0 moved for nothing.
                new Example(Metrics.WASTED_MOVES, predictions(), 2),
                new Example(Metrics.PREDICTION_ACCURACY, predictions(), 1.0 / 4),
                new Example(Metrics.PREDICTION_PRECISION, predictions(), 1.0 / 3),
                new Example(Metrics.PREDICTION_RECALL, predictions(), 1.0 / 2),
                new Example(Metrics.PREDICTION_LEAD, predictions(), 150),
                one(Metrics.COMMIT_LATENCY, new EntryCommitted(N0, 1, 1, span(20)), 20),
                new Example(Metrics.COMMIT_GAP, commits(), 300, 500),
                new Example(
                        Metrics.MESSAGE_DELAY,
                        new TraceBuilder()
                                .at(50, new MessagesArrived(MessageKind.TCP, N0, N1, 3, span(20)))
                                .build(),
                        20,
                        20,
                        20),
                one(
                        Metrics.MESSAGES_DELIVERED,
                        new MessagesArrived(MessageKind.TCP, N0, N1, 3, span(20)),
                        3),
                one(
                        Metrics.ANSWERS_FORGOTTEN,
                        new DiskObserved.AnswersForgotten(N0, "votes", 3),
                        3),
                // N0 and N1 go on without each other from 1 s to 4 s, and N1 once more at the end.
                new Example(Metrics.RIVAL_MAJORITIES, rivals(), 2000),
                new Example(Metrics.SEPARATION_DURATION, rivals(), 1000, 2000, 3000),
                new Example(Metrics.RIVAL_MAJORITIES, oneSideGoesOn()),
                new Example(Metrics.SEPARATION_DURATION, oneSideGoesOn(), 500),
                // N1 finds out what is true, and N0 what is not.
                new Example(Metrics.FALSE_INCIDENTS, incidents(), 1),
                new Example(Metrics.REMEDY_SUCCESS_RATE, incidents(), 0.5),
                // Two peers take operations 11 to 15 back, and one of them 16, too.
                new Example(Metrics.OPERATIONS_DISCARDED, discards(), 6),
                new Example(Metrics.OPERATIONS_DISCARDED, rivals(), 0),
                one(
                        Metrics.CATCH_UP_DURATION,
                        new LogCaughtUp(N0, N1, CatchUpBy.OPERATIONS, 3, 3, span(20)),
                        20),
                one(Metrics.SLICE_WAIT, new SliceAwaited(P1, 3, span(30), List.of()), 30),
                one(Metrics.SLICES_INCOMPLETE, new SliceAwaited(P1, 3, span(30), List.of(P0)), 1),
                new Example(Metrics.SUSPICION_LATENCY, crash, 2100),
                new Example(Metrics.PERMANENT_SUSPICION_LATENCY, crash, 2100),
                new Example(Metrics.DETECTION_LATENCY, crash, 5100),
                new Example(Metrics.CONFIRMATION_LATENCY, crash, 3000),
                new Example(Metrics.RECOVERY_LATENCY, crash, 700),
                new Example(Metrics.PEAK_UNHEALTHY, crash, 1),
                new Example(Metrics.MISTAKE_DURATION, crash),
                new Example(Metrics.MISTAKE_DURATION, mistakes, 300, 700),
                new Example(Metrics.MISTAKE_RECURRENCE, mistakes, 1000),
                // Of 4 s each, P1 is not healthy for 0.3 s and then for 2 s.
                new Example(Metrics.HEALTH_RATIO, mistakes, 5.7 / 8),
                // P1 is up for 2.7 s, and distrusted for 1 s of them.
                new Example(Metrics.QUERY_ACCURACY, mistakes, 5.7 / 6.7),
                // Two mistakes in 6.7 s.
                new Example(Metrics.MISTAKE_RATE, mistakes, 2.0 / 6_700_000 * 86_400e6),
                // P1 is down from 2.7 s on.
                new Example(Metrics.UNAVAILABILITY, mistakes, 1.3 / 8),
                // P1 is declared failed for 1 s of 4, and both are paused for half of the next.
                new Example(Metrics.UNAVAILABILITY, recovery, 2.0 / 8),
                new Example(Metrics.PHASE_DETECTING, phases, 50),
                new Example(Metrics.PHASE_REDISTRIBUTING, phases, 100),
                new Example(Metrics.PHASE_REBALANCING, phases, 75),
                new Example(Metrics.PHASE_VALIDATING, phases, 25),
                new Example(Metrics.FAILURES, crash, 1),
                new Example(Metrics.FALSE_SUSPICIONS, crash, 0),
                new Example(Metrics.FALSE_FAILURES, crash, 0),
                new Example(Metrics.FALSE_FAILURES, stall, 0),
                new Example(Metrics.UNNECESSARY_FAILURES, stall, 1),
                new Example(Metrics.UNNECESSARY_FAILURES, crash, 0),
                new Example(Metrics.NEEDLESS_FAILOVERS, stall, 1),
                new Example(Metrics.NEEDLESS_FAILOVERS, falseAlarm, 1),
                new Example(Metrics.NEEDLESS_FAILOVERS, crash, 0),
                new Example(Metrics.ATTEMPTS, crash, 2),
                new Example(Metrics.SUCCESSES, crash, 1),
                new Example(Metrics.RECOVERY_SUCCESS_RATE, crash, 0.5),
                new Example(Metrics.SUSPICION_LATENCY, falseAlarm),
                new Example(Metrics.DETECTION_LATENCY, falseAlarm),
                new Example(Metrics.FALSE_SUSPICIONS, falseAlarm, 2),
                new Example(Metrics.FALSE_FAILURES, falseAlarm, 1),
                new Example(Metrics.UNNECESSARY_FAILURES, falseAlarm, 0),
                new Example(Metrics.PERMANENT_SUSPICION_LATENCY, falseAlarm),
                one(Metrics.LOCK_WAIT, new LockGranted(P1, span(225)), 225),
                one(Metrics.PAUSE_DURATION, new Resumed(span(30)), 30),
                one(Metrics.BARRIER_COMPLETION, new RoundCompleted(1, span(12), P1), 12),
                one(
                        Metrics.MESSAGE_DELAY,
                        new MessageDelivered(MessageKind.HEARTBEAT, N0, N1, span(2)),
                        2),
                one(Metrics.OPERATION_LATENCY, new OperationCompleted(P1, span(7)), 7),
                one(Metrics.DRAIN_TIME, new Quiesced(span(4)), 4),
                one(Metrics.PAUSE_TIMEOUTS, new PauseTimedOut(1), 1),
                one(Metrics.RETRIES, new RetryScheduled(P1, 1, span(100)), 1),
                one(Metrics.INCONSISTENT_RECOVERIES, new AttemptFinished(P1, 1, true, true), 1),
                one(Metrics.INCONSISTENT_RECOVERIES, new AttemptFinished(P1, 1, true, false), 0),
                one(Metrics.ROUNDS_COMPLETED, new RoundCompleted(1, span(12), P1), 1),
                one(Metrics.ROUNDS_BROKEN, new RoundBroken(1, List.of(P1)), 1),
                new Example(Metrics.PEAK_QUEUE_DEPTH, queues(), 2),
                one(Metrics.QUEUED, new io.faultline.model.observation.Observed.Queued(P1, 1), 1),
                one(Metrics.ESCALATIONS, new Escalated(P1, EscalationCause.QUORUM_LOST), 1),
                one(Metrics.QUORUM_LOSSES, new QuorumJudged(P1, 3, 1, 0, 3), 1),
                one(Metrics.QUORUM_LOSSES, new QuorumJudged(P1, 2, 1, 1, 3), 0),
                one(Metrics.LATE_HEARTBEATS, new LateHeartbeat(P1), 1),
                one(Metrics.PAUSES, new Paused(), 1),
                one(
                        Metrics.MESSAGES_DELIVERED,
                        new MessageDelivered(MessageKind.HEARTBEAT, N0, N1, span(2)),
                        1),
                one(
                        Metrics.MESSAGES_DROPPED,
                        new MessageDropped(MessageKind.HEARTBEAT, N0, N1, DropCause.LOSS),
                        1),
                one(Metrics.OPERATIONS_COMPLETED, new OperationCompleted(P1, span(7)), 1),
                one(Metrics.OPERATIONS_REJECTED, new OperationRejected(P1), 1),
                one(Metrics.OPERATIONS_LOST, new OperationLost(P1), 1),
                one(Metrics.ALERTS, new AlertFired(AlertRule.FAILED), 1),
                new Example(Metrics.DUAL_PRIMARY, split().build(), 2000),
                new Example(Metrics.CONFLICTING_RECOVERIES, split().build(), 2),
                new Example(Metrics.VIEW_DISAGREEMENT, split().build(), 1),
                one(Metrics.REJOINS, new RejoinAsked(P0, P1, 1), 1),
                // The leader is cut off at 1 s, and goes on to believe that it leads.
                new Example(Metrics.LEADERLESS_DURATION, reigns(), 2500),
                new Example(Metrics.ELECTIONS, reigns(), 3),
                new Example(Metrics.FAILED_ELECTIONS, reigns(), 1),
                new Example(Metrics.LEADER_CHANGES, reigns(), 1),
                new Example(
                        Metrics.VIEW_DURATION,
                        new TraceBuilder()
                                .at(1000, view(N0, 2))
                                .at(1100, view(N1, 2))
                                .at(1500, view(N1, 3))
                                .at(1600, view(N0, 3))
                                .build(),
                        500,
                        1000),
                new Example(Metrics.TERMS, reigns(), 3),
                one(Metrics.HANDOVER_DURATION, new LeaderReady(N0, 2, span(30)), 30),
                new Example(Metrics.SELF_STOPS, stops(), 2),
                new Example(Metrics.ABSENCE_DURATION, stops(), 500, 1000),
                one(Metrics.HELD_RECOVERIES, new RecoveryHeldBack(P1, Brake.FLOOR), 1),
                new Example(Metrics.REQUEST_LATENCY, requests(), 20, 50),
                new Example(Metrics.REQUESTS_ANSWERED, requests(), 2),
                new Example(Metrics.REQUESTS_FAILED, requests(), 1),
                new Example(Metrics.REQUESTS_SENT, requests(), 8),
                new Example(Metrics.REPEATED_REQUESTS, requests(), 5.0 / 8),
                new Example(Metrics.BREAKER_OPENINGS, breakers(), 3),
                new Example(Metrics.BREAKER_DURATION, breakers(), 3000, 5000),
                new Example(Metrics.WASTED_WORK, requests(), 1.0 / 3),
                one(Metrics.OPERATIONS_REJECTED, new RequestShed(P1, ShedCause.QUEUE_FULL), 1),
                one(Metrics.ALERTS_RAISED, new AlertRaised(AlertRule.FAILED, "1 > 0"), 1),
                new Example(
                        Metrics.UNHEALTHY_DURATION,
                        new TraceBuilder()
                                .at(1000, health(HealthLevel.DEGRADED))
                                .at(2000, health(HealthLevel.CRITICAL))
                                .at(5000, health(HealthLevel.HEALTHY))
                                .at(9000, health(HealthLevel.DEGRADED))
                                .build(),
                        4000));
    }

    private static PeersExcluded excluded(NodeId peer, NodeId other) {
        return new PeersExcluded(peer, List.of(other), Remedy.MAJORITY_RULE, 1, 1);
    }

    private static Trace rivals() {
        return new TraceBuilder()
                .at(1000, excluded(N0, N1))
                .at(2000, excluded(N1, N0))
                .at(
                        4000,
                        new PeersReadmitted(N0, List.of(N1)),
                        new PeersReadmitted(N1, List.of(N0)))
                .at(5000, excluded(N1, N0))
                .at(6000, new Livelock(0))
                .build();
    }

    private static Trace oneSideGoesOn() {
        return new TraceBuilder()
                .at(1000, excluded(N0, N1))
                .at(1500, new PeersReadmitted(N0, List.of(N1)))
                .build();
    }

    private static Trace incidents() {
        return new TraceBuilder()
                .place(2)
                .at(1000, new IncidentFound(N0, 1, Trouble.CRASH, List.of(N1), 1, 1))
                .at(1500, new RemedyFailed(N0, 1, Remedy.ACTIVE_RECONNECTION))
                .at(2000, new PartitionDown(P0, DownCause.CRASHED))
                .at(3000, new IncidentFound(N1, 1, Trouble.CRASH, List.of(N0), 1, 1))
                .at(3500, new IncidentSolved(N1, 1, Remedy.ACTIVE_RECONNECTION, span(500)))
                .build();
    }

    private static Trace discards() {
        return new TraceBuilder().at(1000, discarded(N0, 15), discarded(N1, 16)).build();
    }

    private static PeerObserved.OperationsDiscarded discarded(NodeId peer, int last) {
        return new PeerObserved.OperationsDiscarded(peer, N0, 1, 11, last);
    }

    private static ViewInstalled view(NodeId node, long number) {
        return new ViewInstalled(node, number, 3, List.of(), List.of());
    }

    private static Trace reigns() {
        return Reigns.of(3)
                .winsElection(0, 1, 0, 1, 2)
                .observes(1000, 0, new PartitionDown(P0, DownCause.CUT_OFF))
                .losesElection(3000, 2, 1)
                .winsElection(3500, 3, 2, 1)
                .observes(5000, 0, new PartitionUp(P0))
                .trace();
    }

    /// N0 is away for half a second, and N1 from 3 s to the end.
    private static Trace stops() {
        return new TraceBuilder()
                .at(1000, stop(N0, Reaction.PAUSE))
                .at(1500, new MemberReturned(N0, Comeback.AT_ONCE, span(500)))
                .at(3000, stop(N1, Reaction.EXIT))
                .at(4000, new Livelock(0))
                .build();
    }

    private static SelfStopped stop(NodeId node, Reaction reaction) {
        return new SelfStopped(node, SelfStopCause.NO_QUORUM, reaction);
    }

    /// One is answered at once, one at the third attempt, and one not at all.
    private static Trace requests() {
        return new TraceBuilder()
                .at(100, new RequestAnswered(P1, 1, span(20), 1))
                .at(200, new RequestAnswered(P1, 2, span(50), 3))
                .at(210, new AnswerUnwanted(P1, span(60)))
                .at(300, new RequestFailed(P1, 3, span(90), 4, FailureCause.TIMED_OUT))
                .build();
    }

    /// One checkpoint is written, the next is not, and P1 goes back to the first.
    private static Trace checkpoints() {
        return new TraceBuilder()
                .place(2)
                .at(1000, new CheckpointBegun(P1, 1, 10))
                .at(1100, new CheckpointWritten(P1, 1, span(100)))
                .at(1200, new CheckpointBegun(P1, 2, 10))
                .at(1300, new CheckpointAborted(P1, 2, CheckpointFailure.CRASHED))
                .at(2200, new StateRestored(P1, 1, span(300), span(900), 10))
                .build();
    }

    /// Of two reads, one returns what was replaced half a second before it.
    private static Trace replicas() {
        return new TraceBuilder()
                .at(100, new VersionStored(P1, 7, 1, span(10)))
                .at(110, new KeyWritten(7, 1, span(20)))
                .at(200, new KeyRead(7, 1, 0, span(0), span(30)))
                .at(610, new KeyRead(7, 0, 1, span(500), span(40)))
                .at(1000, new WriteFailed(7, 2, 1, 2))
                .at(2000, new ReadFailed(7, 1, 2), new ReadFailed(8, 0, 2))
                .at(3000, new KeyLost(7))
                .build();
    }

    /// One opens, opens again after a trial and closes; the other one is open to the end.
    private static Trace breakers() {
        return new TraceBuilder()
                .at(1000, breaker(N0, BreakerState.CLOSED, BreakerState.OPEN))
                .at(2000, breaker(N0, BreakerState.OPEN, BreakerState.HALF_OPEN))
                .at(2000, breaker(N0, BreakerState.HALF_OPEN, BreakerState.OPEN))
                .at(3000, breaker(N0, BreakerState.OPEN, BreakerState.HALF_OPEN))
                .at(4000, breaker(N0, BreakerState.HALF_OPEN, BreakerState.CLOSED))
                .at(5000, breaker(N1, BreakerState.CLOSED, BreakerState.OPEN))
                .at(10_000, new Livelock(0))
                .build();
    }

    private static BreakerChanged breaker(NodeId clients, BreakerState from, BreakerState to) {
        return new BreakerChanged(P1, clients, from, to);
    }

    /// P0 is cut off at 1000, P1 takes its bucket over at 1900, and P0 is told at 3400; a replica
    /// is missing until 4300. Then P2 is lost with another bucket, which nobody serves to the end.
    private static Trace buckets() {
        return new TraceBuilder()
                .place(3)
                .at(0, new BucketPlaced(0, P0, List.of(P1), 1000))
                .at(0, new BucketPlaced(1, P2, List.of(), 1000))
                .at(1000, new PartitionDown(P0, DownCause.CUT_OFF))
                .at(1800, new BucketAssigned(0, 2, P1, List.of()))
                .at(1900, new BucketTaken(0, P1, 2, span(200)))
                .at(3000, new PartitionUp(P0))
                .at(3400, new BucketReleased(0, P0, 1))
                .at(4300, new BucketAssigned(0, 3, P1, List.of(P0)))
                .at(5000, new NodeCrashed(new NodeId("n2")), new BucketLost(1))
                .at(10_000, new Livelock(0))
                .build();
    }

    private static Trace migrations() {
        return new TraceBuilder()
                .place(2)
                .at(20, new MigrationPromised(0, P1, P0, 1))
                .at(60, new MigrationSettled(0, P1, P0, 1, MigrationOutcome.COMMITTED, span(40)))
                .at(80, new MigrationFinished(0, P0, P1, 1, span(80)))
                .at(500, new MigrationPromised(1, P1, P0, 2))
                .at(600, new MigrationAborted(1, P0, P1, 2, AbortCause.TIMEOUT))
                .at(1000, new Livelock(0))
                .build();
    }

    /// Two wait, then none, then one.
    private static Trace queues() {
        return new TraceBuilder()
                .at(100, new io.faultline.model.observation.Observed.Queued(P0, 1))
                .at(200, new io.faultline.model.observation.Observed.Queued(P1, 2))
                .at(300, new Drained(2))
                .at(400, new io.faultline.model.observation.Observed.Queued(P1, 1))
                .build();
    }

    /// P0 and A on one side, P1 and B on the other. At 6000 each gives the other side up; B takes
    /// himself for a quorum from 7000 on. They meet at 9000, and A gives P1 up once more at 9500.
    private static TraceBuilder split() {
        return new TraceBuilder()
                .place(2)
                .at(0, new HandlerPlaced("A", N0), new HandlerPlaced("B", N1))
                .at(1000, new HandlersParted("A", "B"))
                .by("A", 6000, view(P1, PartitionStatus.FAILED), judged(P1, 1))
                .by("B", 6000, view(P0, PartitionStatus.FAILED), new QuorumLost(1, 2))
                .by("B", 6000, judged(P0, 3))
                .by("B", 7000, new QuorumRestored(1, 1), judged(P0, 1))
                .at(9000, new HandlersMet("A", "B"))
                .by("A", 9500, judged(P1, 1));
    }

    private static StatusChanged view(PartitionId partition, PartitionStatus to) {
        return new StatusChanged(
                partition, PartitionStatus.SUSPECTED, to, StatusReason.HEARTBEAT_MISS);
    }

    private static QuorumJudged judged(PartitionId partition, int state) {
        return new QuorumJudged(partition, state, 1, 0, 2);
    }

    @Test
    void whatADeadHandlerBelievesMakesNoDualPrimaryNorDoesADeadPartitionMakeAConflict() {
        var trace =
                new TraceBuilder()
                        .place(2)
                        .at(0, new HandlerPlaced("A", N0), new HandlerPlaced("B", N1))
                        .at(1000, new HandlersParted("A", "B"), new NodeCrashed(N1))
                        .by("A", 6000, view(P1, PartitionStatus.FAILED), judged(P1, 1))
                        .by("B", 6000, view(P0, PartitionStatus.FAILED))
                        .build();
        assertThat(Metrics.DUAL_PRIMARY.of(trace).isEmpty()).isTrue();
        assertThat(Metrics.CONFLICTING_RECOVERIES.of(trace)).isEqualTo(new Tally(0));
        assertThat(Metrics.VIEW_DISAGREEMENT.of(trace)).isEqualTo(new Tally(1));
    }

    @Test
    void aDualPrimaryThatLastsIsNotMissed() {
        var trace =
                new TraceBuilder()
                        .at(0, new HandlerPlaced("A", N0), new HandlerPlaced("B", N1))
                        .at(1000, new HandlersParted("A", "B"))
                        .by("A", 6000, view(P1, PartitionStatus.FAILED))
                        .by("B", 6000, view(P0, PartitionStatus.FAILED))
                        .at(8000, new LateHeartbeat(P1))
                        .build();
        assertThat(Metrics.DUAL_PRIMARY.of(trace).value(Statistic.p(100))).hasValue(2000e6);
    }

    /// The suspicion at 2 s is right.
    @Test
    void betweenTwoMistakesThereMayBeSuspicionsThatAreNone() {
        var trace =
                new TraceBuilder()
                        .place(2)
                        .at(1000, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(1300, trusted(P1))
                        .at(1500, CRASH)
                        .at(2000, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(3000, new PartitionUp(P1), trusted(P1))
                        .at(4500, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .build();
        var recurrence = (Samples) Metrics.MISTAKE_RECURRENCE.of(trace);
        assertThat(recurrence.count()).isOne();
        assertThat(recurrence.percentile(100) / 1e6).isEqualTo(3500);
    }

    @Test
    void whatIsSettledWithinAnInstantIsNoDisagreement() {
        var trace =
                new TraceBuilder()
                        .at(0, new HandlerPlaced("A", N0), new HandlerPlaced("B", N1))
                        .by("A", 6000, view(P1, PartitionStatus.FAILED))
                        .by("B", 6000, view(P1, PartitionStatus.FAILED))
                        .by("B", 7000, view(P1, PartitionStatus.HEALTHY))
                        .by("A", 8000, view(P1, PartitionStatus.HEALTHY))
                        .by("A", 9000, view(P1, PartitionStatus.SUSPECTED))
                        .build();
        assertThat(Metrics.VIEW_DISAGREEMENT.of(trace)).isEqualTo(new Tally(2));
    }

    private static HealthSampled health(HealthLevel level) {
        return new HealthSampled(level, 5, 0, 0, 0);
    }

    /// One job is done twice for a time, and then by P1 alone until that fails.
    private static Trace jobs() {
        return new TraceBuilder()
                .at(100, new JobStopped("a", P0))
                .at(400, new JobStarted("a", P1))
                .at(500, new JobStarted("b", P1))
                .at(600, new JobStopped("b", P0))
                .at(700, new JobStopped("b", P1))
                .at(800, new JobStarted("c", P1))
                .build();
    }

    private static Trace predictions() {
        return new TraceBuilder()
                .at(100, new MoveFinished(N1, span(50)))
                .at(150, new MoveBegun(N1))
                .at(200, new MoveFinished(N1, span(50)))
                .at(300, new FailureAvoided(N1))
                .at(400, new FailureMissed(N0))
                .at(500, new MoveFinished(N0, span(50)))
                .build();
    }

    private static Trace commits() {
        return new TraceBuilder()
                .at(100, new EntryCommitted(N0, 1, 1, span(20)))
                .at(400, new EntryCommitted(N0, 1, 2, span(20)))
                .at(900, new NodeCrashed(N0))
                .build();
    }

    private static Example one(Metric metric, Observation observation, double expected) {
        return new Example(metric, new TraceBuilder().at(50, observation).build(), expected);
    }

    private static Observation[] attempt(PartitionId partition, int attempt, boolean succeeded) {
        return new Observation[] {
            new PhaseEntered(partition, RecoveryPhase.DETECTING, attempt),
            new AttemptFinished(partition, attempt, succeeded, false)
        };
    }

    @ParameterizedTest
    @MethodSource("examples")
    void metricFindsWhatIsInTheTrace(Example example) {
        var expected = example.expected();
        switch (example.metric().of(example.trace())) {
            case Samples samples -> {
                assertThat(samples.count()).isEqualTo(expected.length);
                for (int i = 0; i < expected.length; i++) {
                    long nanos = samples.percentile(100.0 * (i + 1) / expected.length);
                    assertThat(nanos / 1e6).isEqualTo(expected[i]);
                }
            }
            case Tally(var count) -> assertThat((double) count).isEqualTo(expected[0]);
            case Most(var number) -> assertThat((double) number).isEqualTo(expected[0]);
            case Ratio ratio -> assertThat(ratio.share()).isEqualTo(expected[0]);
            case Frequency rate -> assertThat(rate.perDay()).isEqualTo(expected[0]);
        }
    }

    @Test
    void everyMetricHasAnExample() {
        assertThat(examples().map(Example::metric).distinct())
                .containsExactlyInAnyOrder(Metrics.values());
    }

    @Test
    void namesAreUniqueAndDotted() {
        assertThat(Metric.all())
                .extracting(Metric::key)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[a-z]+(\\.[a-z]+)*"))
                .contains("suspicion.latency", "recovery.success.rate", "messages.dropped");
    }

    @Test
    void unknownNameIsAnsweredByTheKnownOnes() {
        assertThatThrownBy(() -> Metric.named("suspicion.latenzy"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(
                        "unknown metric 'suspicion.latenzy'; known: absence.duration, ");
    }

    @Test
    void nothingHappenedMeansNoSamplesAndNoCounts() {
        for (var measurement : Metric.measure(new TraceBuilder().build()).values()) {
            switch (measurement) {
                case Samples samples -> assertThat(samples.isEmpty()).isTrue();
                case Tally(var count) -> assertThat(count).isZero();
                case Most(var number) -> assertThat(number).isZero();
                case Ratio ratio -> assertThat(ratio).isEqualTo(new Ratio(0, 0));
                case Frequency rate -> assertThat(rate).isEqualTo(new Frequency(0, 0));
            }
        }
    }

    @Test
    void latencyCountsFromTheFirstOfSeveralFaultsInForce() {
        var trace =
                new TraceBuilder()
                        .at(100, CRASH)
                        .at(900, new PartitionDown(P1, DownCause.CUT_OFF))
                        .at(2200, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .build();

        assertThat(Metrics.SUSPICION_LATENCY.of(trace).value(Statistic.p(50)))
                .hasValue(2_100_000_000);
    }

    @Test
    void latencyCountsAnewWhenAPartitionOutOfReachWasRestored() {
        var trace =
                new TraceBuilder()
                        .at(100, new PartitionDown(P1, DownCause.CUT_OFF))
                        .at(2200, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(5200, failed(P1, StatusReason.HEARTBEAT_MISS))
                        .at(6000, healed(P1, StatusReason.RECOVERED))
                        .at(8100, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .build();

        assertThat(Metrics.SUSPICION_LATENCY.of(trace).value(Statistic.Plain.MIN))
                .isEqualTo(Metrics.SUSPICION_LATENCY.of(trace).value(Statistic.Plain.MAX))
                .hasValue(2.1e9);
    }

    @Test
    void suspicionAfterThePartitionCameBackIsAMistake() {
        var trace =
                new TraceBuilder()
                        .at(100, CRASH)
                        .at(2000, new PartitionUp(P1))
                        .at(2100, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .build();

        assertThat(Metrics.SUSPICION_LATENCY.of(trace).isEmpty()).isTrue();
        assertThat(Metrics.FALSE_SUSPICIONS.of(trace)).isEqualTo(new Tally(1));
    }

    // Reports on P1 at 0 and 50; SUSPECTED 50, FAILED 550.
    @Test
    void scriptedReportsPlayTheFault() {
        var trace =
                new TraceBuilder()
                        .at(0, script("report"), report(1))
                        .at(50, script("report"), report(2))
                        .at(50, suspected(P1, StatusReason.BARRIER_TIMEOUT))
                        .at(550, failed(P1, StatusReason.CONFIRMED))
                        .build();

        assertThat(Metrics.SUSPICION_LATENCY.of(trace).value(Statistic.p(50))).hasValue(50_000_000);
        assertThat(Metrics.DETECTION_LATENCY.of(trace).value(Statistic.p(50)))
                .hasValue(550_000_000);
        assertThat(Metrics.FALSE_SUSPICIONS.of(trace)).isEqualTo(new Tally(0));
        assertThat(Metrics.FALSE_FAILURES.of(trace)).isEqualTo(new Tally(0));
    }

    // A report at 0, evidence at 200, reports at 400 and 600; SUSPECTED 600.
    @Test
    void streakCountsFromItsOwnFirstReport() {
        var trace =
                new TraceBuilder()
                        .at(0, script("report"), report(1))
                        .at(400, script("report"), report(1))
                        .at(600, script("report"), report(2))
                        .at(600, suspected(P1, StatusReason.BARRIER_TIMEOUT))
                        .build();

        assertThat(Metrics.SUSPICION_LATENCY.of(trace).value(Statistic.p(50)))
                .hasValue(200_000_000);
    }

    @Test
    void scriptedArrivalsMakeTheReportsOfTheirRoundsScripted() {
        var trace =
                new TraceBuilder()
                        .at(0, script("arrive"))
                        .at(5000, report(1))
                        .at(5000, suspected(P1, StatusReason.BARRIER_TIMEOUT))
                        .build();

        assertThat(Metrics.SUSPICION_LATENCY.of(trace).value(Statistic.Plain.COUNT)).hasValue(1);
        assertThat(Metrics.FALSE_SUSPICIONS.of(trace)).isEqualTo(new Tally(0));
    }

    @Test
    void reportsThatNobodyScriptedOfAPartitionThatIsUpAreAMistake() {
        var trace =
                new TraceBuilder()
                        .at(0, report(1))
                        .at(0, suspected(P1, StatusReason.BARRIER_TIMEOUT))
                        .build();

        assertThat(Metrics.SUSPICION_LATENCY.of(trace).isEmpty()).isTrue();
        assertThat(Metrics.FALSE_SUSPICIONS.of(trace)).isEqualTo(new Tally(1));
    }

    @Test
    void partitionThatIsNeverRecoveredHasNoRecoveryLatency() {
        var trace =
                new TraceBuilder()
                        .at(0, CRASH, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(10, failed(P1, StatusReason.HEARTBEAT_MISS))
                        .build();

        assertThat(Metrics.RECOVERY_LATENCY.of(trace).isEmpty()).isTrue();
    }

    @Test
    void attemptThatFailsBeforeItsFirstPhaseCounts() {
        var trace =
                new TraceBuilder()
                        .at(0, new AttemptFinished(P0, 1, false, false))
                        .at(10, attempt(P0, 2, true))
                        .at(20, new PhaseEntered(P1, RecoveryPhase.DETECTING, 1))
                        .build();

        assertThat(Metrics.ATTEMPTS.of(trace)).isEqualTo(new Tally(3));
    }

    @Test
    void mergingIsTheSameInAnyOrder() {
        var parts = new ArrayList<Samples>();
        for (int part = 0; part < 5; part++) {
            var samples = new Samples();
            for (int i = 0; i < 700; i++) {
                samples.add((long) i * i * (part + 1) * 1000);
            }
            parts.add(samples);
        }
        var forwards = Measurement.merge(parts);
        var backwards = Measurement.merge(parts.reversed());
        for (var statistic : List.of("count", "min", "mean", "max", "p50", "p99.9")) {
            assertThat(forwards.value(Statistic.parse(statistic)))
                    .isEqualTo(backwards.value(Statistic.parse(statistic)))
                    .isPresent();
        }
        assertThat(Measurement.merge(List.of(new Ratio(1, 2), new Ratio(2, 2))))
                .isEqualTo(new Ratio(3, 4));
        assertThat(Measurement.merge(List.of(new Tally(1), new Tally(2)))).isEqualTo(new Tally(3));
        assertThat(Measurement.merge(List.of(new Most(1), new Most(2)))).isEqualTo(new Most(2));
    }

    private static ActionTaken script(String kind) {
        return new ActionTaken(0, kind, "P1");
    }

    private static Reported report(int consecutive) {
        return new Reported(P1, ReportKind.BARRIER_TIMEOUT, consecutive);
    }
}
