package io.faultline.driver;

import java.time.Duration;

/// When a client [lists its writes during the load][VisibilityWatch].
public enum WatchPolicy {
    /// A service whose writes are visible at once gets no further requests.
    IF_DEFERRED,

    /// The scenario says that writes may be late.
    ALWAYS,

    /// A threshold depends on the delays, and needs more precision than a trend does.
    CLOSELY;

    boolean beginsAtOnce() {
        return this == ALWAYS || this == CLOSELY;
    }

    Duration minPause() {
        return Duration.ofMillis(this == CLOSELY ? 100 : 1000);
    }
}
