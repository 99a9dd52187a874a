package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;

import java.util.List;

/// The direct and indirect probes that a failure detector sends to shards. A probe carries its
/// return path, so that the response can be relayed back.
///
/// Faults treat all of these messages as heartbeats.
public sealed interface DetectorMessage extends Message {

    /// A message and its next hop.
    record Parcel(Endpoint nextHop, Message message) {}

    @Override
    default MessageKind kind() {
        return MessageKind.HEARTBEAT;
    }

    /// The message that the receiving shard sends in turn.
    ///
    /// @param partition the address of the receiving shard
    Parcel nextHop(Endpoint partition);

    /// A probe of whether a shard is alive.
    ///
    /// @param back the return path, which ends with the original prober
    /// @param number the sequence number of the probe
    /// @param asked the send time, in nanoseconds on the prober's clock
    record Question(PartitionId partition, List<Endpoint> back, long number, long asked)
            implements DetectorMessage {
        @Override
        public Parcel nextHop(Endpoint self) {
            return routeResponse(partition, back, new NumberedHeartbeat(partition, number, asked));
        }

        /// The machine's response when the shard's process is not running.
        public Parcel responseIfProcessDown() {
            return routeResponse(partition, back, new Refused(partition, number));
        }
    }

    /// Asks another shard to probe `partition` indirectly.
    ///
    /// @param there the address of the shard to probe
    record Favour(PartitionId partition, Endpoint there, Endpoint asker, long number, long asked)
            implements DetectorMessage {
        @Override
        public Parcel nextHop(Endpoint self) {
            return new Parcel(there, new Question(partition, List.of(self, asker), number, asked));
        }
    }

    /// A probe response that is being relayed along the return path.
    record Relayed(PartitionId partition, List<Endpoint> back, Message answer)
            implements DetectorMessage {
        @Override
        public Parcel nextHop(Endpoint self) {
            return routeResponse(partition, back, answer);
        }
    }

    private static Parcel routeResponse(
            PartitionId partition, List<Endpoint> back, Message answer) {
        var rest = back.subList(1, back.size());
        return new Parcel(
                back.getFirst(), rest.isEmpty() ? answer : new Relayed(partition, rest, answer));
    }
}
