package io.faultline.model.detector;

import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;

import java.util.List;

/// The static membership of a gossip or SWIM group: the node of each member, and the shards that it
/// represents. Members are numbered from 0. The last one runs on the coordinator's node and
/// represents no shard.
final class MemberGroup {

    private final List<Seat> placements;
    private final int[] memberByShard;

    /// One member's node and shards.
    ///
    /// @param name its name in the trace
    record Seat(String name, Node host, List<PartitionId> partitions) {}

    /// @param partitions the total number of shards
    MemberGroup(List<Seat> placements, int partitions) {
        this.placements = List.copyOf(placements);
        this.memberByShard = new int[partitions];
        for (int member = 0; member < placements.size(); member++) {
            for (var partition : placements.get(member).partitions()) {
                memberByShard[partition.rank()] = member;
            }
        }
    }

    int size() {
        return placements.size();
    }

    /// The total number of shards.
    int shardCount() {
        return memberByShard.length;
    }

    Seat placementOf(int member) {
        return placements.get(member);
    }

    /// The member that represents a shard.
    int memberOf(PartitionId partition) {
        return memberByShard[partition.rank()];
    }

    /// Whether a shard is a member's first, whose start also starts the member.
    boolean isFirstShardOf(int member, PartitionId partition) {
        var own = placements.get(member).partitions();
        return !own.isEmpty() && own.getFirst().equals(partition);
    }

    /// Returns the shard with which a message between members is tagged: one of the receiver's, or
    /// of the sender's if the receiver has none.
    PartitionId shardTag(int to, int from) {
        for (int member : new int[] {to, from, placements.size() - 2}) {
            if (!placements.get(member).partitions().isEmpty()) {
                return placements.get(member).partitions().getFirst();
            }
        }
        throw new IllegalStateException("a group without shards has no messages");
    }
}
