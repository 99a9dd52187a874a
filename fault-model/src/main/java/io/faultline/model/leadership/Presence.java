package io.faultline.model.leadership;

import io.faultline.model.Setting;

import java.time.Duration;

/// Settings for the all-to-all heartbeats with which members track who is alive, under [LowestId]
/// and [RingOrder] leadership.
public record Presence(
        @Setting(value = "the interval between each member's heartbeats", byDefault = "1s")
                Duration heartbeat,
        @Setting(
                        value = "a member that is silent for longer than this is considered down",
                        byDefault = "5s")
                Duration timeout,
        @Setting(
                        value = "whether a member leads only while it considers a majority alive",
                        byDefault = "false")
                boolean majority) {

    public Presence {
        if (!heartbeat.isPositive() || heartbeat.compareTo(timeout) >= 0) {
            throw new IllegalArgumentException(
                    "heartbeat must be longer than 0 and shorter than timeout");
        }
    }
}
