package io.faultline.model.network;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Work;

/// The requests and responses between simulated workload clients and shards.
public sealed interface ClientMessage extends Message {

    /// When the client gives up on the request, in nanoseconds of virtual time.
    long deadline();

    /// A client that gives up closes the connection.
    @Override
    default boolean isReliable() {
        return Kronos.currentTime() < deadline();
    }

    /// A client's request for an operation.
    ///
    /// @param client the address for the response
    /// @param number the sequence number among the requests to this shard
    /// @param attempt the number of this attempt, from 1
    /// @param sentAt nanoseconds of virtual time
    record Request(
            PartitionId partition,
            Endpoint client,
            long number,
            int attempt,
            Work work,
            long sentAt,
            long deadline)
            implements ClientMessage {}

    /// A shard's response.
    ///
    /// @param served whether the shard executed the operation; false if it rejected it
    record Answer(Request request, boolean served) implements ClientMessage {
        @Override
        public PartitionId partition() {
            return request.partition();
        }

        @Override
        public long deadline() {
            return request.deadline();
        }
    }
}
