package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;
import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Refusal;
import io.faultline.model.observation.Observed.ByAuthority;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;

/// Trace events about members that fence themselves and rejoin, and about throttled recoveries.
public sealed interface MemberObserved extends OfPart {

    @Definition("a member reacts because it was declared failed, sees no quorum or lost its lease")
    @Sentence(about = STATUS, value = "{node} has to {reaction}: {cause}")
    record SelfStopped(NodeId node, SelfStopCause cause, Reaction reaction)
            implements MemberObserved {}

    /// Why a member stops itself, or is stopped.
    enum SelfStopCause {
        /// It was told that it had been declared failed.
        DECLARED_FAILED,
        /// It does not hear from enough others.
        NO_QUORUM,
        /// It could not renew its lease in time.
        LEASE_OVER,
        /// It failed its health checks, and is killed.
        CHECKS_FAILED
    }

    /// How a member reacts to a cause for stopping.
    enum Reaction {
        @Definition(
                "keeps serving and refutes the declaration. The refutation counts as a heartbeat"
                    + " that cannot be lost and that arrives before a suspicion becomes a failure."
                    + " If only a recovery can heal a shard, the shard stays failed until it is"
                    + " recovered")
        REFUTE,
        @Definition("keeps serving; leaders on its node step down")
        STEP_DOWN,
        @Definition(
                "rejects writes (`writes` in the workload sets the fraction of operations that"
                        + " write)")
        REFUSE_WRITES,
        @Definition("rejects all operations")
        REFUSE_ALL,
        @Definition(
                "pauses everything on its node except the member itself, until it hears from enough"
                        + " other members; for `noQuorum` only")
        PAUSE,
        @Definition("stops its node immediately")
        EXIT;

        /// Which operations the member refuses.
        public Refusal refusal() {
            return switch (this) {
                case REFUTE, STEP_DOWN -> Refusal.NOTHING;
                case REFUSE_WRITES -> Refusal.WRITES;
                case REFUSE_ALL, PAUSE, EXIT -> Refusal.ALL;
            };
        }
    }

    /// @param refusal the operations that the member still rejects
    @Definition(
            "a member that stores buckets rejects fewer operations than before, but still has a"
                    + " reason to stop")
    @Sentence(about = STATUS, value = "{node} now rejects {refusal}")
    record RefusalEased(NodeId node, Refusal refusal) implements MemberObserved {}

    /// @param after the time since the member stopped
    @Definition("a member resumes serving")
    @Sentence(about = STATUS, value = "{node} returns {how} after {after}")
    record MemberReturned(NodeId node, Comeback how, Duration after) implements MemberObserved {}

    /// How a member returns.
    enum Comeback {
        /// It is a full member at once.
        AT_ONCE,
        /// It resumes after a probation period.
        ON_PROBATION,
        /// It rejoins as a new, empty member.
        AS_NEW,
        /// It resumes after its state has been merged.
        BY_MERGING
    }

    @Definition("throttling delays a recovery")
    @Sentence(about = RECOVERY, value = "recovery of {partition} is throttled: {brake}")
    record RecoveryHeldBack(PartitionId partition, Brake brake)
            implements MemberObserved, ByAuthority {}

    /// The limit that throttles a recovery.
    enum Brake {
        /// A node has reached its limit of concurrent recoveries.
        NODE,
        /// The cluster has reached its limit of concurrent recoveries.
        CLUSTER,
        /// Another recovery started too recently.
        RATE,
        /// Too few shards are alive overall, or none in the shard's rack, zone or region.
        FLOOR,
        /// The shard took over from another too recently.
        COOLDOWN
    }
}
