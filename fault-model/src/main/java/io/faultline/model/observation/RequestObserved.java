package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;

/// What is observed of clients that are actors of their own: they send requests over the network,
/// lose patience, and ask again. A request is what a client wants; each time that it sends it is an
/// attempt.
public sealed interface RequestObserved extends OfPart {

    /// @param number which of the requests to its partition this was, from 1
    /// @param latency since the client wanted to ask first, whether or not it could then
    /// @param attempts how often it has asked
    @Definition("a client receives its response in time")
    record RequestAnswered(PartitionId partition, long number, Duration latency, int attempts)
            implements RequestObserved {}

    /// @param number as for an answer
    /// @param after since it wanted to ask first
    @Definition("a client gives up on a request")
    record RequestFailed(
            PartitionId partition, long number, Duration after, int attempts, FailureCause cause)
            implements RequestObserved {}

    /// Why a client gives up.
    enum FailureCause {
        /// No answer to its last attempt came in time.
        TIMED_OUT,
        /// Its last attempt was refused.
        REFUSED,
        /// It might have asked again, but its budget for that is used up.
        OUT_OF_BUDGET,
        /// Its circuit breaker does not let it ask.
        CIRCUIT_OPEN,
        /// Too many others wait for the same partition.
        BULKHEAD_FULL
    }

    /// @param attempt 2 for the first repetition
    @Definition("a client sends a request again")
    record RequestRepeated(PartitionId partition, int attempt, RepeatCause cause)
            implements RequestObserved {}

    /// Why a client asks once more.
    enum RepeatCause {
        /// No answer came in time.
        TIMED_OUT,
        /// The attempt before was refused.
        REFUSED,
        /// No answer has come so far, and two attempts may be faster than one.
        HEDGED
    }

    /// @param latency since that attempt was sent
    @Definition("a response arrives after the client has timed out")
    record AnswerUnwanted(PartitionId partition, Duration latency) implements RequestObserved {}

    /// @param clients beside which node they are
    @Definition("a client circuit breaker opens, half-opens or closes")
    @Sentence(
            about = STATUS,
            value = "the circuit breaker between clients at {clients} and {partition} {does}")
    record BreakerChanged(PartitionId partition, NodeId clients, BreakerState from, BreakerState to)
            implements RequestObserved {

        /// What it does now, in words.
        String does() {
            return switch (to) {
                case OPEN -> "opens";
                case HALF_OPEN -> "half-opens";
                case CLOSED -> "closes";
            };
        }
    }

    /// What a circuit breaker does with requests.
    enum BreakerState {
        /// It lets all through.
        CLOSED,
        /// It lets none through.
        OPEN,
        /// It lets some through, on trial.
        HALF_OPEN
    }

    @Definition("a server drops or rejects a request")
    record RequestShed(PartitionId partition, ShedCause cause) implements RequestObserved {}

    /// Why a server does not do what a client asks for.
    enum ShedCause {
        /// Its queue is full.
        QUEUE_FULL,
        /// It has more to do than it can, and chooses.
        OVERLOAD,
        /// When its turn had come, the client had given up.
        EXPIRED
    }
}
