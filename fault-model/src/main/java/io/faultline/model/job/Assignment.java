package io.faultline.model.job;

import io.faultline.model.Definition;

/// The policy that chooses which healthy shard takes over a job from a failed shard.
public enum Assignment {
    @Definition("the healthy shard with the lowest load; ties go to the lowest rank")
    LEAST_LOADED,
    @Definition("the healthy shard that can start the job first")
    FIRST_FREE
}
