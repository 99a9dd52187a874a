package io.faultline.model.recovery;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.recovery.Failover.Fencing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The coordinator's bookkeeping for the [Failover] strategy: when each shard was promoted, which
/// failed shards are fenced, and which were replaced without fencing and may still be serving.
final class FailoverTracker {

    private final Optional<Failover> failoverSettings;
    private final Map<PartitionId, Long> promoted = new HashMap<>(); // never iterated
    private final Set<PartitionId> fencedShards = new HashSet<>(); // never iterated
    private final Set<PartitionId> replacedWithoutFencing = new HashSet<>(); // never iterated

    FailoverTracker(RecoverySettings settings) {
        this.failoverSettings = settings.strategy().failover();
    }

    /// Whether takeovers are permanent, which is the case under the failover strategy.
    boolean isTakeoverPermanent() {
        return failoverSettings.isPresent();
    }

    /// Whether a recovery completes without waiting for the failed shard to return.
    boolean completesWithoutFailedShard() {
        return failoverSettings.filter(failover -> !failover.awaitsReturn()).isPresent();
    }

    /// Fences a failed shard, if epoch fencing is configured.
    void onShardFailed(PartitionId partition) {
        if (usesFencing(Fencing.EPOCH)) {
            fencedShards.add(partition);
        }
    }

    private boolean usesFencing(Fencing kind) {
        return failoverSettings.map(Failover::fencing).filter(kind::equals).isPresent();
    }

    /// Records that one shard has taken over from another.
    void promoted(PartitionId heir, PartitionId from) {
        if (failoverSettings.isPresent()) {
            promoted.put(heir, Kronos.currentTime());
        }
        if (usesFencing(Fencing.NONE)) {
            replacedWithoutFencing.add(from);
        }
    }

    /// Whether a shard must serve nothing, not even its own buckets.
    boolean isFenced(PartitionId partition) {
        return fencedShards.contains(partition);
    }

    /// Whether a shard was replaced without fencing, and is sent no more assignments.
    boolean isReplacedWithoutFencing(PartitionId partition) {
        return replacedWithoutFencing.contains(partition);
    }

    /// Lifts the fence of a shard that is healthy again.
    ///
    /// @return whether it was fenced
    boolean liftFence(PartitionId partition) {
        return fencedShards.remove(partition);
    }

    /// Readmits a shard whose node has restarted.
    ///
    /// @return whether it had been replaced without fencing
    boolean readmit(PartitionId partition) {
        return replacedWithoutFencing.remove(partition);
    }

    /// The nanoseconds until another shard may take over from this one.
    long remainingCooldownNanos(PartitionId partition) {
        var since = promoted.get(partition);
        return since == null
                ? 0
                : Math.max(
                        0,
                        since
                                + failoverSettings.orElseThrow().cooldown().toNanos()
                                - Kronos.currentTime());
    }
}
