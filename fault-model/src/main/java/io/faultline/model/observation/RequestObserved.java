package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;

/// Trace events about workload clients that send requests over the network, time out and retry. A
/// request is one logical operation; each transmission of it is an attempt.
public sealed interface RequestObserved extends OfPart {

    /// @param number the sequence number among the requests to this shard, from 1
    /// @param latency measured from the intended start, even if the client could not send then
    /// @param attempts the number of attempts
    @Definition("a client receives its response in time")
    record RequestAnswered(PartitionId partition, long number, Duration latency, int attempts)
            implements RequestObserved {}

    /// @param number as in [RequestAnswered]
    /// @param after the time since the intended start
    @Definition("a client gives up on a request")
    record RequestFailed(
            PartitionId partition, long number, Duration after, int attempts, FailureCause cause)
            implements RequestObserved {}

    /// Why a client gives up.
    enum FailureCause {
        /// The last attempt timed out.
        TIMED_OUT,
        /// The last attempt was rejected.
        REFUSED,
        /// The retry budget is exhausted.
        OUT_OF_BUDGET,
        /// The circuit breaker is open.
        CIRCUIT_OPEN,
        /// Too many other requests are waiting for the same shard.
        BULKHEAD_FULL
    }

    /// @param attempt 2 for the first retry
    @Definition("a client sends a request again")
    record RequestRepeated(PartitionId partition, int attempt, RepeatCause cause)
            implements RequestObserved {}

    /// Why a client sends another attempt.
    enum RepeatCause {
        /// The previous attempt timed out.
        TIMED_OUT,
        /// The previous attempt was rejected.
        REFUSED,
        /// A hedged request: the previous attempt is still pending.
        HEDGED
    }

    /// @param latency the time since that attempt was sent
    @Definition("a response arrives after the client has timed out")
    record AnswerUnwanted(PartitionId partition, Duration latency) implements RequestObserved {}

    /// @param clients the node at which the clients are located
    @Definition("a client circuit breaker opens, half-opens or closes")
    @Sentence(
            about = STATUS,
            value = "the circuit breaker between clients at {clients} and {partition} {does}")
    record BreakerChanged(PartitionId partition, NodeId clients, BreakerState from, BreakerState to)
            implements RequestObserved {

        /// The verb for the transition.
        String does() {
            return switch (to) {
                case OPEN -> "opens";
                case HALF_OPEN -> "half-opens";
                case CLOSED -> "closes";
            };
        }
    }

    /// The state of a circuit breaker.
    enum BreakerState {
        /// All requests pass.
        CLOSED,
        /// No request passes.
        OPEN,
        /// A few trial requests pass.
        HALF_OPEN
    }

    @Definition("a server drops or rejects a request")
    record RequestShed(PartitionId partition, ShedCause cause) implements RequestObserved {}

    /// Why a server sheds a request.
    enum ShedCause {
        /// Its queue is full.
        QUEUE_FULL,
        /// The server is overloaded, and sheds part of its load.
        OVERLOAD,
        /// The client had given up by the time the request was dequeued.
        EXPIRED
    }
}
