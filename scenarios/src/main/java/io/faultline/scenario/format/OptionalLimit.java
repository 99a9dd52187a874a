package io.faultline.scenario.format;

import java.time.Duration;
import java.util.Optional;

/// The time limit of a check that can be disabled; written `30s` or `off`.
///
/// @param limit empty if the check is disabled
public record OptionalLimit(Optional<Duration> limit) {

    public static final OptionalLimit OFF = new OptionalLimit(Optional.empty());

    static final Syntax<OptionalLimit> SYNTAX =
            new Syntax<>(
                    OptionalLimit.class,
                    "a duration or off",
                    "off|" + Durations.PATTERN,
                    "off",
                    text -> text.equals("off") ? OFF : of(Durations.parse(text)),
                    OptionalLimit::toString);

    public static OptionalLimit of(Duration limit) {
        return new OptionalLimit(Optional.of(limit));
    }

    @Override
    public String toString() {
        return limit.map(Durations::print).orElse("off");
    }
}
