package io.faultline.model.detector;

import io.faultline.model.Definition;

/// What makes a failed partition healthy again, besides an operator.
public enum Healing {
    @Definition(
            "only a completed recovery. Heartbeats from a failed shard are counted but have no"
                    + " effect, which fences a shard that returns during its own recovery")
    BY_RECOVERY,
    @Definition("a completed recovery, or the first check that finds the shard alive")
    BY_HEARTBEAT
}
