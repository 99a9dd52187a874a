package io.faultline.model.leadership;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// Settings for a cluster-wide registry of what runs on each node. Each member sends its own entry
/// to all others, and the leader broadcasts the whole registry when it changes.
public record Registry(
        @Setting(value = "what members register automatically", byDefault = "partitions")
                Content registers,
        @Setting(
                        value = "the interval at which the leader checks for updates to broadcast",
                        byDefault = "10ms")
                Duration tick,
        @Setting(
                        value = "the minimum time between broadcasts, unless the leader is new",
                        byDefault = "1s")
                Duration cooldown,
        @Setting(value = "when the first broadcast may be sent", byDefault = "at-once") First first,
        @Setting(value = "the maximum age of a broadcast on arrival", byDefault = "1s")
                Duration late) {

    /// What members register automatically.
    public enum Content {
        @Definition("the shards on their nodes")
        PARTITIONS,
        @Definition("only what the script registers")
        NOTHING
    }

    /// When the first broadcast may be sent.
    public enum First {
        @Definition("as soon as there is an update")
        AT_ONCE,
        @Definition("after one cooldown, as if a broadcast had been sent at the start")
        AFTER_COOLDOWN
    }

    public Registry {
        Require.positive("tick", tick);
        Require.notNegative("cooldown", cooldown);
        Require.notNegative("late", late);
    }
}
