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
    private final int[] ownedEntities;
    private final int[] missingEntities;
    private final int[] batchSize;
    private final BitSet fullRecoveryRequested = new BitSet();

    RecoveryBatches(Scope scope, int partitions) {
        this.scope = scope;
        int size = isSingleBatch() ? 0 : partitions;
        this.ownedEntities = new int[size];
        this.missingEntities = new int[size];
        this.batchSize = new int[size];
    }

    /// Whether all of a shard's entities are recovered at once.
    private boolean isSingleBatch() {
        return scope instanceof Whole;
    }

    /// Marks all entities of a failed shard as unavailable.
    void onShardFailed(PartitionId partition, int entities) {
        if (!isSingleBatch()) {
            ownedEntities[partition.rank()] = entities;
            missingEntities[partition.rank()] = entities;
            fullRecoveryRequested.clear(partition.rank());
        }
    }

    /// Takes over the state of the previous term.
    void inheritStateFrom(RecoveryBatches before) {
        System.arraycopy(before.ownedEntities, 0, ownedEntities, 0, ownedEntities.length);
        System.arraycopy(before.missingEntities, 0, missingEntities, 0, missingEntities.length);
    }

    /// Marks all entities of a shard as available, after an operator's repair.
    void onShardRepaired(PartitionId partition) {
        if (!isSingleBatch()) {
            missingEntities[partition.rank()] = 0;
        }
    }

    /// Makes the next batch cover all missing entities, at an operator's request.
    ///
    /// @return whether any are missing
    boolean requestFullRecovery(PartitionId partition) {
        boolean lacks = missingEntities(partition) > 0;
        if (lacks) {
            fullRecoveryRequested.set(partition.rank());
        }
        return lacks;
    }

    /// The number of a shard's entities that are unavailable.
    int missingEntities(PartitionId partition) {
        return isSingleBatch() ? 0 : missingEntities[partition.rank()];
    }

    /// Determines the size of the next batch.
    void beginNextBatch(PartitionId partition) {
        if (!isSingleBatch()) {
            int rank = partition.rank();
            batchSize[rank] =
                    fullRecoveryRequested.get(rank)
                            ? missingEntities[rank]
                            : scope.batchSize(ownedEntities[rank], missingEntities[rank]);
        }
    }

    /// The maximum number of entities in the current batch.
    int batchSize(PartitionId partition) {
        return isSingleBatch() ? Integer.MAX_VALUE : batchSize[partition.rank()];
    }

    /// The current batch as a fraction of the shard, which scales the recovery time.
    double batchFraction(PartitionId partition) {
        return isSingleBatch() || ownedEntities[partition.rank()] == 0
                ? 1
                : (double) batchSize[partition.rank()] / ownedEntities[partition.rank()];
    }

    /// Records that the current batch is restored.
    ///
    /// @return whether another batch follows automatically
    boolean markBatchRestored(PartitionId partition) {
        if (isSingleBatch()) {
            return false;
        }
        int rank = partition.rank();
        missingEntities[rank] -= batchSize[rank];
        Kronos.observe(new EntitiesRestored(partition, batchSize[rank], missingEntities[rank]));
        return scope.continuesAutomatically() && missingEntities[rank] > 0;
    }
}
