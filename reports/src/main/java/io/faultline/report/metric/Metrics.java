package io.faultline.report.metric;

import static io.faultline.report.metric.EventMetricBuilder.selectAll;
import static io.faultline.report.metric.MetricDefinition.fraction;
import static io.faultline.report.metric.MetricDefinition.ofCount;
import static io.faultline.report.metric.MetricDefinition.ofLatency;
import static io.faultline.report.metric.MetricDefinition.ofPeak;
import static io.faultline.report.metric.MetricDefinition.ofRate;
import static io.faultline.report.metric.Tag.ABORT;
import static io.faultline.report.metric.Tag.BRAKE;
import static io.faultline.report.metric.Tag.BY;
import static io.faultline.report.metric.Tag.ESCALATION;
import static io.faultline.report.metric.Tag.FAILURE;
import static io.faultline.report.metric.Tag.FAULT;
import static io.faultline.report.metric.Tag.FROM;
import static io.faultline.report.metric.Tag.GIVING_UP;
import static io.faultline.report.metric.Tag.HANDLER;
import static io.faultline.report.metric.Tag.HANDLERS;
import static io.faultline.report.metric.Tag.HEALING;
import static io.faultline.report.metric.Tag.LEVEL;
import static io.faultline.report.metric.Tag.LOSS;
import static io.faultline.report.metric.Tag.MESSAGE;
import static io.faultline.report.metric.Tag.NODE;
import static io.faultline.report.metric.Tag.OF_FAULT;
import static io.faultline.report.metric.Tag.OF_MESSAGE;
import static io.faultline.report.metric.Tag.OF_PARTITION;
import static io.faultline.report.metric.Tag.OF_RUN;
import static io.faultline.report.metric.Tag.OUTCOME;
import static io.faultline.report.metric.Tag.PHASE;
import static io.faultline.report.metric.Tag.REMEDY;
import static io.faultline.report.metric.Tag.RULE;
import static io.faultline.report.metric.Tag.SELF_STOP;
import static io.faultline.report.metric.Tag.SUSPICION;
import static io.faultline.report.metric.Tag.TO;

import io.faultline.model.Kind;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.BucketObserved;
import io.faultline.model.observation.BucketObserved.BucketLost;
import io.faultline.model.observation.CheckpointObserved.CheckpointAborted;
import io.faultline.model.observation.CheckpointObserved.CheckpointWritten;
import io.faultline.model.observation.CheckpointObserved.StateRestored;
import io.faultline.model.observation.DiskObserved.AnswersForgotten;
import io.faultline.model.observation.ElectionObserved;
import io.faultline.model.observation.ElectionObserved.ElectionFailed;
import io.faultline.model.observation.ElectionObserved.EntryCommitted;
import io.faultline.model.observation.ElectionObserved.LeaderReady;
import io.faultline.model.observation.JobObserved;
import io.faultline.model.observation.LockstepObserved.SliceAwaited;
import io.faultline.model.observation.MemberObserved;
import io.faultline.model.observation.MemberObserved.RecoveryHeldBack;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.MigrationObserved;
import io.faultline.model.observation.MigrationObserved.MigrationAborted;
import io.faultline.model.observation.MigrationObserved.MigrationFinished;
import io.faultline.model.observation.Observed;
import io.faultline.model.observation.Observed.AlertFired;
import io.faultline.model.observation.Observed.AlertRaised;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.HandlerPlaced;
import io.faultline.model.observation.Observed.HealthSampled;
import io.faultline.model.observation.Observed.LateHeartbeat;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationLost;
import io.faultline.model.observation.Observed.PauseTimedOut;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.Quiesced;
import io.faultline.model.observation.Observed.QuorumJudged;
import io.faultline.model.observation.Observed.RejoinAsked;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.RetryScheduled;
import io.faultline.model.observation.Observed.RoundBroken;
import io.faultline.model.observation.Observed.RoundCompleted;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.observation.PeerObserved;
import io.faultline.model.observation.PeerObserved.IncidentFound;
import io.faultline.model.observation.PeerObserved.IncidentGivenUp;
import io.faultline.model.observation.PeerObserved.IncidentSolved;
import io.faultline.model.observation.PeerObserved.LogCaughtUp;
import io.faultline.model.observation.PeerObserved.RemedyFailed;
import io.faultline.model.observation.PredictionObserved;
import io.faultline.model.observation.ReplicaObserved.KeyLost;
import io.faultline.model.observation.ReplicaObserved.KeyRead;
import io.faultline.model.observation.ReplicaObserved.KeyWritten;
import io.faultline.model.observation.ReplicaObserved.ReadFailed;
import io.faultline.model.observation.ReplicaObserved.VersionStored;
import io.faultline.model.observation.ReplicaObserved.WriteFailed;
import io.faultline.model.observation.RequestObserved;
import io.faultline.model.observation.RequestObserved.BreakerChanged;
import io.faultline.model.observation.RequestObserved.BreakerState;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.model.observation.ViewObserved;
import io.faultline.model.recovery.RecoveryPhase;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// The catalogue of built-in metrics that are computed from the trace of a simulation run. Each
/// constant has a description and a definition. They are in report order: latencies, counts, peaks,
/// fractions and rates.
public enum Metrics implements Metric {
    SUSPICION_LATENCY(
            "time from the actual start of a fault to SUSPECTED; excludes false suspicions, which"
                    + " false.suspicions counts",
            ofLatency(Tag.and(OF_FAULT, SUSPICION, BY), DetectionMetrics::suspicionLatency)),
    PERMANENT_SUSPICION_LATENCY(
            "time from the actual start of a fault to the last SUSPECTED before the shard is up"
                    + " again or restored (0 if it was already suspected); excludes suspicions"
                    + " withdrawn during the outage",
            ofLatency(Tag.and(OF_FAULT, SUSPICION, BY), PermanentSuspicion::subscribe)
                    .withoutChart()),
    CONFIRMATION_LATENCY(
            "time from SUSPECTED to FAILED, including false positives; excludes withdrawn"
                    + " suspicions",
            ofLatency(Tag.and(OF_FAULT, FAILURE, BY), DetectionMetrics::confirmationLatency)
                    .withoutChart()),
    DETECTION_LATENCY(
            "time from the actual start of a fault to FAILED; excludes false positives, which"
                    + " false.failures counts",
            ofLatency(Tag.and(OF_FAULT, FAILURE, BY), DetectionMetrics::failureLatency)),
    MISTAKE_DURATION(
            "time from a false suspicion until the shard is considered healthy again or actually"
                    + " goes down; excludes false suspicions still open at the end of the run",
            ofLatency(Tag.and(OF_PARTITION, SUSPICION, BY), DetectionMetrics::mistakeDurations)),
    MISTAKE_RECURRENCE(
            "time between the starts of consecutive false suspicions of the same shard; excludes"
                    + " the time before the first and after the last",
            ofLatency(Tag.and(OF_PARTITION, SUSPICION, BY), DetectionMetrics::mistakeRecurrence)
                    .withoutChart()),
    RECOVERY_LATENCY(
            "time from FAILED to HEALTHY, through a recovery or an operator, including all waits,"
                + " pauses and failed attempts; excludes shards still failed at the end of the run."
                + " It includes any wait for the fault to end, so it is not the time until service"
                + " is restored",
            ofLatency(
                    Tag.and(OF_FAULT, PHASE, HEALING, BY), RecoveryMetrics::measureTimeToRecover)),
    LOCK_WAIT(
            "time from the admission of a recovery until it acquires a permit; excludes recoveries"
                    + " that give up waiting",
            selectAll(LockGranted.class, LockGranted::partition)
                    .taggedBy(FAULT, BY)
                    .sampleDuration(LockGranted::waited)),
    PHASE_DETECTING(
            "time that a recovery attempt spends in DETECTING",
            phaseLatency(RecoveryPhase.DETECTING)),
    PHASE_REDISTRIBUTING(
            "time that a recovery attempt spends in REDISTRIBUTING",
            phaseLatency(RecoveryPhase.REDISTRIBUTING)),
    PHASE_REBALANCING(
            "time that a recovery attempt spends in REBALANCING",
            phaseLatency(RecoveryPhase.REBALANCING)),
    PHASE_VALIDATING(
            "time that a recovery attempt spends in VALIDATING",
            phaseLatency(RecoveryPhase.VALIDATING)),
    DRAIN_TIME(
            "time from pausing operations until none is in flight; excludes pauses that time out"
                    + " first",
            selectAll(Quiesced.class).taggedBy(BY).sampleDuration(Quiesced::waited).withoutChart()),
    PAUSE_DURATION(
            "time from pausing operations until they resume (overlapping recoveries share one"
                    + " pause); excludes a pause still in progress at the end of the run",
            selectAll(Resumed.class).taggedBy(BY).sampleDuration(Resumed::paused)),
    BARRIER_COMPLETION(
            "time from the first to the last arrival in a barrier round or, with a polling barrier,"
                + " to the poll that sees the last arrival; excludes rounds that break or continue"
                + " without a shard",
            selectAll(RoundCompleted.class, RoundCompleted::last)
                    .sampleDuration(RoundCompleted::took)),
    MESSAGE_DELAY(
            "time from sending a message until it arrives; excludes lost messages",
            ofLatency(OF_MESSAGE, MessageMetrics::measureDelays)),
    OPERATION_LATENCY(
            "time from an operation's arrival at its shard until it completes, including queueing;"
                    + " excludes rejected and lost operations. Unfinished operations count as in"
                    + " `request.latency`",
            selectAll(OperationCompleted.class, OperationCompleted::partition)
                    .sampleDuration(OperationCompleted::latency)
                    .withUnanswered((filter, it) -> RequestMetrics.latency(filter, it, true))),
    UNHEALTHY_DURATION(
            "time from a monitor poll that finds a problem to the next poll that finds none;"
                    + " excludes problems that last until the end of the run",
            ofLatency(Tag.and(OF_RUN, LEVEL), DowntimeMetrics::unhealthyDurations)
                    .requiring(HealthSampled.class)),
    DUAL_PRIMARY(
            "time during which two handlers that cannot reach each other both have a quorum and"
                + " each has given up on a shard that the other has not, up to the end of the run;"
                + " excludes handlers on nodes that are down",
            ofLatency(Tag.and(OF_RUN, HANDLERS), SplitBrainMetrics::measureDualPrimaryTime)
                    .requiring(HandlerPlaced.class)),
    LEADERLESS_DURATION(
            "time from the start of the run, or from when the leader actually goes down or loses"
                    + " its majority, until a majority follows a live leader or the run ends; not"
                    + " measured in runs without elections",
            ofLatency(OF_RUN, LeadershipMetrics::leaderlessTime).requiring(ElectionObserved.class)),
    HANDOVER_DURATION(
            "time from a member's election until it has the state it needs to act as leader;"
                    + " excludes leaders that step down first",
            selectAll(LeaderReady.class)
                    .taggedBy(NODE, LeaderReady::node)
                    .sampleDuration(LeaderReady::took)),
    VIEW_DURATION(
            "time from the first installation of a membership view, or the start of the run, to the"
                    + " first installation of the next view; excludes the last view",
            ofLatency(OF_RUN, LeadershipMetrics::viewLifetimes)
                    .requiring(ViewObserved.class)
                    .withoutChart()),
    ABSENCE_DURATION(
            "time from when a member starts rejecting all operations, pauses itself or exits until"
                    + " it returns or the run ends",
            ofLatency(Tag.and(OF_RUN, NODE), DowntimeMetrics::selfStopDowntime)
                    .requiring(MemberObserved.class)),
    REQUEST_LATENCY(
            "time from when a client is ready to send a request until it receives the response,"
                + " including all retries; excludes failed requests. One that is unanswered at the"
                + " end counts with its age, if that exceeds `expect.slo` or all other samples",
            selectAll(RequestAnswered.class, RequestAnswered::partition)
                    .sampleDuration(RequestAnswered::latency)
                    .withUnanswered((filter, it) -> RequestMetrics.latency(filter, it, false))),
    BREAKER_DURATION(
            "time from when a client circuit breaker opens until it closes or the run ends,"
                    + " including trial requests in between",
            ofLatency(OF_PARTITION, RequestMetrics::breakerOpenTime)
                    .requiring(RequestObserved.class)
                    .withoutChart()),
    ORPHANED_TIME(
            "time from when a bucket's owner becomes unavailable until an available shard serves"
                + " the bucket under the latest assignment, or the run ends; excludes zero-length"
                + " gaps",
            ofLatency(OF_RUN, OwnershipMetrics::unservedTime).requiring(BucketObserved.class)),
    STALE_TIME(
            "time from when a shard takes over a bucket that another still serves until the old"
                    + " owner stops serving it or the run ends; excludes owners that are down or"
                    + " paused",
            ofLatency(OF_RUN, OwnershipMetrics::staleServingTime).requiring(BucketObserved.class)),
    UNDER_REPLICATED_TIME(
            "time from when a controller gives up on a replica of a bucket until the bucket has its"
                    + " initial number of replicas again or the run ends",
            ofLatency(Tag.and(OF_RUN, BY), OwnershipMetrics::underReplicatedTime)
                    .requiring(BucketObserved.class)),
    WRITES_LOST(
            "time from the last write that a bucket's new owner has to the last write before the"
                + " takeover, assuming that clients write continuously; excludes owners that have"
                + " every write",
            ofLatency(OF_RUN, OwnershipMetrics::lostWriteWindow)
                    .requiring(BucketObserved.class)
                    .withoutChart()),
    STATE_LOST(
            "recovery point: time from the capture of the checkpoint that a shard restores, or from"
                + " its previous restore of that checkpoint, to the crash; excludes shards whose"
                + " state is never restored",
            selectAll(StateRestored.class, StateRestored::partition)
                    .sampleDuration(StateRestored::lost)
                    .withoutChart()),
    RESTORE_TIME(
            "recovery time: time from a crash until the shard's state is restored; excludes shards"
                    + " whose state is never restored",
            selectAll(StateRestored.class, StateRestored::partition)
                    .sampleDuration(StateRestored::after)
                    .withoutChart()),
    CHECKPOINT_DURATION(
            "time from capturing a checkpoint until it is durable; excludes checkpoints that never"
                    + " become durable",
            selectAll(CheckpointWritten.class, CheckpointWritten::partition)
                    .sampleDuration(CheckpointWritten::took)
                    .withoutChart()),
    MIGRATION_LATENCY(
            "time from when a shard is asked to hand over a bucket until it knows that all"
                    + " participants have completed the handover; excludes aborted and unfinished"
                    + " migrations",
            selectAll(MigrationFinished.class, MigrationFinished::from)
                    .sampleDuration(MigrationFinished::took)),
    IN_DOUBT_TIME(
            "time from when a shard promises to take part in a migration until it learns the"
                    + " outcome or the run ends",
            ofLatency(OF_PARTITION, OwnershipMetrics::inDoubtTime)
                    .requiring(MigrationObserved.class)),
    WRITE_LATENCY(
            "time from when a client writes a key until enough replicas have acknowledged the"
                    + " write; excludes failed writes",
            selectAll(KeyWritten.class).sampleDuration(KeyWritten::latency).withoutChart()),
    READ_LATENCY(
            "time from when a client reads a key until enough replicas have responded; excludes"
                    + " failed reads",
            selectAll(KeyRead.class).sampleDuration(KeyRead::latency).withoutChart()),
    REPLICATION_LAG(
            "time from writing a key until a replica has the write, per replica; excludes replicas"
                    + " that never receive it or receive a newer write first",
            selectAll(VersionStored.class, VersionStored::partition)
                    .sampleDuration(VersionStored::lag)
                    .withoutChart()),
    READ_STALENESS(
            "time from the acknowledgement of a write to the start of a read that returns an older"
                    + " one; excludes reads that return the latest write",
            selectAll(KeyRead.class)
                    .where(read -> read.missed() > 0)
                    .sampleDuration(KeyRead::stale)
                    .withoutChart()),
    SLICE_WAIT(
            "time from when a shard finishes a slice until it starts the next; excludes slices"
                    + " after which it does not have to wait",
            selectAll(SliceAwaited.class, SliceAwaited::partition)
                    .sampleDuration(SliceAwaited::waited)),
    INCIDENT_DURATION(
            "time from when a peer detects a problem with other peers until it sees that a remedy"
                    + " has worked; excludes abandoned and unfinished incidents",
            selectAll(IncidentSolved.class)
                    .taggedBy(NODE, IncidentSolved::peer)
                    .taggedBy(REMEDY, IncidentSolved::remedy)
                    .sampleDuration(IncidentSolved::took)),
    JOB_DOWNTIME(
            "time from when no shard is running a job until one runs it again or the run ends",
            ofLatency(OF_RUN, DowntimeMetrics::jobDowntime)
                    .requiring(JobObserved.class)
                    .withoutChart()),
    SEPARATION_DURATION(
            "time from when a peer continues without other peers, as part of the majority, until it"
                + " has heard from all of them or the run ends; excludes peers that wait for the"
                + " others, which incident.duration covers",
            ofLatency(Tag.and(OF_RUN, NODE), PeerMetrics::exclusionTime)
                    .requiring(PeerObserved.class)),
    RIVAL_MAJORITIES(
            "time from when two peers continue without each other, each as part of a majority,"
                    + " until no such pair remains or the run ends",
            ofLatency(OF_RUN, PeerMetrics::splitBrainTime).requiring(PeerObserved.class)),
    CATCH_UP_DURATION(
            "time from when a peer notices that other peers may have a different log until it has"
                    + " their log; excludes peers that already have it",
            selectAll(LogCaughtUp.class)
                    .taggedBy(NODE, LogCaughtUp::peer)
                    .sampleDuration(LogCaughtUp::took)),
    COMMIT_LATENCY(
            "time from when a leader appends a log entry until a majority has stored it; excludes"
                    + " entries that are never committed",
            selectAll(EntryCommitted.class).sampleDuration(EntryCommitted::latency).withoutChart()),
    COMMIT_GAP(
            "time from one log commit, under any leader, until the next commit or the end of the"
                    + " run",
            ofLatency(OF_RUN, LeadershipMetrics::measureCommitGaps)
                    .requiring(ElectionObserved.class)
                    .withoutChart()),
    PREDICTION_LEAD(
            "time from when a node starts moving off a machine that is predicted to fail until the"
                    + " machine fails; excludes moves that are not followed by a failure",
            ofLatency(Tag.and(OF_RUN, NODE), PredictionStatistics::leadTime)
                    .requiring(PredictionObserved.class)
                    .withoutChart()),
    FAILURES(
            "times a shard was declared FAILED, including false positives",
            selectAll(StatusChanged.class, StatusChanged::partition)
                    .where(change -> change.to() == PartitionStatus.FAILED)
                    .taggedBy(FAULT)
                    .taggedBy(FAILURE, StatusChanged::reason)
                    .taggedBy(BY)),
    ATTEMPTS(
            "recovery attempts; an attempt that fails before its first phase is counted when it"
                    + " ends",
            ofCount(Tag.and(OF_FAULT, BY), RecoveryMetrics::countAttempts)),
    SUCCESSES(
            "recovery attempts that succeeded",
            selectAll(AttemptFinished.class, AttemptFinished::partition)
                    .where(AttemptFinished::succeeded)
                    .taggedBy(FAULT, BY)),
    RETRIES(
            "failed recovery attempts that were followed by a backoff before a retry",
            selectAll(RetryScheduled.class, RetryScheduled::partition).taggedBy(FAULT, BY)),
    INCONSISTENT_RECOVERIES(
            "recovery attempts that succeeded although operations were in flight",
            selectAll(AttemptFinished.class, AttemptFinished::partition)
                    .where(attempt -> attempt.succeeded() && attempt.inconsistent())
                    .taggedBy(FAULT, BY)),
    QUEUED(
            "recoveries deferred until there is a quorum (quorum state 2)",
            selectAll(Observed.Queued.class, Observed.Queued::partition).taggedBy(FAULT, BY)),
    ESCALATIONS(
            "shards escalated to an operator",
            selectAll(Escalated.class, Escalated::partition)
                    .taggedBy(FAULT)
                    .taggedBy(ESCALATION, Escalated::cause)
                    .taggedBy(BY)),
    QUORUM_LOSSES(
            "failures in quorum state 3, in which even the recoveries in progress would not restore"
                    + " a quorum",
            selectAll(QuorumJudged.class, QuorumJudged::partition)
                    .where(judged -> judged.state() == 3)
                    .taggedBy(FAULT, BY)),
    FALSE_SUSPICIONS(
            "times a shard was suspected although it was up and had no scripted fault",
            ofCount(Tag.and(OF_PARTITION, SUSPICION, BY), DetectionMetrics::countFalseSuspicions)),
    FALSE_FAILURES(
            "times a shard was declared failed although it was up and had no scripted fault",
            ofCount(Tag.and(OF_PARTITION, FAILURE, BY), DetectionMetrics::countFalseFailures)),
    UNNECESSARY_FAILURES(
            "times an unavailable shard was declared failed but came back by itself before a"
                    + " recovery restored it",
            ofCount(Tag.and(OF_FAULT, FAILURE, BY), DetectionMetrics::unnecessaryFailures)),
    NEEDLESS_FAILOVERS(
            "times a shard was declared failed, or a leader was replaced, although its node was"
                    + " running, or was only paused or cut off and returned later",
            ofCount(OF_PARTITION, NeedlessFailovers::count)),
    LATE_HEARTBEATS(
            "heartbeats from shards that had been declared failed",
            selectAll(LateHeartbeat.class, LateHeartbeat::partition).taggedBy(FAULT)),
    PAUSES("times operations were paused for a recovery", selectAll(Paused.class).taggedBy(BY)),
    PAUSE_TIMEOUTS(
            "pauses that timed out before in-flight operations had drained",
            selectAll(PauseTimedOut.class).taggedBy(BY)),
    ROUNDS_COMPLETED(
            "barrier rounds that all shards reached in time; attributed to the shard that arrived"
                    + " last",
            selectAll(RoundCompleted.class, RoundCompleted::last)),
    ROUNDS_BROKEN("barrier rounds that a shard missed", selectAll(RoundBroken.class)),
    MESSAGES_DELIVERED(
            "messages that arrived", ofCount(OF_MESSAGE, MessageMetrics::countDelivered)),
    MESSAGES_DROPPED(
            "messages that were lost",
            selectAll(MessageDropped.class)
                    .taggedBy(MESSAGE, MessageDropped::message)
                    .taggedBy(FROM, MessageDropped::from)
                    .taggedBy(TO, MessageDropped::to)
                    .taggedBy(LOSS, MessageDropped::cause)),
    OPERATIONS_COMPLETED(
            "completed operations",
            selectAll(OperationCompleted.class, OperationCompleted::partition)),
    OPERATIONS_REJECTED(
            "operations that were rejected or dropped because of a pause or overload",
            ofCount(OF_PARTITION, RequestMetrics::rejectedOperations)),
    OPERATIONS_LOST(
            "operations that were lost because the node was down or the client was unreachable",
            selectAll(OperationLost.class, OperationLost::partition)),
    ALERTS(
            "exceeded limits, counted at every monitor poll",
            selectAll(AlertFired.class).taggedBy(RULE, AlertFired::rule)),
    ALERTS_RAISED(
            "monitor alerts, each counted once",
            selectAll(AlertRaised.class).taggedBy(RULE, AlertRaised::rule)),
    REJOINS(
            "times a shard was asked to rejoin",
            selectAll(RejoinAsked.class, RejoinAsked::partition).taggedBy(FAULT)),
    CONFLICTING_RECOVERIES(
            "recoveries that a handler would start (quorum state 1) for a shard that is up and that"
                    + " another, unreachable handler has not given up on",
            ofCount(Tag.and(OF_PARTITION, HANDLER), SplitBrainMetrics::countConflictingRecoveries)
                    .requiring(HandlerPlaced.class)),
    VIEW_DISAGREEMENT(
            "times two handlers' views of the shards diverged",
            ofCount(Tag.and(OF_RUN, HANDLERS), SplitBrainMetrics::countViewDisagreements)
                    .requiring(HandlerPlaced.class)),
    ELECTIONS(
            "times a member stood for election or, in protocols without voting, became leader",
            ofCount(Tag.and(OF_RUN, NODE), LeadershipMetrics::countElections)
                    .requiring(ElectionObserved.class)),
    FAILED_ELECTIONS(
            "candidacies that timed out with too few votes",
            selectAll(ElectionFailed.class).taggedBy(NODE, ElectionFailed::node)),
    LEADER_CHANGES(
            "times leadership passed to a different member",
            ofCount(Tag.and(OF_RUN, NODE), LeadershipMetrics::leaderChanges)
                    .requiring(ElectionObserved.class)),
    TERMS(
            "terms in which a member was leader or candidate",
            ofCount(OF_RUN, LeadershipMetrics::countTerms).requiring(ElectionObserved.class)),
    SELF_STOPS(
            "times a member stopped itself because it was declared failed, saw no quorum or lost"
                    + " its lease",
            selectAll(SelfStopped.class)
                    .taggedBy(NODE, SelfStopped::node)
                    .taggedBy(SELF_STOP, SelfStopped::cause)),
    HELD_RECOVERIES(
            "recoveries delayed by throttling",
            selectAll(RecoveryHeldBack.class, RecoveryHeldBack::partition)
                    .taggedBy(FAULT)
                    .taggedBy(BRAKE, RecoveryHeldBack::brake)
                    .taggedBy(BY)),
    REQUESTS_ANSWERED(
            "requests that received a response in time",
            selectAll(RequestAnswered.class, RequestAnswered::partition).taggedBy(Tag.OPERATION)),
    REQUESTS_FAILED(
            "requests that failed, or that are still being retried at the end after a wait longer"
                    + " than `expect.slo` and than any `request.latency`",
            selectAll(RequestFailed.class, RequestFailed::partition)
                    .taggedBy(GIVING_UP, RequestFailed::cause)
                    .taggedBy(Tag.OPERATION)
                    .count()
                    .withUnanswered(RequestMetrics::failures)),
    REQUESTS_SENT(
            "client attempts including retries (the offered load), counted when the request ends,"
                    + " or at the end of the run if it is overdue",
            ofCount(OF_PARTITION, RequestMetrics::attemptCount).requiring(RequestObserved.class)),
    BREAKER_OPENINGS(
            "times a client circuit breaker opened, including reopening after a trial request",
            selectAll(BreakerChanged.class, BreakerChanged::partition)
                    .where(change -> change.to() == BreakerState.OPEN)),
    BUCKETS_LOST("buckets with no remaining copy", selectAll(BucketLost.class)),
    CHECKPOINTS(
            "checkpoints that became durable",
            selectAll(CheckpointWritten.class, CheckpointWritten::partition)),
    CHECKPOINTS_ABORTED(
            "checkpoints that were started but never became durable",
            selectAll(CheckpointAborted.class, CheckpointAborted::partition)),
    WRITES_FAILED(
            "key writes that too few replicas acknowledged in time", selectAll(WriteFailed.class)),
    READS_FAILED(
            "key reads to which too few replicas responded in time", selectAll(ReadFailed.class)),
    READS_STALE(
            "reads that returned a value older than a previously acknowledged write",
            selectAll(KeyRead.class).where(read -> read.missed() > 0)),
    KEYS_LOST("keys with no remaining replica", selectAll(KeyLost.class)),
    BUCKETS_DUPLICATED(
            "times two shards started serving the same bucket at once",
            ofCount(OF_RUN, OwnershipMetrics::dualOwnershipCount).requiring(BucketObserved.class)),
    MIGRATIONS_COMPLETED(
            "completed bucket handovers; attributed to the former owner",
            selectAll(MigrationFinished.class, MigrationFinished::from)),
    MIGRATIONS_ABORTED(
            "bucket handovers that were aborted, so that the owner kept the bucket",
            selectAll(MigrationAborted.class, MigrationAborted::from)
                    .taggedBy(ABORT, MigrationAborted::cause)),
    SLICES_INCOMPLETE(
            "times a shard started the next slice without one of its neighbours",
            selectAll(SliceAwaited.class, SliceAwaited::partition)
                    .where(slice -> !slice.missing().isEmpty())),
    INCIDENTS(
            "times a peer detected, or was notified of, a problem with other peers",
            selectAll(IncidentFound.class).taggedBy(NODE, IncidentFound::peer)),
    INCIDENTS_GIVEN_UP(
            "incidents that a peer abandoned",
            selectAll(IncidentGivenUp.class).taggedBy(NODE, IncidentGivenUp::peer)),
    REMEDIES_FAILED(
            "remedies that a peer tried without success",
            selectAll(RemedyFailed.class)
                    .taggedBy(NODE, RemedyFailed::peer)
                    .taggedBy(REMEDY, RemedyFailed::remedy)),
    FAILURES_AVOIDED(
            "machine failures that were avoided because the node had moved away in time",
            ofCount(
                            Tag.and(OF_RUN, NODE),
                            filter ->
                                    PredictionStatistics.subscribe(
                                            filter, seen -> new Tally(seen.avoidedFailures())))
                    .requiring(PredictionObserved.class)),
    WASTED_MOVES(
            "times a node moved off a machine that did not fail",
            ofCount(
                            Tag.and(OF_RUN, NODE),
                            filter ->
                                    PredictionStatistics.subscribe(
                                            filter, seen -> new Tally(seen.wastedMoves())))
                    .requiring(PredictionObserved.class)),
    FALSE_INCIDENTS(
            "times a peer detected a problem with other peers although both it and they were"
                    + " available",
            ofCount(Tag.and(OF_RUN, NODE), PeerMetrics::countFalseIncidents)
                    .requiring(PeerObserved.class)),
    OPERATIONS_DISCARDED(
            "operations that peers rolled back because another log was chosen; each counts once,"
                    + " even if several peers had it",
            ofCount(OF_RUN, PeerMetrics::discardedOperations).requiring(PeerObserved.class)),
    ANSWERS_FORGOTTEN(
            "votes, log entries and writes that a node acknowledged and then lost in a crash",
            selectAll(AnswersForgotten.class).sum(AnswersForgotten::answers)),
    PEAK_QUEUE_DEPTH(
            "maximum number of recoveries deferred at the same time",
            ofPeak(Tag.and(OF_PARTITION, BY), AvailabilityMetrics::peakQueued)),
    PEAK_UNHEALTHY(
            "maximum number of shards suspected or failed at the same time",
            ofPeak(Tag.and(OF_PARTITION, BY), AvailabilityMetrics::peakUnhealthy)),
    RECOVERY_SUCCESS_RATE(
            "fraction of finished recovery attempts that succeeded",
            fraction(Tag.and(OF_FAULT, BY), RecoveryMetrics::successRate)),
    HEALTH_RATIO(
            "fraction of time during which shards were considered healthy",
            fraction(Tag.and(OF_PARTITION, BY), AvailabilityMetrics::healthyFraction)),
    QUERY_ACCURACY(
            "fraction of shard uptime during which the shard was considered healthy",
            fraction(Tag.and(OF_PARTITION, BY), AvailabilityMetrics::measureQueryAccuracy)),
    UNAVAILABILITY(
            "fraction of time during which shards were down, cut off, declared failed or paused for"
                    + " a recovery",
            fraction(Tag.and(OF_PARTITION, BY), AvailabilityMetrics::unavailableFraction)),
    REPEATED_REQUESTS(
            "fraction of client attempts that were retries",
            fraction(OF_PARTITION, RequestMetrics::retryFraction).requiring(RequestObserved.class)),
    WASTED_WORK(
            "fraction of responses that arrived after the client's timeout",
            fraction(OF_PARTITION, RequestMetrics::lateResponseFraction)
                    .requiring(RequestObserved.class)),
    PREDICTION_ACCURACY(
            "avoided failures divided by the sum of avoided failures, wasted moves and failures"
                    + " that were not avoided",
            avoidedFailureRatio(
                    it -> it.avoidedFailures() + it.wastedMoves() + it.missedFailures())),
    PREDICTION_PRECISION(
            "fraction of moves to another machine that were followed by a failure of the old"
                    + " machine",
            avoidedFailureRatio(it -> it.avoidedFailures() + it.wastedMoves())),
    PREDICTION_RECALL(
            "fraction of machine failures before which the node had moved away in time",
            avoidedFailureRatio(it -> it.avoidedFailures() + it.missedFailures())),
    REMEDY_SUCCESS_RATE(
            "fraction of peers' finished remedies that succeeded",
            fraction(Tag.and(OF_RUN, NODE, REMEDY), PeerMetrics::remedySuccessRate)
                    .requiring(PeerObserved.class)),
    MISTAKE_RATE(
            "false suspicions per day of shard uptime",
            ofRate(Tag.and(OF_PARTITION, BY), DetectionMetrics::measureMistakeRate));

    private final String key = Kind.name(this).replace('-', '.');
    private final String description;
    private final MetricDefinition<?> measure;

    Metrics(String description, EventMetricBuilder<?> each) {
        this(description, each.count());
    }

    Metrics(String description, MetricDefinition<?> measure) {
        this.description = description;
        this.measure = measure;
    }

    private static MetricDefinition<Samples> phaseLatency(RecoveryPhase phase) {
        return ofLatency(
                        Tag.and(OF_FAULT, OUTCOME, BY),
                        filter -> RecoveryMetrics.phaseLatency(phase, filter))
                .withoutChart();
    }

    /// Defines the ratio of avoided failures to the given denominator.
    private static MetricDefinition<Ratio> avoidedFailureRatio(
            ToLongFunction<PredictionStatistics> of) {
        return fraction(
                        Tag.and(OF_RUN, NODE),
                        filter ->
                                PredictionStatistics.subscribe(
                                        filter,
                                        it -> new Ratio(it.avoidedFailures(), of.applyAsLong(it))))
                .requiring(PredictionObserved.class);
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Family family() {
        return measure.family();
    }

    @Override
    public List<Tag> tags() {
        return measure.tags();
    }

    @Override
    public boolean isDrawn() {
        return measure.isDrawn();
    }

    @Override
    public Supplier<? extends Measurement> measure(TagFilter filter) {
        if (filter.isOfPrograms() && this == REQUESTS_ANSWERED) {
            return () -> filter.calls().countCalls(filter, ResponseWait.Ending.ANSWERED);
        }
        if (filter.isOfPrograms() && this == REQUESTS_FAILED) {
            return () -> filter.calls().countCalls(filter, ResponseWait.Ending.FAILED);
        }
        return filter.course().has(measure.kind())
                ? measure.begin().apply(filter)
                : measure.family()::nothing;
    }
}
