package io.faultline.model.detector;

import io.faultline.model.cluster.Partition;
import io.faultline.model.cluster.PartitionId;

import java.util.List;
import java.util.Optional;

/// The set of monitors that detect failures on behalf of one controller, such as the coordinator.
/// Each monitor runs on a node; this interface connects them to the shards and starts them.
public interface HeartbeatListeners {

    /// The monitors to which a shard sends heartbeats; none in a group membership protocol.
    default List<? extends Listener> listenersTo(PartitionId partition) {
        return List.of();
    }

    /// How long a shard has been silent, if that is known on the controller's node.
    default Optional<Long> silenceOf(PartitionId partition) {
        return Optional.empty();
    }

    /// The listeners to notify when the controller changes a shard's status.
    List<StatusListener> statusListeners();

    /// Gives the monitors all shards, in rank order.
    default void meet(List<Partition> partitions) {}

    /// Starts all monitors.
    void start();
}
