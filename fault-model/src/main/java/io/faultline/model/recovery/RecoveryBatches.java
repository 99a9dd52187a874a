package io.faultline.model.recovery;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.EntitiesRestored;

import java.util.BitSet;

/// Tracks partial and rolling recoveries ([Scope]): how many of each shard's entities are
/// unavailable, and how many the current batch restores. It keeps no state when shards are
/// recovered whole.
final class RecoveryBatches {

    private final Scope scope;
    private final int[] owned;
    private final int[] missing;
    private final int[] next;
    private final BitSet all = new BitSet();

    RecoveryBatches(Scope scope, int partitions) {
        this.scope = scope;
        int size = isTrivial() ? 0 : partitions;
        this.owned = new int[size];
        this.missing = new int[size];
        this.next = new int[size];
    }

    /// Whether all of a shard's entities are recovered at once.
    private boolean isTrivial() {
        return scope instanceof Whole;
    }

    /// Marks all entities of a failed shard as unavailable.
    void failed(PartitionId partition, int entities) {
        if (!isTrivial()) {
            owned[partition.rank()] = entities;
            missing[partition.rank()] = entities;
            all.clear(partition.rank());
        }
    }

    /// Takes over the state of the previous term.
    void inherit(RecoveryBatches before) {
        System.arraycopy(before.owned, 0, owned, 0, owned.length);
        System.arraycopy(before.missing, 0, missing, 0, missing.length);
    }

    /// Marks all entities of a shard as available, after an operator's repair.
    void healed(PartitionId partition) {
        if (!isTrivial()) {
            missing[partition.rank()] = 0;
        }
    }

    /// Makes the next batch cover all missing entities, at an operator's request.
    ///
    /// @return whether any are missing
    boolean wantAll(PartitionId partition) {
        boolean lacks = missing(partition) > 0;
        if (lacks) {
            all.set(partition.rank());
        }
        return lacks;
    }

    /// The number of a shard's entities that are unavailable.
    int missing(PartitionId partition) {
        return isTrivial() ? 0 : missing[partition.rank()];
    }

    /// Determines the size of the next batch.
    void begin(PartitionId partition) {
        if (!isTrivial()) {
            int rank = partition.rank();
            next[rank] = all.get(rank) ? missing[rank] : scope.next(owned[rank], missing[rank]);
        }
    }

    /// The maximum number of entities in the current batch.
    int next(PartitionId partition) {
        return isTrivial() ? Integer.MAX_VALUE : next[partition.rank()];
    }

    /// The current batch as a fraction of the shard, which scales the recovery time.
    double share(PartitionId partition) {
        return isTrivial() || owned[partition.rank()] == 0
                ? 1
                : (double) next[partition.rank()] / owned[partition.rank()];
    }

    /// Records that the current batch is restored.
    ///
    /// @return whether another batch follows automatically
    boolean restored(PartitionId partition) {
        if (isTrivial()) {
            return false;
        }
        int rank = partition.rank();
        missing[rank] -= next[rank];
        Kronos.observe(new EntitiesRestored(partition, next[rank], missing[rank]));
        return scope.goesOn() && missing[rank] > 0;
    }
}
