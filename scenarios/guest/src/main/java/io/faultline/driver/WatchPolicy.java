package io.faultline.driver;

import java.time.Duration;

/// When a client [lists its writes during the load][VisibilityWatch].
public enum WatchPolicy {
    /// A service whose writes are visible at once gets no further requests.
    IF_DEFERRED,

    /// Likewise, but for one list when the load ends. Sessions stop before the final reads, which
    /// would miss a backlog that a fault has caused and that drains meanwhile.
    IF_DEFERRED_OR_BEHIND,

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
