package io.faultline.model.job;

import io.faultline.model.Definition;

/// Which of the healthy partitions gets a job of a failed one.
public enum Assignment {
    @Definition("the healthy shard with the lowest load; ties go to the lowest rank")
    LEAST_LOADED,
    @Definition("the healthy shard that can start the job first")
    FIRST_FREE
}
