package io.faultline.model.lockstep;

import io.faultline.model.cluster.PartitionId;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks one shard's current [Lockstep] slice, and the last slice that each of its neighbours has
/// reported as complete.
final class SliceProgress {

    private final SortedMap<PartitionId, Long> completedSlices = new TreeMap<>();
    private long currentSlice = 1;

    /// @param reach the number of neighbours on each side of the ring
    SliceProgress(PartitionId partition, int partitions, int reach) {
        var neighbours = new TreeSet<PartitionId>();
        for (int step = 1; step <= reach; step++) {
            neighbours.add(neighbourAt(partition, step, partitions));
            neighbours.add(neighbourAt(partition, -step, partitions));
        }
        neighbours.remove(partition);
        neighbours.forEach(neighbour -> completedSlices.put(neighbour, 0L));
    }

    private static PartitionId neighbourAt(PartitionId partition, int step, int partitions) {
        return new PartitionId(Math.floorMod(partition.rank() + step, partitions));
    }

    /// The shards with which this shard synchronises.
    List<PartitionId> neighbours() {
        return List.copyOf(completedSlices.keySet());
    }

    /// The slice that the shard is working on or waiting after, from 1.
    long currentSlice() {
        return currentSlice;
    }

    /// Records that a neighbour has completed all slices up to the given one.
    void recordCompleted(PartitionId neighbour, long of) {
        completedSlices.computeIfPresent(neighbour, (_, known) -> Math.max(known, of));
    }

    /// The neighbours that have not completed the current slice.
    List<PartitionId> laggingNeighbours() {
        return completedSlices.entrySet().stream()
                .filter(neighbour -> neighbour.getValue() < currentSlice)
                .map(java.util.Map.Entry::getKey)
                .toList();
    }

    /// Advances to the next slice.
    void advance() {
        currentSlice++;
    }

    /// After a crash, skips the slices that all neighbours have completed.
    void catchUp() {
        currentSlice =
                Math.max(
                        currentSlice,
                        1
                                + completedSlices.values().stream()
                                        .mapToLong(each -> each)
                                        .min()
                                        .orElse(0));
    }
}
