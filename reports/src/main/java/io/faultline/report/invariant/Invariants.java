package io.faultline.report.invariant;

import static io.faultline.report.invariant.Guard.history;
import static io.faultline.report.invariant.Guard.law;
import static io.faultline.report.invariant.Guard.promise;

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
import io.faultline.report.invariant.history.Durability;
import io.faultline.report.invariant.history.Linearizability;
import io.faultline.report.verdict.Harm;

import java.util.Optional;

/// The invariants of this program, in the order in which reports list them: first the laws, then
/// the promises.
public enum Invariants implements Invariant {
    TIME_MONOTONE(
            "time never goes back, and nothing precedes its cause", law(Invariants::timeMonotone)),
    EPOCHS_MONOTONE(
            "incarnations of a node, rounds of the barrier and attempts of a recovery count up"
                    + " one by one",
            law(EpochsMonotone::new)),
    LEGAL_STATUS_TRANSITIONS(
            "healthy → suspected → failed → healthy, or suspected → healthy",
            law(StatusWatch::legalStatusTransitions)),
    FAILED_LEAVES_BY_RECOVERY(
            "a failed partition becomes healthy only by a recovery that is completed at this"
                    + " instant or an operator, and because it was heard from only with `healing:"
                    + " by-heartbeat`",
            law(StatusWatch::failedLeavesByRecovery)),
    ONE_RECOVERY_AT_A_TIME(
            "a partition has at most one recovery, admitted once and permitted once",
            law(PermitWatch::oneRecoveryAtATime)),
    MAX_CONCURRENT_RECOVERIES(
            "no more recoveries hold permits than the protocol allows",
            law(PermitWatch::maxConcurrentRecoveries)),
    RESERVATIONS_ACCOUNTED(
            "recoveries in progress are those that hold a permit and those that wait for one; an"
                    + " admitted recovery gets a permit and gives it back, or gives up",
            law(PermitWatch::reservationsAccounted)),
    NO_LOCK_WITHOUT_QUORUM(
            "no recovery is admitted while those believed active are no quorum; one admitted"
                    + " before may still get its turn",
            law(PermitWatch::noLockWithoutQuorum)),
    QUORUM_JUDGED_RIGHT(
            "the active partitions are counted right, and quorum states 1, 2, 3 and edges follow"
                    + " from the counts",
            law(QuorumJudgedRight::new)),
    PHASES_IN_ORDER(
            "detecting, redistributing, rebalancing, validating, complete; failed from anywhere;"
                    + " no success without validating",
            law(AttemptWatch::phasesInOrder)),
    COMPLETE_MEANS_HEALTHY(
            "at the instant at which a recovery is complete, its partition is believed healthy"
                    + " and its node is up",
            law(StatusWatch::completeMeansHealthy)),
    ATTEMPTS_BOUNDED(
            "a recovery makes no more attempts than the protocol allows, but for one in place of"
                    + " the last if an operator broke that off",
            law(AttemptWatch::attemptsBounded)),
    FAILED_ATTEMPTS_FOLLOWED_UP(
            "a failed attempt is followed by the wait for the next, the last one allowed by an"
                    + " operator, at the same instant",
            law(AttemptWatch::failedAttemptsFollowedUp)),
    QUEUE_WITHOUT_DUPLICATES(
            "no partition waits twice for a quorum", law(QueueWatch::queueWithoutDuplicates)),
    QUEUE_CONSERVED(
            "a partition that was queued is still there, was drained or became healthy without"
                    + " that; a drained one is started",
            law(QueueWatch::queueConserved)),
    PAUSES_RESUMED(
            "every pause is ended once, with the last recovery, says rightly how long it was,"
                    + " and does not overlap the next",
            law(PausesResumed::new)),
    RECOVERY_WITHIN_PAUSE(
            "recoveries work in a pause, or begin there if it is a flag, after operations in"
                    + " flight were waited for, and say so if not all were at rest to the end",
            law(RecoveryWithinPause::watch)),
    NO_OPERATION_WHILE_PAUSED(
            "no operation is accepted between quiescence and the end of the pause, but by"
                    + " partitions that failed in it or before",
            law(NoOperationWhilePaused::new).of(OperationCompleted.class)),
    ENTITIES_CONSERVED(
            "every entity has one owner, which is believed healthy or waits for its recovery;"
                    + " where moving takes time, it was healthy in between",
            law(EntitiesConserved::new)),
    BARRIER_WAITS_FOR_ALL(
            "a round is completed, broken or goes on only when each partition that is not"
                    + " believed failed has arrived or is named as missing",
            law(BarrierWaitsForAll::new)),
    REQUESTS_END_ONCE(
            "every request of a client is answered or fails, once, and before its client must"
                    + " have lost patience for the last time",
            law(RequestsEndOnce::new).of(RequestObserved.class).ofTruth()),
    ONE_VOTE_A_TERM(
            "a member votes for one candidate in a term, unless its disk is lost in between, or"
                    + " did not have to store the vote",
            law(LeaderWatch::oneVoteATerm).of(ElectionObserved.class).ofTruth()),
    ONE_OWNER_AN_EPOCH(
            "in each epoch of a bucket one partition owns it",
            law(OwnerWatch::oneOwnerAnEpoch).of(BucketObserved.class)),
    NO_FALSE_FAILURE(
            "no partition is declared failed that is up in truth; broken by detectors less"
                    + " patient than the network is slow",
            promise(Harm.RISK, StatusWatch::noFalseFailure)),
    NO_UNNECESSARY_FAILURE(
            "no partition is declared failed that is back by itself before a recovery helps"
                    + " (defined as for `unnecessary.failures`); broken by detectors less patient"
                    + " than stalls are long",
            promise(Harm.RISK, StatusWatch::noUnnecessaryFailure).ifNamed()),
    NO_PREMATURE_ESCALATION(
            "nothing is given up for want of a quorum while one is up in truth; broken by"
                    + " counting suspected partitions as lost",
            promise(Harm.SERVICE, StatusWatch::noPrematureEscalation)),
    QUORUM_IN_TRUTH(
            "recoveries begin only while a quorum is up in truth; broken by failures not noticed"
                    + " yet; recoveries that were admitted long before their turn",
            promise(Harm.RISK, PermitWatch::quorumInTruth)),
    REDISTRIBUTION_AT_REST(
            "entities are redistributed only when no operation is in flight; broken by"
                    + " `onPauseTimeout: proceed`",
            promise(Harm.RISK, AttemptWatch::redistributionAtRest)),
    LIVE_OWNERS(
            "entities are given only to partitions that are up in truth; broken by survivors"
                    + " that fail unnoticed",
            promise(Harm.SERVICE, OwnerWatch::liveOwners)),
    BOUNDED_QUEUE(
            "at most five recoveries are put off at a time; broken by failures that come faster"
                    + " than recoveries end",
            promise(Harm.RISK, QueueWatch::boundedQueue)),
    NO_SPLIT_BRAIN(
            "no two handlers on different sides of a split both act as the quorum; broken by"
                    + " counting only the partitions in view; quorums that are no majority",
            promise(Harm.RISK, LeaderWatch::noSplitBrain).of(HandlerPlaced.class).ofTruth()),
    ONE_LEADER_A_TERM(
            "no two members are elected in the same term; broken by members that lose their"
                    + " disks, and with them their votes, or forget these",
            promise(Harm.RISK, LeaderWatch::oneLeaderATerm).of(ElectionObserved.class).ofTruth()),
    NO_COMMIT_FORGOTTEN(
            "what a majority of the members has stored, a majority still has; broken by members"
                    + " that answer before they have stored, and lose power together",
            promise(Harm.DATA, LeaderWatch::noCommitForgotten).of(EntryCommitted.class).ofTruth()),
    ONE_VIEW_A_NUMBER(
            "no two members go by different views of the same number; broken by votes about a"
                    + " view that reach only some of the members in time",
            promise(Harm.RISK, LeaderWatch::oneViewANumber).of(ViewObserved.class).ofTruth()),
    NO_BUCKET_LOST(
            "a copy of every bucket is left; broken by machines that have all copies of it and"
                    + " are lost together",
            promise(Harm.DATA, OwnerWatch::noBucketLost).of(BucketObserved.class)),
    NO_WRITE_LOST(
            "a new owner of a bucket has all writes to it; broken by replicas that lag",
            promise(Harm.DATA, OwnerWatch::noWriteLost).of(BucketObserved.class)),
    NO_STALE_SERVING(
            "a new owner of a bucket is the only one to serve it; broken by owners that are cut"
                    + " off, or failed by mistake, and are told later than others, or never",
            promise(Harm.DATA, OwnerWatch::noStaleServing).of(BucketObserved.class)),
    NO_STALE_READ(
            "a read of a key returns nothing older than what was confirmed before it; broken by"
                    + " levels of writes and reads that add up to no more than there are replicas",
            promise(Harm.DATA, OwnerWatch::noStaleRead).of(ReplicaObserved.class)),
    NO_ACKNOWLEDGED_WRITE_LOST(
            "a set or queue keeps every item that it acknowledged, and stores none more often than"
                    + " it was written. Only checked if it is named; inconclusive if reads go"
                    + " unanswered",
            promise(Harm.DATA, history(Durability::check)).ofTruth().ifNamed()),
    LINEARIZABLE(
            "each call of a client takes effect at one instant between its invocation and its"
                    + " response. Only checked if it is named; inconclusive if reads go unanswered",
            promise(Harm.DATA, history(Linearizability::check)).ofTruth().ifNamed()),
    ONE_OUTCOME_A_MIGRATION(
            "all partitions that take part in a migration come to the same outcome; broken by"
                    + " owners that take silence for an abort, or lose their log",
            promise(Harm.DATA, OwnerWatch::oneOutcomeAMigration).of(MigrationObserved.class)),
    ONE_MAJORITY_RULES(
            "no two peers go on without each other, each as one of the majority; broken by half"
                    + " that counts as a majority",
            promise(Harm.RISK, LeaderWatch::oneMajorityRules).of(PeerObserved.class).ofTruth()),
    NO_OPERATION_DISCARDED(
            "no peer takes an operation of its log back; broken by splits after which two logs"
                    + " differ",
            promise(Harm.DATA, LeaderWatch::noOperationDiscarded).of(PeerObserved.class).ofTruth());

    private final String key = Kind.name(this);
    private final String description;
    private final Guard guard;

    Invariants(String description, Guard guard) {
        this.description = description;
        this.guard = guard;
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
    public Optional<Harm> harm() {
        return guard.harm();
    }

    @Override
    public boolean isImplied() {
        return guard.isImplied();
    }

    @Override
    public boolean isOfTruth() {
        return guard.isOfTruth();
    }

    @Override
    public void watch(Course course, Rules rules, Breaches breaches) {
        if (guard.kind().stream().allMatch(course::has)) {
            guard.watcher().watch(course, rules, breaches);
        }
    }

    /// Time never goes back from one observation to the next, and nothing precedes its cause.
    private static void timeMonotone(Course course, Breaches breaches) {
        var last = new SimTime[] {SimTime.ZERO};
        course.onAll(Observation.class)
                .then((entry, _) -> {
                    int cause = entry.cause();
                    if (entry.time().isBefore(last[0])) {
                        breaches.add(entry, "time went back from %s to %s", last[0], entry.time());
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
