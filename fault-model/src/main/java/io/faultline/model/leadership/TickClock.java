package io.faultline.model.leadership;

import io.faultline.model.cluster.Node;

import java.time.Duration;
import java.util.Optional;

/// A coarse clock for election timers that counts whole ticks, with a different phase on each node.
/// Without a configured tick length it is exact to the nanosecond.
///
/// @param phaseNanos the time of the first tick, on the node's clock
/// @param tickNanos the interval between ticks
record TickClock(long phaseNanos, long tickNanos) {

    static TickClock of(Node host, Optional<Duration> length) {
        return length.map(it -> new TickClock(host.phase(it), it.toNanos()))
                .orElse(new TickClock(0, 1));
    }

    /// Returns the time until a timer of the given duration, started now, expires on a tick.
    long nanosUntilExpiry(long span, long now) {
        return roundToTicks(span) - Math.floorMod(now - phaseNanos, tickNanos);
    }

    /// Whether a duration has elapsed since `begin`, counted in ticks.
    boolean hasElapsed(long span, long begin, long now) {
        return tickNumber(now) - tickNumber(begin) >= span / tickNanos;
    }

    private long roundToTicks(long span) {
        return Math.max(1, span / tickNanos) * tickNanos;
    }

    private long tickNumber(long time) {
        return Math.floorDiv(time - phaseNanos, tickNanos);
    }
}
