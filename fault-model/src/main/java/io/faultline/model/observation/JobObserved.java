package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;

import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OfPart;

/// Trace events about long-running jobs: their starts and stops, and their moves between shards.
public sealed interface JobObserved extends OfPart {

    @Definition("a job moves from a failed shard to another shard")
    @Sentence(about = RECOVERY, value = "job {job} moves to {partition}")
    record JobMoved(String job, PartitionId partition) implements JobObserved {}

    @Definition("no healthy shard can run a job")
    @Sentence(about = RECOVERY, value = "job {job} waits: no healthy shard can run it")
    record JobStranded(String job) implements JobObserved {}

    @Definition("a shard starts running a job")
    @Sentence(about = RECOVERY, value = "{partition} starts job {job}")
    record JobStarted(String job, PartitionId partition) implements JobObserved {}

    @Definition("a shard stops running a job")
    record JobStopped(String job, PartitionId partition) implements JobObserved {}
}
