package io.faultline.model.cluster;

import io.faultline.kernel.SimTime;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// A snapshot of how network partitions divide the nodes, valid from one instant until the next
/// snapshot.
///
/// @param sides the groups of nodes that all cuts treat alike; one group if the network is whole
/// @param closed the blocked directions between sides; one from a side to itself separates all its
///   nodes from each other
public record NetworkPartitionState(SimTime since, List<List<NodeId>> sides, List<Way> closed) {

    /// A direction from one side to another, by their indexes.
    public record Way(int from, int to) {}

    public NetworkPartitionState {
        sides = List.copyOf(sides);
        closed = List.copyOf(closed);
    }

    /// Whether every node reaches every other one.
    public boolean isFullyConnected() {
        return closed.isEmpty();
    }

    /// Whether the nodes of a side are separated from each other.
    public boolean isScattered(int side) {
        return closed.contains(new Way(side, side));
    }

    /// Whether the link between two nodes is cut in either direction.
    public boolean separates(NodeId one, NodeId other) {
        return closed.stream()
                .anyMatch(way ->
                        sides.get(way.from).contains(one) && sides.get(way.to).contains(other)
                                || sides.get(way.from).contains(other)
                                        && sides.get(way.to).contains(one));
    }

    /// The most of these nodes with which one of them can exchange messages, including itself.
    public int mostConnected(Set<NodeId> nodes) {
        var counts =
                sides.stream()
                        .mapToInt(side -> (int) side.stream().filter(nodes::contains).count())
                        .toArray();

        if (Arrays.stream(counts).sum() < nodes.size()) {
            return nodes.size(); // A node on no side is separated from none.
        }
        var blocked = new BitSet[counts.length];
        Arrays.setAll(blocked, _ -> new BitSet());
        for (var way : closed) {
            blocked[way.from].set(way.to);
            blocked[way.to].set(way.from);
        }
        return IntStream.range(0, counts.length)
                .filter(side -> counts[side] > 0)
                .map(side ->
                        nodes.size()
                                - blocked[side].stream().map(it -> counts[it]).sum()
                                + (blocked[side].get(side) ? 1 : 0))
                .max()
                .orElse(0);
    }

    private boolean hasSameConnectivity(NetworkPartitionState other) {
        return sides.equals(other.sides) && closed.equals(other.closed);
    }

    /// Appends this snapshot to a history if it differs from the last one. A snapshot that lasted
    /// no time is dropped.
    void appendIfChanged(List<NetworkPartitionState> before) {
        if (!before.isEmpty() && before.getLast().since.equals(since)) {
            before.removeLast();
        }
        if (before.isEmpty() ? !isFullyConnected() : !hasSameConnectivity(before.getLast())) {
            before.add(this);
        }
    }
}
