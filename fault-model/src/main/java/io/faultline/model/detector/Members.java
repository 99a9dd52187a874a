package io.faultline.model.detector;

import io.faultline.model.Definition;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The unit of membership in the gossip and SWIM failure detectors: one member per node, or one per
/// shard.
public enum Members {
    @Definition("each node has one member, which represents all shards on that node")
    NODES,
    @Definition("each shard has its own member, even if several shards share a node")
    PARTITIONS;

    /// Builds the group for a system.
    ///
    /// @param hosts the node of each shard, in rank order
    /// @param coordinator the coordinator's node, which gets an additional, last member
    MemberGroup buildGroup(List<Node> hosts, Node coordinator) {
        var seats = new ArrayList<MemberGroup.Seat>();
        var ranks = IntStream.range(0, hosts.size()).boxed().toList();
        if (this == PARTITIONS) {
            for (int rank : ranks) {
                var partition = new PartitionId(rank);
                seats.add(
                        new MemberGroup.Seat(
                                partition + "/member", hosts.get(rank), List.of(partition)));
            }
        } else {
            for (var host : hosts.stream().distinct().toList()) {
                var own =
                        ranks.stream()
                                .filter(rank -> hosts.get(rank) == host)
                                .map(PartitionId::new)
                                .toList();
                seats.add(new MemberGroup.Seat(host + "/agent", host, own));
            }
        }
        var last = this == PARTITIONS ? "/member" : "/agent";
        seats.add(new MemberGroup.Seat(coordinator + last, coordinator, List.of()));
        return new MemberGroup(seats, hosts.size());
    }
}
