package io.faultline.model.detector;

import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.detector.watch.Watch;

import java.time.Duration;

/// The scenario settings that heartbeat failure detectors share: the heartbeat interval, the
/// confirmation time, the check interval, and which actors monitor.
public record HeartbeatSettings(
        @Setting(value = "the interval between each shard's heartbeats", byDefault = "1s")
                Duration heartbeat,
        @Setting(
                        value =
                                "how long a suspicion must last before the shard is declared"
                                        + " failed",
                        byDefault = "0ms")
                Duration confirm,
        @Setting(
                        value =
                                "the interval between checks for silence; with 0, silence is"
                                        + " detected at the exact time",
                        byDefault = "0ms")
                Duration check,
        @Setting(value = "which actors monitor a shard's heartbeats", byDefault = "coordinator")
                Watch watch) {

    public HeartbeatSettings {
        Require.positive("heartbeat", heartbeat);
        Require.notNegative("confirm", confirm);
        Require.notNegative("check", check);
    }
}
