package io.faultline.model.peer;

import io.faultline.model.observation.PeerObserved.Remedy;
import io.faultline.model.observation.PeerObserved.Trouble;

/// The escalation policy of peer-to-peer recovery: which remedy a [Peer] tries first for each type
/// of incident, and which it tries after a remedy fails.
final class RemedyEscalation {

    private RemedyEscalation() {}

    /// Returns the first remedy for an incident.
    ///
    /// @param affected the number of affected peers
    /// @param total the number of participants, including the affected peers
    /// @param strict whether continuing without the affected peers requires more than half of all
    ///   peers; otherwise exactly half is enough
    static Remedy firstRemedy(Trouble trouble, int affected, int total, boolean strict) {
        return switch (trouble) {
            case NETWORK_SPLIT -> {
                boolean goesOn = strict ? 2 * (total - affected) > total : affected <= total / 2;
                yield goesOn ? Remedy.MAJORITY_RULE : Remedy.SPLIT_BRAIN_RESOLUTION;
            }
            case CHEATING -> Remedy.EXCLUSION;
            case CRASH, SLOWNESS -> Remedy.ACTIVE_RECONNECTION;
            case MESSAGE_LOSS -> Remedy.WAIT_FOR_HEAL;
        };
    }

    /// Returns the remedy to try after one has failed.
    static Remedy after(Remedy failed) {
        return switch (failed) {
            case WAIT_FOR_HEAL -> Remedy.ACTIVE_RECONNECTION;
            case ACTIVE_RECONNECTION -> Remedy.MAJORITY_RULE;
            case MAJORITY_RULE, SPLIT_BRAIN_RESOLUTION, EMERGENCY_ROLLBACK, EXCLUSION ->
                    Remedy.EMERGENCY_ROLLBACK;
        };
    }

    /// Whether the remedy succeeds as soon as any affected peer is heard from.
    static boolean succeedsOnContact(Remedy remedy) {
        return switch (remedy) {
            case WAIT_FOR_HEAL, ACTIVE_RECONNECTION, SPLIT_BRAIN_RESOLUTION -> true;
            case MAJORITY_RULE, EMERGENCY_ROLLBACK, EXCLUSION -> false;
        };
    }
}
