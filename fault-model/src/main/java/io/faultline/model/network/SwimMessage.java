package io.faultline.model.network;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.swim.MembershipUpdate;

import java.util.List;

/// The messages of the SWIM failure detector, on which membership updates are piggybacked.
///
/// Members are identified by index. `partition` is the shard of the member that receives the
/// message or that it is about.
public sealed interface SwimMessage extends Message {

    /// The piggybacked membership updates.
    List<MembershipUpdate> words();

    @Override
    default MessageKind kind() {
        return MessageKind.HEARTBEAT;
    }

    /// A direct probe.
    record Ping(PartitionId partition, int from, long number, List<MembershipUpdate> words)
            implements SwimMessage {}

    /// The response to a probe.
    record Ack(PartitionId partition, long number, List<MembershipUpdate> words)
            implements SwimMessage {}

    /// Asks the receiver to probe `target` on the sender's behalf.
    record PingRequest(
            PartitionId partition, int target, int from, long number, List<MembershipUpdate> words)
            implements SwimMessage {}

    /// Reports that the target of an indirect probe has not responded.
    record Nack(PartitionId partition, long number) implements SwimMessage {
        @Override
        public List<MembershipUpdate> words() {
            return List.of();
        }
    }

    /// Carries only membership updates.
    record Gossip(PartitionId partition, List<MembershipUpdate> words) implements SwimMessage {}

    /// A push-pull exchange of the full membership state.
    ///
    /// @param isAnswer whether this is the response to another `Sync`
    record Sync(PartitionId partition, int from, List<MembershipUpdate> words, boolean isAnswer)
            implements SwimMessage {}
}
