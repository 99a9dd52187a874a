package io.faultline.model.recovery;

import io.faultline.model.bucket.BucketMap;
import io.faultline.model.cluster.Bucket;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.recovery.BucketCopies.Copy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Has missing replicas made: on the partition that had them, if it is back in time, and otherwise
/// on another.
final class BucketReplicas {

    private final BucketMap map;
    private final BucketCopies copies;
    private final Predicate<PartitionId> healthy;
    private final Duration rebuildAfter;
    private final Deadlines deadlines;

    // What failed partitions had, and what may be made anywhere.
    private final Map<PartitionId, SortedSet<Integer>> lost = new TreeMap<>();
    private final SortedSet<Integer> due = new TreeSet<>();

    /// @param healthy whether the controller believes a partition to be healthy
    /// @param rebuildAfter how long a partition that had a replica is waited for
    BucketReplicas(
            BucketMap map,
            BucketCopies copies,
            Predicate<PartitionId> healthy,
            Duration rebuildAfter,
            int partitions,
            ActorContext context) {
        this.map = map;
        this.copies = copies;
        this.healthy = healthy;
        this.rebuildAfter = rebuildAfter;
        this.deadlines = new Deadlines(context, partitions, "rebuild", this::waitNoLonger);
    }

    /// Takes over the replicas that the previous controller had yet to make. The wait for the
    /// partitions that had them starts again, and copies that were on their way are sent again.
    void inherit(BucketReplicas before) {
        before.lost.forEach(
                (partition, ids) -> lost(partition, ids.stream().map(map::get).toList()));
        before.copies.replicas().forEach(copy -> lost(copy.to, List.of(map.get(copy.bucket))));
        due.addAll(before.due);
    }

    /// A partition no longer has copies that count.
    void lost(PartitionId partition, List<Bucket> buckets) {
        if (!buckets.isEmpty()) {
            var all = lost.computeIfAbsent(partition, _ -> new TreeSet<>());
            buckets.forEach(bucket -> all.add(bucket.id()));
            deadlines.cancel(partition);
            deadlines.start(partition, rebuildAfter.toNanos());
        }
    }

    private void waitNoLonger(PartitionId partition) {
        due.addAll(lost.remove(partition));
        rebuild();
    }

    /// A partition is healthy again, and gets back what is still missing.
    void returned(PartitionId partition) {
        deadlines.cancel(partition);
        var had = lost.remove(partition);
        if (had != null) {
            for (int bucket : had) {
                if (isMissing(bucket) && map.get(bucket).parties().noneMatch(partition::equals)) {
                    order(bucket, partition);
                } else {
                    due.add(bucket);
                }
            }
        }
    }

    /// Makes replicas anew that may be made anywhere, as far as that is possible now.
    void rebuild() {
        due.removeIf(bucket -> map.missing(bucket) <= 0);
        for (int bucket : due) {
            var site = site(bucket);
            while (isMissing(bucket) && site.isPresent()) {
                order(bucket, site.get());
                site = site(bucket);
            }
        }
    }

    private Optional<PartitionId> site(int bucket) {
        return map.site(map.get(bucket), copies.receivers(bucket), healthy);
    }

    /// Whether another replica can be made that is not on its way.
    private boolean isMissing(int bucket) {
        return healthy.test(map.get(bucket).owner())
                && !map.isBare(bucket)
                && map.missing(bucket) > copies.receivers(bucket).size();
    }

    private void order(int bucket, PartitionId to) {
        copies.order(new Copy(bucket, to, Optional.empty()));
    }
}
