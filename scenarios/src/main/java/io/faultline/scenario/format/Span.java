package io.faultline.scenario.format;

import java.time.Duration;

/// From one time to another, both relative to the start of chaos; written `10s..18s`.
///
/// @param from when it begins
/// @param to when it ends, later than `from`
public record Span(Duration from, Duration to) {
    public Span {
        if (from.isNegative() || to.compareTo(from) <= 0) {
            throw new IllegalArgumentException(
                    "a time range must start at 0 or later and end after it starts; got %s..%s"
                            .formatted(from, to));
        }
    }

    @Override
    public String toString() {
        return TimeRanges.SYNTAX.printed(this);
    }
}
