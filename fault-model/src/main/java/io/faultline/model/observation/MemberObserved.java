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
                "continues to serve, and contradicts. That counts as a heartbeat that cannot get"
                    + " lost, and arrives before a suspicion becomes a failure. If only a recovery"
                    + " heals, the partition stays failed until then")
        REFUTE,
        @Definition("continues to serve; leaders on its node step down")
        STEP_DOWN,
        @Definition("refuses operations that write (`writes` in the workload is their share)")
        REFUSE_WRITES,
        @Definition("refuses all operations")
        REFUSE_ALL,
        @Definition(
                "runs nothing on its node but the member itself, until it hears from enough others;"
                        + " for `noQuorum` only")
        PAUSE,
        @Definition("stops its node at once")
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
            "a member that stores buckets refuses less than before, but still has a reason to"
                    + " stop")
    @Sentence(about = STATUS, value = "{node} now refuses {refusal}")
    record RefusalEased(NodeId node, Refusal refusal) implements MemberObserved {}

    /// @param after since it stopped itself
    @Definition("a member serves again")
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

    @Definition("a brake delays a recovery")
    @Sentence(about = RECOVERY, value = "the recovery of {partition} is held back: {brake}")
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
