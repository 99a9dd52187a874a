package io.faultline.model.fault;

import io.faultline.model.cluster.Node;

import java.util.List;
import java.util.stream.Stream;

/// What one injection of a fault has hit. It annotates the injection, so it is not part of the
/// fingerprint.
public sealed interface FaultTarget {

    /// The hosts that the fault has chosen, if any.
    default List<String> hosts() {
        return List.of();
    }

    /// Hosts, or their disks, clocks or connections.
    record Hosts(List<String> hosts) implements FaultTarget {
        static Hosts of(Stream<Node> nodes) {
            return new Hosts(nodes.map(Node::toString).toList());
        }
    }

    /// The messages to or from some hosts; all messages if there are none.
    record Links(List<String> hosts) implements FaultTarget {
        static Links of(Stream<Node> nodes) {
            return new Links(nodes.map(Node::toString).toList());
        }
    }

    /// The links that a network partition cuts. The ground truth has its sides.
    record NetworkPartition() implements FaultTarget {}

    /// Anything may have been hit, as by a custom fault.
    record Unknown() implements FaultTarget {}
}
