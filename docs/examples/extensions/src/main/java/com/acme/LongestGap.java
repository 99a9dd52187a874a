package com.acme;

import io.faultline.model.Setting;
import io.faultline.model.detector.OwnHeartbeatDetector;
import io.faultline.model.detector.Tolerance;

import java.time.Duration;

/// Suspects a partition that is silent for several times as long as ever before.
public record LongestGap(
        @Setting(value = "the period of heartbeats", byDefault = "500ms") Duration heartbeat,
        @Setting(value = "how many times as long is suspicious", byDefault = "5") int factor)
        implements OwnHeartbeatDetector {

    @Override
    public Tolerance tolerance() {
        return new Tolerance() {
            private long last;
            private long longest;

            @Override
            public void begin(long now) {
                last = now;
                longest = heartbeat.toNanos();
            }

            @Override
            public void heard(long now) {
                longest = Math.max(longest, now - last);
                last = now;
            }

            @Override
            public long suspicion() {
                return factor * longest;
            }

            @Override
            public long failure() {
                return suspicion();
            }
        };
    }
}
