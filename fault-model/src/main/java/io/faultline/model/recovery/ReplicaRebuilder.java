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

/// The coordinator's re-replication of buckets. A lost replica is rebuilt on its former shard if
/// that shard returns within a grace period, and otherwise on another shard.
final class ReplicaRebuilder {

    private final BucketMap bucketMap;
    private final BucketCopies transfers;
    private final Predicate<PartitionId> isHealthy;
    private final Duration gracePeriod;
    private final Deadlines deadlines;

    // The replicas that each failed shard held, and the buckets that may be rebuilt anywhere.
    private final Map<PartitionId, SortedSet<Integer>> lost = new TreeMap<>();
    private final SortedSet<Integer> bucketsToRebuild = new TreeSet<>();

    /// @param isHealthy whether the coordinator considers a shard healthy
    /// @param gracePeriod how long to wait for the shard that held a replica
    ReplicaRebuilder(
            BucketMap bucketMap,
            BucketCopies transfers,
            Predicate<PartitionId> isHealthy,
            Duration gracePeriod,
            int partitions,
            CoordinatorContext context) {
        this.bucketMap = bucketMap;
        this.transfers = transfers;
        this.isHealthy = isHealthy;
        this.gracePeriod = gracePeriod;
        this.deadlines = new Deadlines(context, partitions, "rebuild", this::endGracePeriod);
    }

    /// Takes over the replicas that the previous coordinator had yet to rebuild. The grace periods
    /// and the transfers in progress start again.
    void inheritStateFrom(ReplicaRebuilder before) {
        before.lost.forEach(
                (partition, ids) -> lost(partition, ids.stream().map(bucketMap::get).toList()));
        before.transfers
                .replicaTransfers()
                .forEach(copy -> lost(copy.to, List.of(bucketMap.get(copy.bucket))));
        bucketsToRebuild.addAll(before.bucketsToRebuild);
    }

    /// Records that a shard's replicas are no longer valid, and starts its grace period.
    void lost(PartitionId partition, List<Bucket> buckets) {
        if (!buckets.isEmpty()) {
            var all = lost.computeIfAbsent(partition, _ -> new TreeSet<>());
            buckets.forEach(bucket -> all.add(bucket.id()));
            deadlines.cancel(partition);
            deadlines.start(partition, gracePeriod.toNanos());
        }
    }

    private void endGracePeriod(PartitionId partition) {
        bucketsToRebuild.addAll(lost.remove(partition));
        rebuildOverdueReplicas();
    }

    /// Rebuilds on a returned shard those of its replicas that are still missing.
    void onShardReturned(PartitionId partition) {
        deadlines.cancel(partition);
        var had = lost.remove(partition);
        if (had != null) {
            for (int bucket : had) {
                if (needsReplica(bucket)
                        && bucketMap.get(bucket).involvedShards().noneMatch(partition::equals)) {
                    requestCopy(bucket, partition);
                } else {
                    bucketsToRebuild.add(bucket);
                }
            }
        }
    }

    /// Rebuilds the replicas whose grace period has ended, where a suitable shard is available.
    void rebuildOverdueReplicas() {
        bucketsToRebuild.removeIf(bucket -> bucketMap.missingReplicaCount(bucket) <= 0);
        for (int bucket : bucketsToRebuild) {
            while (needsReplica(bucket)) {
                var site = chooseShard(bucket);
                if (site.isEmpty()) {
                    break;
                }
                requestCopy(bucket, site.get());
            }
        }
    }

    private Optional<PartitionId> chooseShard(int bucket) {
        return bucketMap.chooseReplicaShard(
                bucketMap.get(bucket), transfers.receiversOf(bucket), isHealthy);
    }

    /// Whether a bucket needs, and can get, more replicas than are being transferred.
    private boolean needsReplica(int bucket) {
        return isHealthy.test(bucketMap.get(bucket).owner())
                && !bucketMap.hasOwnerLostData(bucket)
                && bucketMap.missingReplicaCount(bucket) > transfers.receiversOf(bucket).size();
    }

    private void requestCopy(int bucket, PartitionId to) {
        transfers.requestCopy(new Copy(bucket, to, Optional.empty()));
    }
}
