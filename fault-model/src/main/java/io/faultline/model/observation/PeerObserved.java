package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.QUORUM;
import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;
import java.util.List;

/// What is observed of peers that look after themselves. Each has beliefs of its own.
///
/// The incidents of a peer are numbered from 1.
public sealed interface PeerObserved extends OfPart {

    /// @param active how many peers it still hears from, itself included
    /// @param needed how many it takes
    @Definition("a peer detects a problem with other peers, or is notified of one")
    @Sentence(
            about = RECOVERY,
            value =
                    "incident {number} at {peer}: {trouble} involving {nodes}; {active} left,"
                            + " {needed} needed")
    record IncidentFound(
            NodeId peer, long number, Trouble trouble, List<NodeId> nodes, int active, int needed)
            implements PeerObserved {}

    /// What a peer takes to be wrong with others.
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

    /// What a peer does about others in trouble.
    enum Remedy {
        /// It waits until they are heard from.
        WAIT_FOR_HEAL,
        /// It tries to reach them.
        ACTIVE_RECONNECTION,
        /// It goes on without them.
        MAJORITY_RULE,
        /// It waits for them, since they are more.
        SPLIT_BRAIN_RESOLUTION,
        /// It goes back to what a quorum agrees on.
        EMERGENCY_ROLLBACK,
        /// It has nothing to do with them any more.
        EXCLUSION
    }

    /// @param attempt counts what it has tried, from 1
    @Definition("a peer starts applying a remedy to an incident")
    @Sentence(about = RECOVERY, value = "incident {number} at {peer}, attempt {attempt}: {remedy}")
    record RemedyChosen(NodeId peer, long number, Remedy remedy, int attempt)
            implements PeerObserved {}

    @Definition("a remedy fails to resolve an incident")
    @Sentence(about = RECOVERY, value = "incident {number} at {peer}: {remedy} failed")
    record RemedyFailed(NodeId peer, long number, Remedy remedy) implements PeerObserved {}

    /// @param remedy what has helped
    /// @param took since it was found
    @Definition("a peer sees that a remedy has resolved an incident")
    @Sentence(
            about = RECOVERY,
            value = "incident {number} at {peer} is resolved by {remedy} after {took}")
    record IncidentSolved(NodeId peer, long number, Remedy remedy, Duration took)
            implements PeerObserved {}

    @Definition("a peer stops trying to resolve an incident")
    @Sentence(about = RECOVERY, value = "{peer} gives up on incident {number}")
    record IncidentGivenUp(NodeId peer, long number) implements PeerObserved {}

    /// @param left how many still take part, itself included
    /// @param needed how many of those are a quorum
    @Definition("a peer excludes other peers and continues without them")
    @Sentence(about = QUORUM, value = "{peer} excludes {nodes}, leaving {left peer}")
    record PeersExcluded(NodeId peer, List<NodeId> nodes, Remedy remedy, int left, int needed)
            implements PeerObserved {}

    @Definition("a peer hears again from peers that it had excluded")
    @Sentence(about = QUORUM, value = "{peer} hears from {nodes} again")
    record PeersReadmitted(NodeId peer, List<NodeId> nodes) implements PeerObserved {}

    /// @param count how many they are, itself included
    @Definition("a peer learns that other peers have joined or left")
    record PeersKnown(NodeId peer, int count, List<NodeId> nodes) implements PeerObserved {}

    /// @param strikes how often it has, as far as that still counts
    @Definition("a peer records that another peer has cheated")
    @Sentence(about = QUORUM, value = "{peer} has caught {accused} cheating {strikes time}")
    record PeerStruck(NodeId peer, NodeId accused, int strikes) implements PeerObserved {}

    /// @param from whose log it is
    /// @param operations how many are in it
    /// @param compared how many logs there were, its own included
    @Definition("a peer compares its log with the logs of other peers and adopts one of them")
    @Sentence(
            about = QUORUM,
            value = "{peer} chooses the log of {from}, with {operations operation}")
    record LogChosen(NodeId peer, NodeId from, int operations, int compared)
            implements PeerObserved {}

    /// @param missed how many it did not have
    /// @param sent how much was sent: operations, or entries of the state
    /// @param took since it began to ask
    @Definition("a peer has caught up: it has all operations that another peer sent")
    @Sentence(
            about = RECOVERY,
            value = "{peer} catches up on {missed operation} from {from} after {took}, using {by}")
    record LogCaughtUp(NodeId peer, NodeId from, CatchUpBy by, int missed, int sent, Duration took)
            implements PeerObserved {}

    /// What a peer is sent whose log is not that of the others.
    enum CatchUpBy {
        /// All operations that it lacks.
        OPERATIONS,
        /// The entries of the state that they have changed.
        DELTAS,
        /// All entries at the last checkpoint, and the operations since then.
        CHECKPOINT
    }

    /// @param by who had added them to the log
    /// @param epoch in which that was
    /// @param first the number of the first one in the log
    /// @param last the number of the last one
    @Definition("a peer discards operations from its log")
    @Sentence(about = RECOVERY, value = "{peer} discards {count operation} added by {by}")
    record OperationsDiscarded(NodeId peer, NodeId by, long epoch, int first, int last)
            implements PeerObserved {

        /// How many they are.
        int count() {
            return last - first + 1;
        }
    }
}
