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

/// What is observed of members that stop themselves and return, and of recoveries that are held
/// back for the good of the others.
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
        /// It did not answer health checks, and is stopped from outside.
        CHECKS_FAILED
    }

    /// What a member does that has reason to stop itself.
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

    /// @param refusal what it still refuses
    @Definition(
            "a member that stores buckets rejects fewer operations than before, but still has a"
                    + " reason to stop")
    @Sentence(about = STATUS, value = "{node} now rejects {refusal}")
    record RefusalEased(NodeId node, Refusal refusal) implements MemberObserved {}

    /// @param after since it stopped itself
    @Definition("a member resumes serving")
    @Sentence(about = STATUS, value = "{node} returns {how} after {after}")
    record MemberReturned(NodeId node, Comeback how, Duration after) implements MemberObserved {}

    /// How a member returns.
    enum Comeback {
        /// It is a full member at once.
        AT_ONCE,
        /// It counts again only when it has been well for some time.
        ON_PROBATION,
        /// It begins anew with nothing.
        AS_NEW,
        /// It brings what it has done meanwhile, and others merge it.
        BY_MERGING
    }

    @Definition("throttling delays a recovery")
    @Sentence(about = RECOVERY, value = "recovery of {partition} is throttled: {brake}")
    record RecoveryHeldBack(PartitionId partition, Brake brake)
            implements MemberObserved, ByAuthority {}

    /// What holds recoveries back.
    enum Brake {
        /// One node takes part in as many as it may.
        NODE,
        /// As many are under way as may be at once.
        CLUSTER,
        /// Another began too short a time ago.
        RATE,
        /// Fewer partitions are alive than must be for anything to be done, or none of the rack,
        /// zone or region that the partition is in.
        FLOOR,
        /// The partition has taken over from another too short a time ago.
        COOLDOWN
    }
}
