package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.QUORUM;
import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;
import java.util.List;

/// Trace events about peer-to-peer recovery, in which each peer detects and resolves incidents from
/// its own view, without a coordinator.
///
/// Each peer's incidents are numbered from 1.
public sealed interface PeerObserved extends OfPart {

    /// @param active how many peers it still hears from, including itself
    /// @param needed the size of a quorum
    @Definition("a peer detects a problem with other peers, or is notified of one")
    @Sentence(
            about = RECOVERY,
            value =
                    "incident {number} at {peer}: {trouble} involving {nodes}; {active} left,"
                            + " {needed} needed")
    record IncidentFound(
            NodeId peer, long number, Trouble trouble, List<NodeId> nodes, int active, int needed)
            implements PeerObserved {}

    /// A peer's diagnosis of an incident.
    enum Trouble {
        @Definition("the other peers are on another side of a network split")
        NETWORK_SPLIT,
        @Definition("the other peers cheat")
        CHEATING,
        @Definition("the other peers have crashed")
        CRASH,
        @Definition("messages are being lost")
        MESSAGE_LOSS,
        @Definition("the other peers are too slow")
        SLOWNESS
    }

    /// The action that a peer takes to resolve an incident.
    enum Remedy {
        /// It waits until the other peers are heard again.
        WAIT_FOR_HEAL,
        /// It probes the other peers.
        ACTIVE_RECONNECTION,
        /// It continues without them.
        MAJORITY_RULE,
        /// It waits for them, because they are the larger group.
        SPLIT_BRAIN_RESOLUTION,
        /// It rolls back to a checkpoint on which a quorum agrees.
        EMERGENCY_ROLLBACK,
        /// It excludes them.
        EXCLUSION
    }

    /// @param attempt the number of the attempt, from 1
    @Definition("a peer starts applying a remedy to an incident")
    @Sentence(about = RECOVERY, value = "incident {number} at {peer}, attempt {attempt}: {remedy}")
    record RemedyChosen(NodeId peer, long number, Remedy remedy, int attempt)
            implements PeerObserved {}

    @Definition("a remedy fails to resolve an incident")
    @Sentence(about = RECOVERY, value = "incident {number} at {peer}: {remedy} failed")
    record RemedyFailed(NodeId peer, long number, Remedy remedy) implements PeerObserved {}

    /// @param remedy the remedy that succeeded
    /// @param took the time since the incident was detected
    @Definition("a peer sees that a remedy has resolved an incident")
    @Sentence(
            about = RECOVERY,
            value = "incident {number} at {peer} is resolved by {remedy} after {took}")
    record IncidentSolved(NodeId peer, long number, Remedy remedy, Duration took)
            implements PeerObserved {}

    @Definition("a peer stops trying to resolve an incident")
    @Sentence(about = RECOVERY, value = "{peer} gives up on incident {number}")
    record IncidentGivenUp(NodeId peer, long number) implements PeerObserved {}

    /// @param left how many peers remain, including this one
    /// @param needed the quorum among the remaining peers
    @Definition("a peer excludes other peers and continues without them")
    @Sentence(about = QUORUM, value = "{peer} excludes {nodes}, leaving {left peer}")
    record PeersExcluded(NodeId peer, List<NodeId> nodes, Remedy remedy, int left, int needed)
            implements PeerObserved {}

    @Definition("a peer hears again from peers that it had excluded")
    @Sentence(about = QUORUM, value = "{peer} hears from {nodes} again")
    record PeersReadmitted(NodeId peer, List<NodeId> nodes) implements PeerObserved {}

    /// @param count the number of known peers, including this one
    @Definition("a peer learns that other peers have joined or left")
    record PeersKnown(NodeId peer, int count, List<NodeId> nodes) implements PeerObserved {}

    /// @param strikes the accused peer's offences that still count
    @Definition("a peer records that another peer has cheated")
    @Sentence(about = QUORUM, value = "{peer} has caught {accused} cheating {strikes time}")
    record PeerStruck(NodeId peer, NodeId accused, int strikes) implements PeerObserved {}

    /// @param from the peer whose log is chosen
    /// @param operations the length of that log
    /// @param compared the number of logs compared, including the peer's own
    @Definition("a peer compares its log with the logs of other peers and adopts one of them")
    @Sentence(
            about = QUORUM,
            value = "{peer} chooses the log of {from}, with {operations operation}")
    record LogChosen(NodeId peer, NodeId from, int operations, int compared)
            implements PeerObserved {}

    /// @param missed the number of operations that the peer lacked
    /// @param sent the number of operations or state entries transferred
    /// @param took the time since the peer began to catch up
    @Definition("a peer has caught up: it has all operations that another peer sent")
    @Sentence(
            about = RECOVERY,
            value = "{peer} catches up on {missed operation} from {from} after {took}, using {by}")
    record LogCaughtUp(NodeId peer, NodeId from, CatchUpBy by, int missed, int sent, Duration took)
            implements PeerObserved {}

    /// The data that is transferred to a peer whose log is behind or has diverged.
    enum CatchUpBy {
        /// All operations that it lacks.
        OPERATIONS,
        /// The state entries that those operations changed.
        DELTAS,
        /// All entries at the last checkpoint, and the operations since then.
        CHECKPOINT
    }

    /// @param by the peer that had appended them
    /// @param epoch the epoch in which they were appended
    /// @param first the log position of the first operation
    /// @param last the log position of the last operation
    @Definition("a peer discards operations from its log")
    @Sentence(about = RECOVERY, value = "{peer} discards {count operation} added by {by}")
    record OperationsDiscarded(NodeId peer, NodeId by, long epoch, int first, int last)
            implements PeerObserved {

        /// The number of discarded operations.
        int count() {
            return last - first + 1;
        }
    }
}
