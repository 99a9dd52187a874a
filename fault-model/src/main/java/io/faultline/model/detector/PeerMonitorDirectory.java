package io.faultline.model.detector;

import io.faultline.kernel.random.RandomStream;
import io.faultline.model.cluster.PartitionId;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// One failure monitor's directory of its peer monitors, to which it sends accusations and requests
/// for a second opinion.
///
/// @param shardMonitors the monitor of each shard, by rank
/// @param replicaMonitors the monitors of replicas, which have no vote
/// @param ownShard the shard whose monitor owns this directory
record PeerMonitorDirectory(
        List<Optional<PeerMonitor>> shardMonitors,
        List<PeerMonitor> replicaMonitors,
        PartitionId ownShard) {

    /// The empty directory, for when only the coordinator monitors.
    static final PeerMonitorDirectory NONE =
            new PeerMonitorDirectory(List.of(), List.of(), new PartitionId(0));

    /// Returns the monitor that acts for a shard.
    Optional<PeerMonitor> monitorFor(PartitionId partition) {
        return partition.rank() < shardMonitors.size()
                ? shardMonitors.get(partition.rank())
                : Optional.empty();
    }

    /// Returns the monitor that acts for a replica.
    Optional<PeerMonitor> replicaMonitor(int number) {
        return number < replicaMonitors.size()
                ? Optional.of(replicaMonitors.get(number))
                : Optional.empty();
    }

    /// Chooses at random another monitor that also watches a shard.
    Optional<PeerMonitor> randomOtherMonitor(PartitionId partition, RandomStream choices) {
        var others =
                IntStream.range(0, shardMonitors.size())
                        .filter(rank -> rank != ownShard.rank())
                        .mapToObj(shardMonitors::get)
                        .flatMap(Optional::stream)
                        .filter(watcher -> watcher.watches(partition))
                        .toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(others.get(choices.nextInt(others.size())));
    }
}
