package io.faultline.model.leadership;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// What members know of each other's work: each registers what runs on its node with all others,
/// and the leader sends out the whole when it has changed.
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

    /// What members register by themselves.
    public enum Content {
        @Definition("the shards on their nodes")
        PARTITIONS,
        @Definition("only what the script registers")
        NOTHING
    }

    /// When the first broadcast may leave.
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
