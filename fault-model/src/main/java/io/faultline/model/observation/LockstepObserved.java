package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;
import java.util.List;

/// Trace events about shards that work in lockstep time slices and wait for their neighbours.
public sealed interface LockstepObserved extends OfPart {

    /// A shard continues after a wait. Nothing is recorded if it did not have to wait.
    ///
    /// @param slice the slice that the shard had completed, from 1
    /// @param missing the neighbours that had not completed it
    @Definition("a shard continues after waiting for its neighbours")
    @Sentence(
            about = RECOVERY,
            value = "[missing?{partition} continues after slice {slice} without {missing}]")
    record SliceAwaited(
            PartitionId partition, long slice, Duration waited, List<PartitionId> missing)
            implements LockstepObserved {}
}
