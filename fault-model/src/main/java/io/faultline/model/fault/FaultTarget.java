package io.faultline.model.fault;

import io.faultline.model.cluster.Node;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultInjected.FaultScope;

import java.util.List;
import java.util.stream.Stream;

/// What one injection of a fault has hit.
public sealed interface FaultTarget {

    /// The target that an injection has recorded.
    static FaultTarget of(FaultInjected fault) {
        return switch (fault.scope()) {
            case HOSTS -> new Hosts(fault.hosts());
            case LINKS -> new Links(fault.hosts());
            case PARTITION -> new NetworkPartition();
            case UNKNOWN -> new Unknown();
        };
    }

    default FaultScope scope() {
        return switch (this) {
            case Hosts _ -> FaultScope.HOSTS;
            case Links _ -> FaultScope.LINKS;
            case NetworkPartition _ -> FaultScope.PARTITION;
            case Unknown _ -> FaultScope.UNKNOWN;
        };
    }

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
