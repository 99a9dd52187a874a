package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.QUORUM;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;
import io.faultline.model.observation.Observed.Traffic;

import java.time.Duration;

/// Trace events about leader election: votes, leases, and leaders taking office and stepping down.
///
/// Several members may consider themselves leader at once, so these events belong to the whole
/// system. A leader's own decisions are recorded by its coordinator, from [Observed.MandateTaken]
/// on.
public sealed interface ElectionObserved extends OfPart {

    /// @param term the term, from 1
    /// @param trial whether this is a pre-vote
    @Definition("a member requests votes or pre-votes from the other members")
    @Sentence(about = QUORUM, value = "{node} requests [trial?pre-votes:votes] for term {term}")
    record VoteAsked(NodeId node, long term, boolean trial) implements ElectionObserved {}

    @Definition("a member casts its vote for a term")
    record VoteGiven(NodeId voter, NodeId candidate, long term) implements ElectionObserved {}

    /// @param votes the votes received, including the candidate's own
    /// @param needed the votes required to win
    @Definition("an election times out before the candidate has enough votes")
    @Sentence(
            about = QUORUM,
            value = "{node} is not elected in term {term}: it has {votes vote} and needs {needed}")
    record ElectionFailed(NodeId node, long term, int votes, int needed)
            implements ElectionObserved {}

    @Definition("a member considers itself elected and starts acting as leader")
    @Sentence(about = QUORUM, value = "{node} becomes leader in term {term}")
    record LeaderElected(NodeId node, long term) implements ElectionObserved {}

    @Definition("a member first learns who is the leader of a term")
    record LeaderFollowed(NodeId node, NodeId leader, long term) implements ElectionObserved {}

    /// @param took the time since the election
    @Definition("a new leader has collected the state that it needs from the shards")
    @Sentence(about = QUORUM, value = "{node} is ready to lead in term {term} after {took}")
    record LeaderReady(NodeId node, long term, Duration took) implements ElectionObserved {}

    @Definition("a leader steps down")
    @Sentence(about = QUORUM, value = "{node} steps down as leader of term {term}: {cause}")
    record LeaderSteppedDown(NodeId node, long term, StepDownCause cause)
            implements ElectionObserved {}

    /// Why a leader steps down.
    enum StepDownCause {
        /// It has heard of a later term.
        LATER_TERM,
        /// It has not heard from a majority for too long.
        NO_MAJORITY,
        /// It could not renew its lease in time.
        LEASE_OVER,
        /// It was told that it had been declared failed.
        DECLARED_FAILED,
        /// A disk write has failed.
        DISK_ERROR,
        /// Another member that it considers alive takes precedence.
        ANOTHER_LEADS
    }

    /// @param number the sequence number among the leader's entries
    /// @param latency the time since the entry was appended
    @Definition("a log entry is committed: a majority has stored it")
    record EntryCommitted(NodeId node, long term, long number, Duration latency)
            implements ElectionObserved, Traffic {}

    /// @param lasts how long it is valid from now on
    @Definition("the lease store grants or renews a member's lease")
    record LeaseGranted(NodeId node, long term, Duration lasts) implements ElectionObserved {}

    @Definition("a lease expires without renewal, so another member can acquire it")
    @Sentence(about = QUORUM, value = "the lease of {node} for term {term} expires")
    record LeaseExpired(NodeId node, long term) implements ElectionObserved {}
}
