package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

import java.time.Duration;
import java.util.List;

/// What is observed of partitions that work in slices of time.
public sealed interface LockstepObserved extends OfPart {

    /// A partition had to wait for its neighbours, and goes on. If it need not wait, nothing is
    /// observed.
    ///
    /// @param slice the slice that it had done, from 1
    /// @param missing the neighbours that had not done it yet
    @Definition("a shard continues after waiting for its neighbours")
    @Sentence(
            about = RECOVERY,
            value = "[missing?{partition} continues after slice {slice} without {missing}]")
    record SliceAwaited(
            PartitionId partition, long slice, Duration waited, List<PartitionId> missing)
            implements LockstepObserved {}
}
