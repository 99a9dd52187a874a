package io.faultline.report.metric;

import static io.faultline.report.metric.Each.each;
import static io.faultline.report.metric.Measure.count;
import static io.faultline.report.metric.Measure.latency;
import static io.faultline.report.metric.Measure.peak;
import static io.faultline.report.metric.Measure.rate;
import static io.faultline.report.metric.Measure.share;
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

/// What every run measures, in the order in which reports list it: latencies, counts, peaks, shares
/// and rates.
public enum Metrics implements Metric {
    SUSPICION_LATENCY(
            "from the true beginning of a fault to SUSPECTED; without mistakes, which"
                    + " false.suspicions counts",
            latency(Tag.and(OF_FAULT, SUSPICION, BY), Detection::suspicion)),
    PERMANENT_SUSPICION_LATENCY(
            "from the true beginning of a fault to the last SUSPECTED before the partition is up"
                + " again or restored, or 0 if it was suspected before; without suspicions that are"
                + " withdrawn during the outage",
            latency(Tag.and(OF_FAULT, SUSPICION, BY), PermanentSuspicion::begin).undrawn()),
    CONFIRMATION_LATENCY(
            "from SUSPECTED to FAILED, rightly or not; without suspicions that are withdrawn",
            latency(Tag.and(OF_FAULT, FAILURE, BY), Detection::confirmation).undrawn()),
    DETECTION_LATENCY(
            "from the true beginning of a fault to FAILED; without mistakes, which false.failures"
                    + " counts",
            latency(Tag.and(OF_FAULT, FAILURE, BY), Detection::failure)),
    MISTAKE_DURATION(
            "from when a partition that is up becomes SUSPECTED until it is believed healthy again,"
                    + " or goes down in truth; without mistakes that stand when the run ends",
            latency(Tag.and(OF_PARTITION, SUSPICION, BY), Detection::mistakes)),
    MISTAKE_RECURRENCE(
            "from the beginning of a mistake about a partition to the next one about it; without"
                    + " the time before the first and after the last",
            latency(Tag.and(OF_PARTITION, SUSPICION, BY), Detection::recurrence).undrawn()),
    RECOVERY_LATENCY(
            "from FAILED to HEALTHY, by a recovery or an operator, with all waits, pauses and"
                + " failed attempts; without partitions that are still failed when the run ends. It"
                + " includes any wait for the fault to end, so it is not the time until service is"
                + " back",
            latency(Tag.and(OF_FAULT, PHASE, HEALING, BY), Recovering::latency)),
    LOCK_WAIT(
            "from when a recovery is admitted until it gets its permit; without those that give up"
                    + " waiting",
            each(LockGranted.class, LockGranted::partition)
                    .by(FAULT, BY)
                    .span(LockGranted::waited)),
    PHASE_DETECTING("what an attempt takes in DETECTING", phase(RecoveryPhase.DETECTING)),
    PHASE_REDISTRIBUTING(
            "what an attempt takes in REDISTRIBUTING", phase(RecoveryPhase.REDISTRIBUTING)),
    PHASE_REBALANCING("what an attempt takes in REBALANCING", phase(RecoveryPhase.REBALANCING)),
    PHASE_VALIDATING("what an attempt takes in VALIDATING", phase(RecoveryPhase.VALIDATING)),
    DRAIN_TIME(
            "from when operations are paused until none is in flight; without pauses whose time"
                    + " runs out first",
            each(Quiesced.class).by(BY).span(Quiesced::waited).undrawn()),
    PAUSE_DURATION(
            "from when operations are paused until they resume, where recoveries that overlap share"
                    + " a pause; without a pause that the end of the run cuts short",
            each(Resumed.class).by(BY).span(Resumed::paused)),
    BARRIER_COMPLETION(
            "from the first arrival of a round to the last, or at a barrier that polls, to the look"
                    + " that finds it; without rounds that break or go on without a partition",
            each(RoundCompleted.class, RoundCompleted::last).span(RoundCompleted::took)),
    MESSAGE_DELAY(
            "from when a message is sent until it arrives; without messages that are lost",
            latency(OF_MESSAGE, Messages::delays)),
    OPERATION_LATENCY(
            "from when an operation arrives at its partition until it is done, with its time in the"
                    + " queue; without operations that are refused or lost",
            each(OperationCompleted.class, OperationCompleted::partition)
                    .span(OperationCompleted::latency)),
    UNHEALTHY_DURATION(
            "from a poll of the monitor that finds a problem to the next one without; without"
                    + " problems that last to the end of the run",
            latency(Tag.and(OF_RUN, LEVEL), Downtimes::unhealthy).of(HealthSampled.class)),
    DUAL_PRIMARY(
            "from when two handlers that cannot reach each other both have a quorum, and each has"
                + " given up a partition that the other has not, until one of these ends or the run"
                + " does; without handlers on nodes that are down",
            latency(Tag.and(OF_RUN, HANDLERS), HandlerViews::dualPrimary).of(HandlerPlaced.class)),
    LEADERLESS_DURATION(
            "from when the leader is gone in truth, or no majority follows it, or the run begins,"
                + " until a majority follows a leader that is there, or the run ends; nothing in"
                + " runs without elections",
            latency(OF_RUN, Leading::leaderless).of(ElectionObserved.class)),
    HANDOVER_DURATION(
            "from when a member is elected until it has learnt what it needs to act; without"
                    + " leaders that step down before",
            each(LeaderReady.class).by(NODE, LeaderReady::node).span(LeaderReady::took)),
    VIEW_DURATION(
            "from the first member that goes by a view, or the start of the run, to the first that"
                    + " goes by the next view; without the last view",
            latency(OF_RUN, Leading::views).of(ViewObserved.class).undrawn()),
    ABSENCE_DURATION(
            "from when a member refuses all operations, pauses or exits by itself until it returns,"
                    + " or the run ends",
            latency(Tag.and(OF_RUN, NODE), Downtimes::absence).of(MemberObserved.class)),
    REQUEST_LATENCY(
            "from when a client wants to ask until it has the answer, after all its attempts;"
                    + " without requests that fail",
            each(RequestAnswered.class, RequestAnswered::partition).span(RequestAnswered::latency)),
    BREAKER_DURATION(
            "from when a circuit breaker of clients opens until it closes, trials in between"
                    + " included, or the run ends",
            latency(OF_PARTITION, ClientRequests::breakers).of(RequestObserved.class).undrawn()),
    ORPHANED_TIME(
            "from when the owner of a bucket becomes unavailable until an available partition"
                    + " serves the bucket by the newest decision, or the run ends; without gaps of"
                    + " length 0",
            latency(OF_RUN, Ownership::orphaned).of(BucketObserved.class)),
    STALE_TIME(
            "from when a partition takes a bucket over while another serves it until the old owner"
                    + " stops, or the run ends; without owners that are down or paused",
            latency(OF_RUN, Ownership::stale).of(BucketObserved.class)),
    UNDER_REPLICATED_TIME(
            "from when a controller gives a replica of a bucket up until the bucket has as many as"
                    + " at the start, or the run ends",
            latency(Tag.and(OF_RUN, BY), Ownership::underReplicated).of(BucketObserved.class)),
    WRITES_LOST(
            "from the last write that the new owner of a bucket has to the last one before it took"
                    + " over, if clients write all the time; without owners that have all writes",
            latency(OF_RUN, Ownership::writesLost).of(BucketObserved.class).undrawn()),
    STATE_LOST(
            "from when the checkpoint was captured to which a partition goes back, or it went back"
                + " to it before, to the crash: the recovery point; without partitions that do not"
                + " get their state back",
            each(StateRestored.class, StateRestored::partition)
                    .span(StateRestored::lost)
                    .undrawn()),
    RESTORE_TIME(
            "from a crash until the partition has its state again: the recovery time; without"
                    + " partitions that do not get their state back",
            each(StateRestored.class, StateRestored::partition)
                    .span(StateRestored::after)
                    .undrawn()),
    CHECKPOINT_DURATION(
            "from when a checkpoint is captured until it is durable; without checkpoints that never"
                    + " are",
            each(CheckpointWritten.class, CheckpointWritten::partition)
                    .span(CheckpointWritten::took)
                    .undrawn()),
    MIGRATION_LATENCY(
            "from when a partition is asked to hand a bucket over until it knows that all have done"
                    + " so; without migrations that are aborted or not over",
            each(MigrationFinished.class, MigrationFinished::from).span(MigrationFinished::took)),
    IN_DOUBT_TIME(
            "from when a partition promises to take part in a migration until it learns the"
                    + " outcome, or the run ends",
            latency(OF_PARTITION, Ownership::inDoubt).of(MigrationObserved.class)),
    WRITE_LATENCY(
            "from when a client writes a key until enough replicas have confirmed it; without"
                    + " writes that fail",
            each(KeyWritten.class).span(KeyWritten::latency).undrawn()),
    READ_LATENCY(
            "from when a client reads a key until enough replicas have answered; without reads that"
                    + " fail",
            each(KeyRead.class).span(KeyRead::latency).undrawn()),
    REPLICATION_LAG(
            "from when a key is written until a replica has it, for each replica; without replicas"
                    + " that never get it, or get something newer first",
            each(VersionStored.class, VersionStored::partition).span(VersionStored::lag).undrawn()),
    READ_STALENESS(
            "from when a newer write was confirmed than the one that a read returns to the"
                    + " beginning of that read; without reads that return the newest",
            each(KeyRead.class).when(read -> read.missed() > 0).span(KeyRead::stale).undrawn()),
    SLICE_WAIT(
            "from when a partition has done a slice until it goes on to the next one; without"
                    + " slices after which it need not wait",
            each(SliceAwaited.class, SliceAwaited::partition).span(SliceAwaited::waited)),
    INCIDENT_DURATION(
            "from when a peer finds others in trouble until it sees that a remedy has helped;"
                    + " without incidents that are given up or not over",
            each(IncidentSolved.class)
                    .by(NODE, IncidentSolved::peer)
                    .by(REMEDY, IncidentSolved::remedy)
                    .span(IncidentSolved::took)),
    JOB_DOWNTIME(
            "from when no partition does a job any more until one does, or the run ends",
            latency(OF_RUN, Downtimes::jobs).of(JobObserved.class).undrawn()),
    SEPARATION_DURATION(
            "from when a peer goes on without others, as one of the majority, until it has heard"
                    + " from all of them, or the run ends; without peers that wait for the others,"
                    + " which incident.duration has",
            latency(Tag.and(OF_RUN, NODE), AmongPeers::separations).of(PeerObserved.class)),
    RIVAL_MAJORITIES(
            "from when two peers go on without each other, each as one of the majority, until no"
                    + " two do, or the run ends",
            latency(OF_RUN, AmongPeers::rivals).of(PeerObserved.class)),
    CATCH_UP_DURATION(
            "from when a peer notices that others may have another log until it has theirs; without"
                    + " peers that have it already",
            each(LogCaughtUp.class).by(NODE, LogCaughtUp::peer).span(LogCaughtUp::took)),
    COMMIT_LATENCY(
            "from when a leader adds an entry to the log until a majority has stored it; without"
                    + " entries that never are",
            each(EntryCommitted.class).span(EntryCommitted::latency).undrawn()),
    COMMIT_GAP(
            "from when an entry of the log is committed, whichever member leads, until the next one"
                    + " is, or the run ends",
            latency(OF_RUN, Leading::commitGaps).of(ElectionObserved.class).undrawn()),
    PREDICTION_LEAD(
            "from when a node begins to leave a machine whose failure is foreseen until the machine"
                    + " fails; without moves that no failure follows",
            latency(Tag.and(OF_RUN, NODE), Prophecies::lead)
                    .of(PredictionObserved.class)
                    .undrawn()),
    FAILURES(
            "times a partition became FAILED, rightly or not",
            each(StatusChanged.class, StatusChanged::partition)
                    .when(change -> change.to() == PartitionStatus.FAILED)
                    .by(FAULT)
                    .by(FAILURE, StatusChanged::reason)
                    .by(BY)),
    ATTEMPTS(
            "recovery attempts; one that fails before its first phase counts when it ends",
            count(Tag.and(OF_FAULT, BY), Recovering::attempts)),
    SUCCESSES(
            "recovery attempts that succeeded",
            each(AttemptFinished.class, AttemptFinished::partition)
                    .when(AttemptFinished::succeeded)
                    .by(FAULT, BY)),
    RETRIES(
            "failed recovery attempts that were followed by the wait for another",
            each(RetryScheduled.class, RetryScheduled::partition).by(FAULT, BY)),
    INCONSISTENT_RECOVERIES(
            "recovery attempts that succeeded although operations were in flight",
            each(AttemptFinished.class, AttemptFinished::partition)
                    .when(attempt -> attempt.succeeded() && attempt.inconsistent())
                    .by(FAULT, BY)),
    QUEUED(
            "recoveries put off until there is a quorum (quorum state 2)",
            each(Observed.Queued.class, Observed.Queued::partition).by(FAULT, BY)),
    ESCALATIONS(
            "partitions left to an operator",
            each(Escalated.class, Escalated::partition)
                    .by(FAULT)
                    .by(ESCALATION, Escalated::cause)
                    .by(BY)),
    QUORUM_LOSSES(
            "failures in quorum state 3: not even the recoveries in progress would make a quorum",
            each(QuorumJudged.class, QuorumJudged::partition)
                    .when(judged -> judged.state() == 3)
                    .by(FAULT, BY)),
    FALSE_SUSPICIONS(
            "times a partition was suspected that was up, and of which the script plays no fault",
            count(Tag.and(OF_PARTITION, SUSPICION, BY), Detection::falseSuspicions)),
    FALSE_FAILURES(
            "times a partition was declared failed that was up, and of which the script plays no"
                    + " fault",
            count(Tag.and(OF_PARTITION, FAILURE, BY), Detection::falseFailures)),
    UNNECESSARY_FAILURES(
            "times a partition was declared failed while it was unavailable, and came back by"
                    + " itself before a recovery had helped",
            count(Tag.and(OF_FAULT, FAILURE, BY), Detection::unnecessary)),
    LATE_HEARTBEATS(
            "heartbeats of partitions that were believed failed",
            each(LateHeartbeat.class, LateHeartbeat::partition).by(FAULT)),
    PAUSES("times operations began to be refused for a recovery", each(Paused.class).by(BY)),
    PAUSE_TIMEOUTS(
            "pauses whose time was over before operations had come to rest",
            each(PauseTimedOut.class).by(BY)),
    ROUNDS_COMPLETED(
            "barrier rounds that all partitions reached in time; the partition is the one that"
                    + " arrived last",
            each(RoundCompleted.class, RoundCompleted::last)),
    ROUNDS_BROKEN("barrier rounds that a partition missed", each(RoundBroken.class)),
    MESSAGES_DELIVERED("messages that arrived", count(OF_MESSAGE, Messages::delivered)),
    MESSAGES_DROPPED(
            "messages that were lost",
            each(MessageDropped.class)
                    .by(MESSAGE, MessageDropped::message)
                    .by(FROM, MessageDropped::from)
                    .by(TO, MessageDropped::to)
                    .by(LOSS, MessageDropped::cause)),
    OPERATIONS_COMPLETED(
            "completed operations", each(OperationCompleted.class, OperationCompleted::partition)),
    OPERATIONS_REJECTED(
            "operations that were refused or dropped because of a pause or overload",
            count(OF_PARTITION, ClientRequests::rejected)),
    OPERATIONS_LOST(
            "operations that were lost because the node was down or the client out of reach",
            each(OperationLost.class, OperationLost::partition)),
    ALERTS(
            "exceeded limits, counted at each poll of the monitor",
            each(AlertFired.class).by(RULE, AlertFired::rule)),
    ALERTS_RAISED(
            "alerts of the monitor, counted once each",
            each(AlertRaised.class).by(RULE, AlertRaised::rule)),
    REJOINS(
            "times a partition was asked to join again",
            each(RejoinAsked.class, RejoinAsked::partition).by(FAULT)),
    CONFLICTING_RECOVERIES(
            "recoveries that a handler would begin (quorum state 1) of a partition that is up, and"
                    + " that another handler, out of its reach, has not given up",
            count(Tag.and(OF_PARTITION, HANDLER), HandlerViews::conflicts).of(HandlerPlaced.class)),
    VIEW_DISAGREEMENT(
            "times the beliefs of two handlers about the partitions began to differ",
            count(Tag.and(OF_RUN, HANDLERS), HandlerViews::disagreements).of(HandlerPlaced.class)),
    ELECTIONS(
            "times a member stood for election; where there are no votes, times one began to lead",
            count(Tag.and(OF_RUN, NODE), Leading::elections).of(ElectionObserved.class)),
    FAILED_ELECTIONS(
            "candidates with too few votes at the end of their time",
            each(ElectionFailed.class).by(NODE, ElectionFailed::node)),
    LEADER_CHANGES(
            "times another member began to lead than the one before it",
            count(Tag.and(OF_RUN, NODE), Leading::changes).of(ElectionObserved.class)),
    TERMS(
            "terms in which a member led or wanted to",
            count(OF_RUN, Leading::terms).of(ElectionObserved.class)),
    SELF_STOPS(
            "times a member reacted because it was declared failed, saw no quorum or lost its"
                    + " lease",
            each(SelfStopped.class).by(NODE, SelfStopped::node).by(SELF_STOP, SelfStopped::cause)),
    HELD_RECOVERIES(
            "recoveries that a brake delayed",
            each(RecoveryHeldBack.class, RecoveryHeldBack::partition)
                    .by(FAULT)
                    .by(BRAKE, RecoveryHeldBack::brake)
                    .by(BY)),
    REQUESTS_ANSWERED(
            "requests that were answered in time",
            each(RequestAnswered.class, RequestAnswered::partition)),
    REQUESTS_FAILED(
            "requests that failed",
            each(RequestFailed.class, RequestFailed::partition)
                    .by(GIVING_UP, RequestFailed::cause)),
    REQUESTS_SENT(
            "attempts of clients, repetitions included: the offered load; they count when their"
                    + " request has ended",
            count(OF_PARTITION, ClientRequests::sent).of(RequestObserved.class)),
    BREAKER_OPENINGS(
            "times circuit breakers of clients opened, again after a trial included",
            each(BreakerChanged.class, BreakerChanged::partition)
                    .when(change -> change.to() == BreakerState.OPEN)),
    BUCKETS_LOST("buckets without a copy", each(BucketLost.class)),
    CHECKPOINTS(
            "checkpoints that became durable",
            each(CheckpointWritten.class, CheckpointWritten::partition)),
    CHECKPOINTS_ABORTED(
            "checkpoints that were begun and never became durable",
            each(CheckpointAborted.class, CheckpointAborted::partition)),
    WRITES_FAILED(
            "writes of keys that too few replicas confirmed in time", each(WriteFailed.class)),
    READS_FAILED("reads of keys that too few replicas answered in time", each(ReadFailed.class)),
    READS_STALE(
            "reads that returned something older than a write that had been confirmed before",
            each(KeyRead.class).when(read -> read.missed() > 0)),
    KEYS_LOST("keys without a replica", each(KeyLost.class)),
    BUCKETS_DUPLICATED(
            "times a bucket came to be served by two partitions at once",
            count(OF_RUN, Ownership::duplicated).of(BucketObserved.class)),
    MIGRATIONS_COMPLETED(
            "buckets that were handed over; the partition is the former owner",
            each(MigrationFinished.class, MigrationFinished::from)),
    MIGRATIONS_ABORTED(
            "times an owner kept a bucket that it was about to hand over",
            each(MigrationAborted.class, MigrationAborted::from)
                    .by(ABORT, MigrationAborted::cause)),
    SLICES_INCOMPLETE(
            "times a partition went on to the next slice without a neighbour",
            each(SliceAwaited.class, SliceAwaited::partition)
                    .when(slice -> !slice.missing().isEmpty())),
    INCIDENTS(
            "times a peer found others in trouble, or was told of it",
            each(IncidentFound.class).by(NODE, IncidentFound::peer)),
    INCIDENTS_GIVEN_UP(
            "incidents about which a peer does nothing any more",
            each(IncidentGivenUp.class).by(NODE, IncidentGivenUp::peer)),
    REMEDIES_FAILED(
            "remedies of peers that did not help",
            each(RemedyFailed.class).by(NODE, RemedyFailed::peer).by(REMEDY, RemedyFailed::remedy)),
    FAILURES_AVOIDED(
            "failures of machines that nodes had left in time",
            count(
                            Tag.and(OF_RUN, NODE),
                            sieve -> Prophecies.begin(sieve, seen -> new Tally(seen.avoided())))
                    .of(PredictionObserved.class)),
    WASTED_MOVES(
            "times a node left a machine that did not fail",
            count(
                            Tag.and(OF_RUN, NODE),
                            sieve -> Prophecies.begin(sieve, seen -> new Tally(seen.wasted())))
                    .of(PredictionObserved.class)),
    FALSE_INCIDENTS(
            "times a peer found others in trouble although it was available itself, and so were"
                    + " they",
            count(Tag.and(OF_RUN, NODE), AmongPeers::falseIncidents).of(PeerObserved.class)),
    OPERATIONS_DISCARDED(
            "operations that peers took back, since another log was chosen; one that several had"
                    + " counts once",
            count(OF_RUN, AmongPeers::discarded).of(PeerObserved.class)),
    ANSWERS_FORGOTTEN(
            "votes, entries and writes that nodes had answered, and forgot in a crash",
            each(AnswersForgotten.class).sum(AnswersForgotten::answers)),
    PEAK_QUEUE_DEPTH(
            "the most recoveries that were put off at one time",
            peak(Tag.and(OF_PARTITION, BY), Availability::mostQueued)),
    PEAK_UNHEALTHY(
            "the most partitions that were suspected or failed at one time",
            peak(Tag.and(OF_PARTITION, BY), Availability::mostUnhealthy)),
    RECOVERY_SUCCESS_RATE(
            "successes in finished recovery attempts",
            share(Tag.and(OF_FAULT, BY), Recovering::successes)),
    HEALTH_RATIO(
            "time in which partitions were believed healthy, in all their time",
            share(Tag.and(OF_PARTITION, BY), Availability::healthy)),
    QUERY_ACCURACY(
            "time in which partitions that are up were believed healthy, in all time in which they"
                    + " are up",
            share(Tag.and(OF_PARTITION, BY), Availability::accuracy)),
    UNAVAILABILITY(
            "time in which partitions are down, cut off, declared failed, or paused for a recovery,"
                    + " in all their time",
            share(Tag.and(OF_PARTITION, BY), Availability::out)),
    REPEATED_REQUESTS(
            "repetitions in all attempts of clients",
            share(OF_PARTITION, ClientRequests::repeated).of(RequestObserved.class)),
    WASTED_WORK(
            "answers after the time-out of the client, in all answers that clients got",
            share(OF_PARTITION, ClientRequests::wasted).of(RequestObserved.class)),
    PREDICTION_ACCURACY(
            "avoided failures in these, wasted moves and failures that were not avoided",
            prophecies(it -> it.avoided() + it.wasted() + it.missed())),
    PREDICTION_PRECISION(
            "moves to another machine that a failure of the old one followed, in all moves",
            prophecies(it -> it.avoided() + it.wasted())),
    PREDICTION_RECALL(
            "failures of machines that nodes had left in time, in all failures of machines",
            prophecies(it -> it.avoided() + it.missed())),
    REMEDY_SUCCESS_RATE(
            "remedies of peers that helped, in all that are over",
            share(Tag.and(OF_RUN, NODE, REMEDY), AmongPeers::remedies).of(PeerObserved.class)),
    MISTAKE_RATE(
            "false suspicions in a day in which a partition is up",
            rate(Tag.and(OF_PARTITION, BY), Detection::mistakeRate));

    private final String key = Kind.name(this).replace('-', '.');
    private final String description;
    private final Measure<?> measure;

    Metrics(String description, Each<?> each) {
        this(description, each.count());
    }

    Metrics(String description, Measure<?> measure) {
        this.description = description;
        this.measure = measure;
    }

    private static Measure<Samples> phase(RecoveryPhase phase) {
        return latency(Tag.and(OF_FAULT, OUTCOME, BY), sieve -> Recovering.phase(phase, sieve))
                .undrawn();
    }

    /// How many failures were avoided, of so many.
    private static Measure<Ratio> prophecies(ToLongFunction<Prophecies> of) {
        return share(
                        Tag.and(OF_RUN, NODE),
                        sieve ->
                                Prophecies.begin(
                                        sieve, it -> new Ratio(it.avoided(), of.applyAsLong(it))))
                .of(PredictionObserved.class);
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
    public Supplier<? extends Measurement> measure(Sieve sieve) {
        return sieve.course().has(measure.kind())
                ? measure.begin().apply(sieve)
                : measure.family()::nothing;
    }
}
