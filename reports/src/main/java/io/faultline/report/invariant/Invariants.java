package io.faultline.report.invariant;

import static io.faultline.report.invariant.InvariantDefinition.guarantee;
import static io.faultline.report.invariant.InvariantDefinition.modelLaw;
import static io.faultline.report.invariant.InvariantDefinition.ofClientHistory;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.observation.BucketObserved;
import io.faultline.model.observation.ElectionObserved;
import io.faultline.model.observation.ElectionObserved.EntryCommitted;
import io.faultline.model.observation.MigrationObserved;
import io.faultline.model.observation.Observed.HandlerPlaced;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.PeerObserved;
import io.faultline.model.observation.ReplicaObserved;
import io.faultline.model.observation.RequestObserved;
import io.faultline.model.observation.ViewObserved;
import io.faultline.report.course.Course;
import io.faultline.report.invariant.history.HistoryCheck;
import io.faultline.report.verdict.Severity;

import java.util.Optional;

/// The catalogue of Faultline's built-in invariants, each with its description and its check, in
/// the order in which reports list them. First come the laws, whose violation is a bug in the
/// model; then the promises, safety guarantees that a simulated system may violate.
public enum Invariants implements Invariant {
    TIME_MONOTONE(
            "time never goes backwards, and no observation precedes its cause",
            modelLaw(Invariants::watchTimeMonotone)),
    EPOCHS_MONOTONE(
            "node incarnations, barrier rounds and recovery attempts are numbered consecutively",
            modelLaw(EpochsMonotone::new)),
    LEGAL_STATUS_TRANSITIONS(
            "healthy → suspected → failed → healthy, or suspected → healthy",
            modelLaw(ShardStatusInvariants::watchLegalStatusTransitions)),
    FAILED_LEAVES_BY_RECOVERY(
            "a failed shard becomes healthy only when a recovery completes or an operator"
                    + " intervenes; a heartbeat is enough only with `healing: by-heartbeat`",
            modelLaw(ShardStatusInvariants::watchFailedShardsHealOnlyByRecovery)),
    ONE_RECOVERY_AT_A_TIME(
            "a shard has at most one recovery at a time, which is admitted once and gets one"
                    + " permit",
            modelLaw(PermitInvariants::watchOneRecoveryPerShard)),
    MAX_CONCURRENT_RECOVERIES(
            "no more recoveries hold permits than the protocol allows",
            modelLaw(PermitInvariants::watchMaxConcurrentRecoveries)),
    RESERVATIONS_ACCOUNTED(
            "every recovery in progress either holds a permit or waits for one; an admitted"
                    + " recovery either gets a permit and releases it, or gives up",
            modelLaw(PermitInvariants::watchReservationsAccountedFor)),
    NO_LOCK_WITHOUT_QUORUM(
            "no recovery is admitted while the shards considered active do not form a quorum; a"
                    + " recovery admitted earlier may still get its permit",
            modelLaw(PermitInvariants::watchNoAdmissionWithoutQuorum)),
    QUORUM_JUDGED_RIGHT(
            "active shards are counted correctly, and the quorum state (1, 2 or 3) and each loss or"
                    + " restoration of the quorum match the counts",
            modelLaw(QuorumJudgedRight::new)),
    PHASES_IN_ORDER(
            "recovery phases run in order: detecting, redistributing, rebalancing, validating,"
                + " complete. An attempt can fail in any phase, but succeeds only after validating",
            modelLaw(RecoveryAttemptInvariants::watchPhasesInOrder)),
    COMPLETE_MEANS_HEALTHY(
            "when a recovery completes, its shard is considered healthy and the shard's node is up",
            modelLaw(ShardStatusInvariants::watchRecoveredShardsAreHealthy)),
    ATTEMPTS_BOUNDED(
            "a recovery makes no more attempts than the protocol allows, except to replace a final"
                    + " attempt that an operator aborted",
            modelLaw(RecoveryAttemptInvariants::watchAttemptsBounded)),
    FAILED_ATTEMPTS_FOLLOWED_UP(
            "a failed attempt is immediately followed by a scheduled retry or, if it was the last"
                    + " one allowed, by escalation to an operator",
            modelLaw(RecoveryAttemptInvariants::watchFailedAttemptsRetriedOrEscalated)),
    QUEUE_WITHOUT_DUPLICATES(
            "no shard appears twice in the queue of deferred recoveries",
            modelLaw(RecoveryQueueInvariants::watchNoDuplicateEntries)),
    QUEUE_CONSERVED(
            "a queued shard stays queued until the queue is drained or the shard becomes healthy;"
                    + " the recovery of every drained shard is started",
            modelLaw(RecoveryQueueInvariants::watchNoLostEntries)),
    PAUSES_RESUMED(
            "every pause ends exactly once, when the last recovery ends, reports its duration"
                    + " correctly, and does not overlap the next pause",
            modelLaw(PausesResumed::new)),
    RECOVERY_WITHIN_PAUSE(
            "recoveries run within a pause (or begin within it, if the pause is a flag), after"
                    + " waiting for in-flight operations, and report whether any shard was not"
                    + " quiescent throughout",
            modelLaw(RecoveryWithinPause::watch)),
    NO_OPERATION_WHILE_PAUSED(
            "no operation is accepted between quiescence and the end of the pause, except by shards"
                    + " that failed before or during the pause",
            modelLaw(NoOperationWhilePaused::new).requiring(OperationCompleted.class)),
    ENTITIES_CONSERVED(
            "every entity has exactly one owner, which is considered healthy or awaits recovery; if"
                + " transfers take time, the owner was healthy at some point during the transfer",
            modelLaw(EntitiesConserved::new)),
    BARRIER_WAITS_FOR_ALL(
            "a barrier round completes, breaks or continues only when every shard not declared"
                    + " failed has arrived or is reported missing",
            modelLaw(BarrierWaitsForAll::new)),
    REQUESTS_END_ONCE(
            "every client request gets a response or fails, exactly once, and before the client's"
                    + " final timeout",
            modelLaw(RequestsEndOnce::new).requiring(RequestObserved.class).onGroundTruth()),
    ONE_VOTE_A_TERM(
            "a member votes for at most one candidate per term, unless its disk is lost in between"
                    + " or the vote did not have to be persisted",
            modelLaw(LeadershipInvariants::oneVotePerTerm)
                    .requiring(ElectionObserved.class)
                    .onGroundTruth()),
    ONE_OWNER_AN_EPOCH(
            "a bucket has only one owner in each epoch, unless a wiped shard takes it again in an"
                    + " epoch that it has forgotten",
            modelLaw(OwnershipInvariants::oneOwnerPerEpoch).requiring(BucketObserved.class)),
    NO_FALSE_FAILURE(
            "no shard that is actually up is declared failed; broken by detector timeouts shorter"
                    + " than the network's delays",
            guarantee(Severity.RISK, ShardStatusInvariants::watchNoFalseFailure)),
    NO_UNNECESSARY_FAILURE(
            "no shard is declared failed if it comes back on its own before a recovery helps (as"
                + " defined for `unnecessary.failures`); broken by detector timeouts shorter than a"
                + " stall",
            guarantee(Severity.RISK, ShardStatusInvariants::watchNoUnnecessaryFailure)
                    .onlyIfNamed()),
    NO_PREMATURE_ESCALATION(
            "no shard is escalated for lack of a quorum while a quorum is actually up; broken by"
                    + " counting suspected shards as lost",
            guarantee(Severity.SERVICE, ShardStatusInvariants::watchNoPrematureEscalation)),
    QUORUM_IN_TRUTH(
            "recoveries start only while a quorum is actually up; broken by failures that are not"
                    + " yet detected, and by recoveries admitted long before they get a permit",
            guarantee(Severity.RISK, PermitInvariants::recoveryHasActualQuorum)),
    REDISTRIBUTION_AT_REST(
            "entities are redistributed only when no operation is in flight; broken by"
                    + " `onPauseTimeout: proceed`",
            guarantee(Severity.RISK, RecoveryAttemptInvariants::redistributionWhenQuiescent)),
    LIVE_OWNERS(
            "entities are assigned only to shards that are actually up; broken by undetected"
                    + " failures of surviving shards",
            guarantee(Severity.SERVICE, OwnershipInvariants::watchOwnersAreUp)),
    BOUNDED_QUEUE(
            "at most five recoveries are deferred at a time; broken by failures that occur faster"
                    + " than recoveries finish",
            guarantee(Severity.RISK, RecoveryQueueInvariants::watchQueueDepthBounded)),
    NO_SPLIT_BRAIN(
            "no two handlers on different sides of a network split both act as the quorum; broken"
                + " by counting only the shards in view, and by quorums smaller than a majority",
            guarantee(Severity.RISK, LeadershipInvariants::watchNoSplitBrain)
                    .requiring(HandlerPlaced.class)
                    .onGroundTruth()),
    ONE_LEADER_A_TERM(
            "no two members are elected in the same term; broken by members that forget their votes"
                    + " or lose them with their disks",
            guarantee(Severity.RISK, LeadershipInvariants::oneLeaderPerTerm)
                    .requiring(ElectionObserved.class)
                    .onGroundTruth()),
    NO_COMMIT_FORGOTTEN(
            "data that a majority of the members has stored remains on a majority; broken by"
                    + " simultaneous power failures of members that acknowledge data before it is"
                    + " durable",
            guarantee(Severity.DATA, LeadershipInvariants::watchNoCommitForgotten)
                    .requiring(EntryCommitted.class)
                    .onGroundTruth()),
    ONE_VIEW_A_NUMBER(
            "no two members install different views with the same number; broken by votes on a view"
                    + " that reach only some members in time",
            guarantee(Severity.RISK, LeadershipInvariants::oneViewPerNumber)
                    .requiring(ViewObserved.class)
                    .onGroundTruth()),
    NO_BUCKET_LOST(
            "at least one copy of every bucket survives; broken by losing all machines that hold"
                    + " its copies at the same time",
            guarantee(Severity.DATA, OwnershipInvariants::watchNoBucketLost)
                    .requiring(BucketObserved.class)),
    NO_WRITE_LOST(
            "the new owner of a bucket has all writes to the bucket; broken by lagging replicas",
            guarantee(Severity.DATA, OwnershipInvariants::watchNoWriteLost)
                    .requiring(BucketObserved.class)),
    NO_STALE_SERVING(
            "only the newest owner of a bucket serves it; broken by old owners that are cut off or"
                    + " wrongly declared failed, and learn of the change late or never",
            guarantee(Severity.DATA, OwnershipInvariants::watchNoStaleServing)
                    .requiring(BucketObserved.class)),
    NO_STALE_READ(
            "a read of a key never returns a version older than the last write acknowledged before"
                + " the read; broken by write and read consistency levels whose sum does not exceed"
                + " the number of replicas",
            guarantee(Severity.DATA, OwnershipInvariants::watchNoStaleRead)
                    .requiring(ReplicaObserved.class)),
    NO_ACKNOWLEDGED_WRITE_LOST(
            "a set or queue keeps every item that it acknowledged, and stores no item more often"
                    + " than it was written. Checked only if the scenario names it; inconclusive if"
                    + " reads get no response",
            ofClientHistory(HistoryCheck.NO_ACKNOWLEDGED_WRITE_LOST)),
    LINEARIZABLE(
            "each client call takes effect at a single instant between its invocation and its"
                + " response. Checked only if the scenario names it; inconclusive if reads get no"
                + " response",
            ofClientHistory(HistoryCheck.LINEARIZABLE)),
    AT_LEAST_ONCE(
            "every server's last read contains every acknowledged item",
            ofClientHistory(HistoryCheck.AT_LEAST_ONCE)),
    AT_MOST_ONCE(
            "no read contains an item more often than it was written, or an item whose write was"
                    + " refused",
            ofClientHistory(HistoryCheck.AT_MOST_ONCE)),
    EXACTLY_ONCE(
            "both `at-least-once` and `at-most-once` hold",
            ofClientHistory(HistoryCheck.EXACTLY_ONCE)),
    ORDER_PER_KEY(
            "items with the same key are listed in the order in which they were written",
            ofClientHistory(HistoryCheck.ORDER_PER_KEY)),
    READ_YOUR_WRITES(
            "a read reflects all writes that were acknowledged to the same session before it",
            ofClientHistory(HistoryCheck.READ_YOUR_WRITES)),
    CONVERGENCE(
            "after the last write, all servers and copies of a set end up with the same items",
            ofClientHistory(HistoryCheck.CONVERGENCE)),
    CONSERVED_TOTAL(
            "the balances of a bank always add up to their initial total",
            ofClientHistory(HistoryCheck.CONSERVED_TOTAL)),
    READ_COMMITTED(
            "transactions show no dirty write (G0), aborted read (G1a), intermediate read (G1b) or"
                    + " circular information flow (G1c)",
            ofClientHistory(HistoryCheck.READ_COMMITTED)),
    SNAPSHOT_ISOLATION(
            "`read-committed` holds, and transactions show no lost update, read skew (G-single) or"
                    + " long fork (G-nonadjacent)",
            ofClientHistory(HistoryCheck.SNAPSHOT_ISOLATION)),
    SERIALIZABLE(
            "`snapshot-isolation` holds, and transactions show no write skew (G2-item)",
            ofClientHistory(HistoryCheck.SERIALIZABLE)),
    STRICT_SERIALIZABLE(
            "`serializable` holds, in an order in which each transaction follows all that returned"
                    + " before it was invoked",
            ofClientHistory(HistoryCheck.STRICT_SERIALIZABLE)),
    ONE_OUTCOME_A_MIGRATION(
            "all shards that take part in a migration reach the same outcome; broken by owners that"
                    + " treat silence as an abort or lose their log",
            guarantee(Severity.DATA, OwnershipInvariants::oneOutcomePerMigration)
                    .requiring(MigrationObserved.class)),
    ONE_MAJORITY_RULES(
            "no two peers exclude each other while each considers itself part of the majority;"
                    + " broken by counting exactly half as a majority",
            guarantee(Severity.RISK, LeadershipInvariants::watchNoPeersExcludeEachOther)
                    .requiring(PeerObserved.class)
                    .onGroundTruth()),
    NO_OPERATION_DISCARDED(
            "no peer discards an operation from its log; broken by network splits during which logs"
                    + " diverge",
            guarantee(Severity.DATA, LeadershipInvariants::watchNoOperationDiscarded)
                    .requiring(PeerObserved.class)
                    .onGroundTruth());

    private final String key = Kind.name(this);
    private final String description;
    private final InvariantDefinition definition;

    Invariants(String description, InvariantDefinition definition) {
        this.description = description;
        this.definition = definition;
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
    public Optional<Severity> harm() {
        return definition.severity();
    }

    @Override
    public boolean isImplied() {
        return definition.isAlwaysChecked();
    }

    @Override
    public boolean isOfTruth() {
        return definition.usesOnlyGroundTruth();
    }

    @Override
    public void watch(Course course, Rules rules, Breaches breaches) {
        var required = definition.requiredObservation();
        if (required.isEmpty() || course.has(required.get())) {
            definition.watcher().watch(course, rules, breaches);
        }
    }

    /// Whether a run has anything that it is about, such as buckets.
    public boolean hasSubjectIn(Trace trace) {
        return definition.requiredObservation().stream().allMatch(new Course(trace)::has);
    }

    /// Time never goes back from one observation to the next, and nothing precedes its cause.
    private static void watchTimeMonotone(Course course, Breaches breaches) {
        var last = new SimTime[] {SimTime.ZERO};
        course.onAll(Observation.class)
                .then((entry, _) -> {
                    int cause = entry.cause();
                    if (entry.time().isBefore(last[0])) {
                        breaches.add(
                                entry, "time went backwards from %s to %s", last[0], entry.time());
                    } else if (cause != Trace.NO_CAUSE
                            && (cause >= entry.index()
                                    || course.trace().get(cause).time().isAfter(entry.time()))) {
                        breaches.add(
                                entry,
                                "observation %s precedes its cause %s",
                                entry.index(),
                                cause);
                    }
                    last[0] = entry.time();
                });
    }
}
